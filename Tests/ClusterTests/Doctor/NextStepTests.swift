import TestSupport
import Testing

/// States in which one fault could hide another, or the obvious advice would do harm.
@Suite(.needsLab, .serialized) struct NextStepTests {
  private static let file = "/etc/corosync/corosync.conf"

  @Test func `one move takes all renumbered nodes along`() throws {
    let lab = try LabCluster.withSSH(["--links", "2"])
    defer { lab.takeDown() }
    for (number, node) in [(1, "uno"), (2, "dos")] {
      try lab.renumber(node, to: "10.10.20.\(number)")
      try lab.require("ip route add 10.10.0.0/24 dev net0", on: node)
    }
    try lab.require("ip route add 10.10.20.0/24 dev net0", on: "tres")
    let report = try lab.doctor(on: "dos", saying: "--addr dos=10.10.20.2 --addr uno=10.10.20.1")
    try lab.takeStep(of: report, on: "dos")
    try lab.doctor(saying: "no problems found")
  }

  @Test func `a new address does not hide a wrong key`() throws {
    let lab = try LabCluster.withSSH(["--links", "2"])
    defer { lab.takeDown() }
    try lab.require(
      "head -c 256 /dev/urandom >/etc/corosync/authkey && systemctl restart corosync", on: "tres")
    try lab.renumber("tres", to: "10.10.1.33", on: "net1")
    let report = try lab.doctor(saying: "tres now has 10.10.1.33")
    #expect(report.output.contains("authkey differs"), "\(report)")
    try lab.takeStep(of: report)
    try lab.takeStep(of: lab.doctor(saying: "link move 1"))
    try lab.doctor(saying: "no problems found")
  }

  @Test func `a missing route is not called a dead machine`() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.renumber("tres", to: "10.10.20.3")
    let report = try lab.doctor(on: "tres", saying: "there is no route to 10.10.0.1 or 10.10.0.2")
    #expect(!report.output.contains(/is down|quorum expected|link move/), "\(report)")
    for node in ClusterTests.nodes {
      let network = node == "tres" ? "10.10.0.0/24" : "10.10.20.0/24"
      try lab.require("ip route add \(network) dev net0", on: node)
    }
    try lab.takeStep(of: lab.doctor(on: "tres", saying: "--addr tres=10.10.20.3"), on: "tres")
    try lab.doctor(saying: "no problems found")
  }

  @Test func `no restart is advised while the address is gone`() throws {
    let file = try LabCluster.configuration(["--crypto", "none"])
      .replacing("transport: knet", with: "transport: udpu")
    let lab = try LabCluster.withSSH(file: file)
    defer { lab.takeDown() }
    try lab.require("ip address flush dev net0 && ip link set net0 down")
    let report = try lab.doctor(saying: "no interface has 10.10.0.1")
    #expect(!report.output.contains(/restart|systemctl|--fix/), "\(report)")
    try lab.require("ip link set net0 up && ip address add 10.10.0.1/24 dev net0")
    try lab.waitForMembership()
  }

  @Test(.enabled(if: LabCluster.dnsObstacle == nil, "needs a name server"))
  func `a dead name server is named`() throws {
    let lab = try LabCluster.withSSH(["--dns"])
    defer { lab.takeDown() }
    try lab.dns(["stop"])
    try lab.stopDaemon("uno")
    let report = try lab.doctor(saying: "name server")
    #expect(report.firstFinding.contains("10.10.0.53"), "\(report)")
    try lab.dns(["start"])
    try lab.takeStep(of: lab.doctor(saying: "run: corosync-edit doctor --fix"))
    try lab.expectOneCluster(ClusterTests.nodes, "after the repair")
  }

  @Test func `ping timers that verify finds outdated are a fault`() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    for node in ClusterTests.nodes {
      try lab.require("sed -i '/^totem/a token: 10000' \(Self.file)", on: node)
    }
    try lab.require("corosync-cfgtool -R")
    try lab.takeStep(of: lab.doctor(saying: "previous ping timers"))
    try lab.require("corosync-edit verify && corosync-edit doctor")
  }

  @Test func `an edit is not discarded for lack of ssh`() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    for node in ClusterTests.nodes {
      try lab.require("sed -i '/^totem/a max_messages: 14' \(Self.file)", on: node)
    }
    try lab.ssh("stop", "dos")
    let report = try lab.doctor(saying: "max_messages: 14")
    #expect(!report.nextStep.contains("--fix"), "\(report)")
    try lab.ssh("start", "dos")
    try lab.takeStep(of: lab.doctor(saying: "corosync-edit apply"))
    #expect(try lab.value("totem.max_messages", on: "dos") == "14")
  }
}

extension LabCluster {
  fileprivate func renumber(_ node: String, to address: String, on interface: String = "net0")
    throws
  {
    try require(
      "ip address flush dev \(interface) && ip address add \(address)/24 dev \(interface)", on: node
    )
  }
}
