import TestSupport
import Testing

/// Clusters that pcs or crmsh manage; `Tests/Lab/other-tools` runs the real programs.
@Suite(.needsLab, .serialized) struct OtherToolsTests {
  private static let file = "/etc/corosync/corosync.conf"
  private static let csync2 = "/etc/csync2/csync2.cfg"
  private static let adding = "corosync-edit node add tres --addr 10.10.0.3 --start"
  private static let removing = "corosync-edit node remove tres --stop --with-files"
  private static let startPcsd = #"printf 'ActiveState=active\n' >/run/units/pcsd"#

  /// A file of two nodes as old versions of pcs wrote it: udpu, and host names only as addresses.
  private static func oldFile() throws -> String {
    try LabCluster.configuration(["--nodes", "2"])
      .replacing(/(?m)^\s*(name|config_version|crypto_\w+):.*\n/, with: "")
      .replacing("transport: knet", with: "transport: udpu")
      .replacing("10.10.0.1", with: "uno").replacing("10.10.0.2", with: "dos")
  }

  @Test func theHostsOfCsync2FollowTheNodelist() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    func list(_ hosts: String, on nodes: [String]) throws {
      let groups = """
        group ha { host \(hosts); include /etc/corosync/; }
        group other { host alpha beta; include /etc/corosync; }
        """
      for node in nodes {
        try lab.require("mkdir -p /etc/csync2; echo '\(groups)' >\(Self.csync2)", on: node)
      }
    }
    try list("uno dos tres", on: ClusterTests.nodes)
    let removal = #"remove "host tres;" from \#(Self.csync2)"#
    let removed = try lab.require("\(Self.removing) --yes", prints: removal)
    #expect(removed.contains("core.hosts") && !removed.contains("pcs"), "\(removed)")
    // The list of any member counts.
    try list("uno dos", on: ["uno"])
    try lab.require("corosync-edit doctor", status: 1, prints: removal)
    try lab.require("corosync-edit key renew --dry-run", status: 1, prints: removal)
    try list("uno dos", on: ["dos", "tres"])
    try lab.require("corosync-edit doctor")
    #expect(try !lab.require("corosync-edit key renew --dry-run").contains("csync2"))

    let addition = #"add "host tres;" to \#(Self.csync2)"#
    try lab.require("\(Self.adding) --yes", prints: addition)
    try lab.require("corosync-edit doctor", status: 1, prints: addition)
  }

  @Test func aMachineLeavesAndJoinsAClusterOfPcs() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require(Self.startPcsd)
    for node in ClusterTests.nodes { try lab.require("systemctl disable corosync", on: node) }
    try lab.require("\(Self.removing) --dry-run", prints: "pcs cluster destroy")
    try lab.require(
      "\(Self.removing) --yes --ssh tres=10.10.0.3", prints: "ssh 10.10.0.3 pcs cluster destroy")

    try lab.require("systemctl enable corosync", on: "tres")
    try lab.require("\(Self.adding) --dry-run", prints: "at boot, but tres will")
    try lab.require("systemctl disable corosync", on: "tres")
    try lab.require("systemctl enable corosync", on: "dos")
    try lab.require("\(Self.adding) --dry-run", prints: "enable corosync at boot")
    try lab.require("systemctl disable corosync", on: "dos")
    let added = try lab.require("\(Self.adding) --yes", prints: "so tres won't either")
    #expect(added.contains("pcs host auth tres"), "\(added)")
    try lab.require("systemctl is-enabled corosync", on: "tres", status: 1)
  }

  @Test func oneRefusalNamesAllThatASecondLinkNeeds() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--networks", "2"], file: Self.oldFile())
    defer { lab.takeDown() }
    let adding = "corosync-edit link add --addr uno=uno-1 --addr dos=dos-1 --yes"
    let refusal = try lab.require(adding, status: 1)
    let advice = try #require(refusal.firstMatch(of: /run: (.*)/), "\(refusal)").1
    try lab.require("\(advice) --yes", prints: "config_version will be added")
    try lab.require(adding)
  }

  @Test func withoutSSHTheRefusalsNameItAndPcsd() throws {
    let file = try LabCluster.configuration(["--nodes", "2"])
      .replacing("10.10.0.1", with: "uno").replacing("10.10.0.2", with: "dos")
    let lab = try LabCluster.withSSH(["--nodes", "2", "--networks", "2"], file: file)
    defer { lab.takeDown() }
    try lab.require("mount --bind /dev/null /etc/ssh/lab_key.pub", on: "dos")
    let refusal = try lab.require(
      "corosync-edit link add --network 10.10.1.0/24 --yes", status: 1, prints: "permission denied")
    #expect(refusal.contains("--addr dos=") && !refusal.contains("host parts"), "\(refusal)")

    let change = "corosync-edit set totem.token 5000 --yes"
    #expect(try !lab.require(change, status: 3).contains("pcs"))
    try lab.require(Self.startPcsd)
    let needsRestart = "corosync-edit set quorum.last_man_standing 1 --yes"
    #expect(try !lab.require(needsRestart, status: 3).contains("pcs"))
    try lab.require(change, status: 3, prints: "pcs cluster sync && corosync-edit reload")
    try lab.require("\(change) --no-reload")
    try CommandFile.write(
      CommandFile.read(lab.configuration(of: "uno")), to: lab.configuration(of: "dos"))
    try lab.require("corosync-edit reload")
    #expect(try lab.value("totem.token", on: "dos") == "5000")
  }

  @Test func aFileThatAnotherToolHasCopiedIsApplied() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    for node in ClusterTests.nodes {
      try lab.require("sed -i '/token:/d; /transport:/a token: 11000' \(Self.file)", on: node)
    }
    try lab.require("corosync-edit reload", status: 1, prints: "corosync-edit apply")
    try lab.require("corosync-edit apply \(Self.file) --yes")
    #expect(try lab.value("totem.token", on: "tres") == "11000")
    try lab.commonFile()
  }

  @Test(.enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func theDeviceIsEnabledOnlyWhereCorosyncStartsAtBoot() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--qnetd", "--pacemaker"])
    defer { lab.takeDown() }
    // crmsh enables only Pacemaker, as on uno, and pcs nothing, as on dos.
    try lab.require("systemctl disable corosync && systemctl disable corosync-qdevice")
    try lab.require("systemctl disable corosync && systemctl disable pacemaker", on: "dos")
    try lab.require(
      "corosync-edit qdevice add 10.10.0.100 --algorithm ffsplit --confirm-within 5m --dry-run "
        + "--force device-not-started", on: "dos",
      prints: "systemctl start corosync-qdevice")
    let setup = "corosync-edit qdevice setup 10.10.0.100"
    let plan = try lab.require("\(setup) --dry-run")
    let advice = try #require(plan.firstMatch(of: /enabled on dos.*run there: (.*)/), "\(plan)").1
    try lab.require(String(advice), on: "dos")

    try lab.require("\(setup) --yes", prints: "does not start at boot on dos")
    try lab.require("systemctl is-enabled corosync-qdevice")
    try lab.require("systemctl is-enabled corosync-qdevice", on: "dos", status: 1)
    try lab.require(
      "systemctl stop corosync-qdevice; corosync-edit doctor", on: "dos", status: 1,
      prints: "systemctl start corosync-qdevice")
  }
}
