import TestSupport
import Testing

/// `recover` finishes what the program of an earlier release has left in `Tests/Records`.
@Suite(.needsLab, .serialized) struct EarlierProgramTests {
  /// Starts a lab whose nodes have the files and the state directories of a case.
  private func lab(_ name: String, _ options: [String]) throws -> LabCluster {
    let place = Repository.path("Tests/Records/\(name)")
    let nodes = try CommandFile.names(in: place)
    let lab = try LabCluster.withSSH(
      options + ["--nodes", "\(nodes.count)"], file: CommandFile.text("\(place)/uno/corosync.conf"))
    for node in nodes {
      try lab.require(
        """
        cd '\(place)/\(node)' && cp corosync.conf /etc/corosync &&
        umask 077 && cp -r state /var/lib/corosync-edit
        """, on: node)
    }
    return lab
  }

  private func renumber(_ node: String, to address: String, in lab: LabCluster) throws {
    try lab.require("ip addr flush dev net0 && ip addr add \(address)/24 dev net0", on: node)
  }

  /// Runs `recover`, and returns the file that the members run afterwards.
  @discardableResult
  private func recover(_ lab: LabCluster, members: [String] = ClusterTests.nodes) throws -> String {
    let printed = try lab.require("corosync-edit recover")
    try lab.expectOneCluster(members, "\(printed)")
    for node in members {
      try lab.require("corosync-edit recover", on: node, prints: "no interrupted change found")
    }
    return try lab.commonFile(of: members)
  }

  private func addresses(in file: String) -> [Substring] {
    file.matches(of: /ring\d_addr: (\S+)/).map(\.1)
  }

  @Test func aRenumberingBesideAQuoratePartition() throws {
    let lab = try lab("4/renumbering-quorate", ["--no-start"])
    defer { lab.takeDown() }
    try renumber("tres", to: "10.10.0.33", in: lab)
    for node in ["uno", "dos"] { try lab.startDaemon(node) }
    try lab.waitForMembership()
    #expect(try addresses(in: recover(lab)) == ["10.10.0.1", "10.10.0.2", "10.10.0.33"])
    #expect(try Set(lab.joinCounts(on: "uno")) == ["1"])
  }

  @Test func aRenumberingOfAllNodes() throws {
    let lab = try lab("4/renumbering-all", ["--no-start"])
    defer { lab.takeDown() }
    for (number, node) in zip(1..., ClusterTests.nodes) {
      try renumber(node, to: "10.20.0.\(number)", in: lab)
    }
    #expect(try addresses(in: recover(lab)) == ["10.20.0.1", "10.20.0.2", "10.20.0.3"])
  }

  @Test(.enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func aMoveOfTheQuorumDevice() throws {
    let lab = try lab("4/device-move", ["--qnetd"])
    defer { lab.takeDown() }
    try lab.device("start", "uno")
    try recover(lab, members: ["uno", "dos"])
    for node in ["uno", "dos"] {
      try lab.require("corosync-qdevice-tool -s", on: node, prints: "10.10.1.100")
      #expect(try lab.partition(of: node)?.hasAllVotes == true)
    }
  }

  @Test(.enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func aShorterTimeoutOfTheQuorumDevice() throws {
    let lab = try lab("5/device-timeout", ["--qnetd"])
    defer { lab.takeDown() }
    let nodes = ["uno", "dos"]
    let setTimeout = "corosync-cmapctl -s quorum.device.timeout u32"
    for node in nodes { try lab.require("\(setTimeout) 2000", on: node) }
    try lab.device("start", "uno")
    try lab.require("\(setTimeout) 8000")

    #expect(try recover(lab, members: nodes).contains("timeout: 8000"))
    for node in nodes {
      try lab.require("corosync-qdevice-tool -sv | grep '^HB interval:\\s*2000ms'", on: node)
      #expect(try lab.value("quorum.device.timeout", on: node) == "8000")
      #expect(try lab.partition(of: node)?.hasAllVotes == true)
    }
  }

  @Test(.enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func aSetupOfTheQuorumDeviceIsFinished() throws {
    let lab = try lab("7/device-setup", ["--qnetd"])
    defer { lab.takeDown() }
    #expect(try recover(lab, members: ["uno", "dos"]).contains("host: qnetd"))
    for node in ["uno", "dos"] { #expect(try lab.partition(of: node)?.hasAllVotes == true) }
  }

  /// The record says that the host had no certificate for the cluster, so none stays there.
  @Test(.enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func aSetupOfTheQuorumDeviceIsRolledBack() throws {
    let lab = try lab("7/device-setup", ["--qnetd"])
    defer { lab.takeDown() }
    let certificate = "/etc/corosync/qnetd/nssdb/cluster-records.crt"
    try lab.require("echo signed >\(certificate)", on: "qnetd")
    try lab.require("corosync-edit recover --back")
    #expect(try !lab.commonFile(of: ["uno", "dos"]).contains("device"))
    try lab.require("test ! -e \(certificate)", on: "qnetd")
  }

  /// The dead link works again, and the deadline is long past.
  @Test func aHeldChange() throws {
    let lab = try lab("6/held", [])
    defer { lab.takeDown() }
    let printed = try lab.edit("recover")
    try lab.expectOneCluster(ClusterTests.nodes, "\(printed)")
    #expect(try addresses(in: lab.commonFile()) == ["10.10.0.1", "10.10.0.2", "10.10.0.3"])
    try lab.require("corosync-edit recover", prints: "no interrupted change found")
  }

  @Test func aRestartThatAReloadHasHidden() throws {
    let place = Repository.path("Tests/Records/6/started")
    let lab = try LabCluster.withSSH(file: CommandFile.text("\(place)/corosync.conf"))
    defer { lab.takeDown() }
    try lab.require("umask 077 && cp -r '\(place)/state' /var/lib/corosync-edit")
    try lab.require("corosync-edit verify", status: 1, prints: "quorum.wait_for_all")
  }

  @Test(.needsPmxcfs)
  func aSeparation() throws {
    let lab = try lab("4/separation", ["--like-hosts"])
    defer { lab.takeDown() }
    let shared = try lab.awaitClusterID()
    try lab.require("systemctl stop corosync", on: "dos")
    try lab.waitForMembership()
    #expect(try addresses(in: recover(lab, members: ["uno"])) == ["10.10.0.1"])
    try lab.require("test ! -e /etc/pve/corosync.conf && touch /etc/pve/probe", on: "dos")
    #expect(try lab.awaitClusterID(on: "dos") != shared)
  }

  @Test(.needsPmxcfs)
  func aSeparationThatIsRolledBack() throws {
    let lab = try lab("4/separation", ["--like-hosts"])
    defer { lab.takeDown() }
    let shared = try lab.awaitClusterID()
    try lab.require("systemctl stop corosync", on: "dos")
    try lab.waitForMembership()
    let printed = try lab.edit("recover", "--back")
    #expect(printed.output.contains("rolled back"), "\(printed)")
    try lab.expectOneCluster(["uno", "dos"], "\(printed)")
    #expect(try lab.awaitClusterID(on: "dos") == shared)
  }
}
