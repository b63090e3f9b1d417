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

  @Test func `a comment that blocks changes is a fault`() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("echo '# rack 2' >>\(Self.file)", on: "dos")
    try lab.require("corosync-edit set totem.max_messages 14 --yes", status: 1)
    try lab.takeStep(of: lab.doctor(saying: "its text differs"))
    try lab.require("corosync-edit set totem.max_messages 14 --yes")
  }

  /// With three nodes, the two members are tied.
  @Test(arguments: [3, 4])
  func `a host name moves while a member has missed a change`(count: Int) throws {
    let nodes = Array(["uno", "dos", "tres", "cuatro"].prefix(count))
    let options = ["--nodes", "\(count)"]
    let file = try LabCluster.configuration(options).replacing("10.10.0.3", with: "ring0-3")
    let lab = try LabCluster.withSSH(options + ["--host", "10.10.0.3 ring0-3"], file: file)
    defer { lab.takeDown() }
    for node in nodes where node != "dos" {
      try lab.require(
        "sed -i 's/config_version: 1/config_version: 2\\nmax_messages: 14/' \(Self.file)", on: node)
    }
    try lab.require("corosync-cfgtool -R")
    try lab.renumber("tres", to: "10.10.0.33")
    for node in nodes {
      try lab.require(
        "sed 's/^10.10.0.3\\b/10.10.0.33/' /etc/hosts >/run/hosts && mount --bind /run/hosts /etc/hosts",
        on: node)
    }
    try lab.require(
      "until corosync-quorumtool -s | grep -q '^Nodes: *\(count - 1)'; do sleep 1; done")
    if count == 3 { try lab.takeStep(of: lab.doctor(saying: "doctor --fix --from uno")) }
    let report = try lab.doctor(saying: "link move 0 --addr tres=10.10.0.33")
    #expect(!report.output.contains("reaches no other node"), "\(report)")
    try lab.takeStep(of: report)
    try lab.expectOneCluster(nodes, "after the move")
    #expect(try lab.value("totem.max_messages", on: "dos") == "14")
  }

  @Test func `a missing route is not called a dead machine`() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.requireOnEachNode("ip route delete default")
    try lab.renumber("tres", to: "10.10.20.3")
    let report = try lab.doctor(on: "tres", saying: "there is no route to 10.10.0.1 or 10.10.0.2")
    #expect(!report.output.contains(/is down|quorum expected|link move/), "\(report)")
    try lab.require(
      "until corosync-quorumtool -s | grep -q '^Nodes: *1'; do sleep 1; done", on: "tres")
    try lab.require(
      "corosync-edit link move 0 --addr tres=10.10.20.3 --yes", on: "tres", status: 1,
      prints: "add the missing route to 10.10.0.1")
    for node in ClusterTests.nodes {
      let network = node == "tres" ? "10.10.0.0/24" : "10.10.20.0/24"
      try lab.require("ip route add \(network) dev net0", on: node)
    }
    try lab.takeStep(of: lab.doctor(on: "tres", saying: "--addr tres=10.10.20.3"), on: "tres")
    try lab.doctor(saying: "no problems found")
  }

  @Test func `an offline node is not moved to an address without a route`() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.requireOnEachNode("ip route delete default")
    try lab.crash("tres")
    try lab.cut("tres", network: 0)
    try lab.waitForMembership()
    let files = try lab.files()
    let move = "corosync-edit link move 0 --addr tres=10.10.20.3 --force members --yes"
    try lab.require(move, status: 1, prints: "no route")
    #expect(try lab.files() == files)
    for node in ["uno", "dos"] { try lab.require("ip route add 10.10.20.0/24 dev net0", on: node) }
    try lab.require(move)
  }

  @Test func `dropped multicast is not called a blocked port`() throws {
    let interface = "interface {\nbindnetaddr: 10.10.0.0\nmcastaddr: 239.255.1.1\n}"
    let file = try LabCluster.configuration(["--crypto", "none"])
      .replacing("transport: knet", with: "transport: udp\n\(interface)")
    let lab = try LabCluster.withSSH(["--no-start"], file: file)
    defer { lab.takeDown() }
    try lab.filter(["ip daddr 224.0.0.0/4 ip protocol udp drop"])
    for node in ClusterTests.nodes { try lab.startDaemon(node) }
    let report = try lab.doctor(saying: "multicast does not pass")
    #expect(report.output.contains("IGMP") && !report.output.contains("blocked"), "\(report)")
    try lab.takeStep(of: report)
    try lab.takeStep(of: lab.doctor(saying: "doctor --fix"))
    try lab.expectOneCluster(ClusterTests.nodes, "after the conversion")
  }

  @Test(.enabled(if: LabCluster.dnsObstacle == nil, "needs a name server"))
  func `a slow name server is named in place of the CPU`() throws {
    let lab = try LabCluster.withSSH(["--dns"])
    defer { lab.takeDown() }
    try lab.dns(["slow", "tres"])
    try lab.require("corosync-cfgtool -R")
    let hasPaused = try poll(within: .seconds(90)) {
      try lab.log(of: "tres").first { $0.contains("was not scheduled") }
    }
    try #require(hasPaused != nil)
    try lab.waitForMembership()
    let report = try lab.doctor(saying: "tres: a reload blocks corosync")
    #expect(!report.output.contains("tres is paused"), "\(report)")
    let advice = try #require(report.output.firstMatch(of: /run on tres: (.*)/), "\(report)")
    try lab.require(String(advice.1), on: "tres")
    try lab.require("corosync-edit set totem.max_messages 14 --yes")
  }

  @Test func `a firewall that also drops pings is not called a bad cable`() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let rules = "icmp type echo-request drop; udp dport 5405 drop"
    for node in ClusterTests.nodes {
      try lab.require(
        "nft 'table inet wall { chain in { type filter hook input priority 0; \(rules); }; }'",
        on: node)
    }
    let report = try lab.doctor(saying: "UDP port 5405 is blocked")
    #expect(report.firstFinding.contains("open it in the firewall"), "\(report)")
    for node in ClusterTests.nodes { try lab.require("nft delete table inet wall", on: node) }
    try lab.waitForMembership()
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
