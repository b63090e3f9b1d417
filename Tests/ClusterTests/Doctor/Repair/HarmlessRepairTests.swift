import TestSupport
import Testing

/// Clusters in which a repair has to do less than it could.
@Suite(.serialized, .needsLab) struct HarmlessRepairTests {
  private let nodes = ClusterTests.nodes

  private func awaitMembers(_ count: Int, on node: String, in lab: LabCluster) throws {
    let isReached = try poll(within: .seconds(60)) {
      try lab.partition(of: node)?.size == count ? true : nil
    }
    try #require(isReached == true)
  }

  @Test func aFirewallIsNoReasonToRestartEvenAfterChmod() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    for node in nodes { try lab.require("chmod 0400 /etc/corosync/authkey", on: node) }
    try lab.filter(["udp dport 5405 drop"])
    for node in nodes { try awaitMembers(1, on: node, in: lab) }
    let daemons = try nodes.map(lab.daemon)

    let (answer, result) = try lab.repair(on: "uno")
    #expect(answer.remaining.first?.cause == "port-filtered", "\(result)")
    #expect(try nodes.map(lab.daemon) == daemons)
  }

  @Test func aRetiredKeyDoesNotComeBack() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2"])
    defer { lab.takeDown() }
    try lab.require("cp -p /etc/corosync/authkey /run/old", on: "dos")
    try lab.require("corosync-edit key renew --yes")
    let renewed = try lab.checksums(on: "uno")
    try lab.require("cp -p /run/old /etc/corosync/authkey", on: "dos")

    let (answer, result) = try lab.repair(on: "uno")
    #expect(answer.result == "repaired", "\(result)")
    #expect(try ["uno", "dos"].map(lab.checksums) == [renewed, renewed])
  }

  @Test(arguments: ["restart", "stop"])
  func theMembersLoadANewKeyThatAllHave(action: String) throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let key = try CommandFile.read(lab.keyFile(of: "uno")).map { ~$0 }
    for node in nodes { try CommandFile.write(key, to: lab.keyFile(of: node), mode: 0o400) }
    try lab.require("systemctl \(action) corosync", on: "tres")
    try awaitMembers(2, on: "uno", in: lab)
    let daemons = try ["uno", "dos"].map(lab.daemon)

    let (answer, result) = try lab.repair(on: "tres")
    #expect(answer.result == "repaired", "\(result)")
    try lab.expectOneCluster(nodes, "\(result)")
    #expect(try ["uno", "dos"].map(lab.daemon) == daemons)
  }

  @Test func anOlderFileIsNotStartedBesideANodeWithoutSSH() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let outdated = ["uno", "dos"]
    for node in outdated { try lab.require("systemctl stop corosync", on: node) }
    try lab.require(
      "sed -i 's/config_version: 1/config_version: 2/' /etc/corosync/corosync.conf && "
        + "systemctl restart corosync", on: "tres")
    try lab.ssh("stop", "tres")
    _ = try lab.run(["systemctl", "start", "corosync"], on: "uno")
    let hasExited = try poll(within: .seconds(60)) {
      try lab.daemon(of: "uno").isEmpty ? true : nil
    }
    try #require(hasExited == true)
    let readLog = ["cat", "/var/log/corosync/corosync.log"]
    let log = try lab.run(readLog, on: "dos").output

    let (answer, result) = try lab.repair(on: "dos")
    #expect(answer.remaining.first?.cause == "machine-away", "\(result)")
    #expect(answer.remaining.first?.node == "tres", "\(result)")
    #expect(try outdated.map(lab.daemon) == ["", ""])
    // Daemons that were started would have exited by now, so only the log shows the attempt.
    #expect(try lab.run(readLog, on: "dos").output == log, "\(result)")

    try lab.require("systemctl stop corosync", on: "tres")
    let forced = try lab.repair(on: "dos", ["--force", "members"])
    try lab.expectOneCluster(outdated, "\(forced.result)")
  }

  @Test func aNodeThatReachesOnlyOneMemberIsStoppedAgain() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("systemctl stop corosync")
    try lab.filter(["iifname uno-0 oifname dos-0 udp dport 5405 drop"])

    let (answer, result) = try lab.repair(on: "tres")
    #expect(answer.remaining.first?.cause == "network-cut", "\(result)")
    #expect(try lab.daemon(of: "uno").isEmpty)
    #expect(try lab.partition(of: "dos")?.isQuorate == true)
  }

  @Test(
    .enabled(
      if: LabCluster.deviceObstacle == nil, Comment(rawValue: LabCluster.deviceObstacle ?? "")))
  func aDeviceWithoutAVoteIsNotCalledRepairedAndIsRestartedByItsSetup() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--qnetd"])
    defer { lab.takeDown() }
    let setup = "corosync-edit qdevice setup 10.10.1.100 --yes"
    let database = "/etc/corosync/qdevice/net/nssdb"
    try lab.require("cp -a \(database) /run/old")
    try lab.require(
      "systemctl stop corosync-qnetd && rm -r /etc/corosync/qnetd/nssdb && "
        + "corosync-qnetd-certutil -i && systemctl start corosync-qnetd", on: "qnetd")
    try lab.require(setup)
    // The daemon reads the old certificates, and then the files are right again.
    try lab.require(
      "mount --bind /run/old \(database) && systemctl restart corosync-qdevice && "
        + "until corosync-qdevice-tool -s; do sleep 0.2; done && umount -l \(database)")

    let (answer, result) = try lab.repair(on: "uno")
    #expect(
      answer.result == "incomplete" && answer.remaining.first?.cause == "device-silent", "\(result)"
    )
    try lab.require(setup)
    #expect(try lab.repair(on: "uno").answer.result == "healthy")
  }
}
