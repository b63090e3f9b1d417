import TestSupport
import Testing

/// Rows and notes of plans in situations that `OnePlanTests` does not reach.
@Suite(.needsLab, .serialized) struct PlanTruthTests {
  @Test func removingTheActiveLinkNamesTheTrafficAndTheLostRedundancy() throws {
    let lab = try LabCluster.withSSH(["--links", "2"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit link set 1 --priority 20 --yes")
    let plan = try lab.require("corosync-edit link remove 1 --dry-run")
    #expect(plan.contains(/traffic +afterwards on link 0\n  redundancy +ends/), "\(plan)")
  }

  @Test func aRoundRobinFileWithoutAKeyGetsItsOwnWords() throws {
    let file = try LabCluster.configuration(["--nodes", "2", "--links", "2", "--crypto", "none"])
      .replacing("transport: knet", with: "transport: knet\nlink_mode: rr")
    let lab = try LabCluster.withSSH(["--no-start"], file: file)
    defer { lab.takeDown() }
    try lab.require("rm /etc/corosync/*", on: "tres")
    for node in ["uno", "dos"] { try lab.startDaemon(node) }
    try lab.waitForMembership()
    try lab.require(
      "corosync-edit link set 1 --port 5420 --dry-run", prints: "then on links 0 and 1")
    let add = "corosync-edit node add tres --addr 10.10.0.3 --addr 1=10.10.1.3 --start --dry-run"
    #expect(try !lab.require(add, prints: "install the file").contains("the key"))
  }

  @Test func aNewClusterShowsItsNodesAndItsQuorum() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--no-start"])
    defer { lab.takeDown() }
    for node in ["uno", "dos"] { try lab.require("rm /etc/corosync/*", on: node) }
    let plan = try lab.require(
      "corosync-edit create demo --node uno=10.10.0.1 --node dos=10.10.0.2 --start --dry-run")
    for text in ["10.10.0.2", "aes256", "  quorum ", "two_node is set", "fencing"] {
      #expect(plan.contains(text), "\(plan)")
    }
  }

  @Test func aRenameThatCorosyncSurvivesIsAcceptedOnItsOwnNode() throws {
    let lab = try LabCluster.withSSH(["--dns"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit node rename uno eins --yes; systemctl restart corosync")
    try lab.waitForMembership()
    #expect(try lab.commonFile().contains("name: eins"))
  }

  @Test func withoutLink0ARenameWaitsOnlyForTheHostName() throws {
    let file = try LabCluster.configuration(["--links", "2"]).replacing(
      /.*ring0_addr.*\n/, with: "")
    let lab = try LabCluster.withSSH(file: file)
    defer { lab.takeDown() }
    let rename = "corosync-edit node rename dos zwei --yes"
    try lab.require(rename, status: 1, prints: "node-unrecognisable")
    try lab.require("hostname zwei", on: "dos")
    try lab.require(rename)
  }

  @Test(.enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func newHeuristicsNeedNoRestart() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--qnetd"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit qdevice setup qnetd --yes")
    let keys = "quorum.device.heuristics.mode=sync quorum.device.heuristics.exec_check=/opt/none"
    let set = "corosync-edit set \(keys) --restart --yes"
    try lab.require(set, status: 1, prints: "device-program-missing")
    let printed = try lab.require("\(set) --force device-program-missing", prints: "done: ")
    #expect(printed.contains(#/warning: .*/opt/none/#), "\(printed)")
    #expect(!printed.contains(/restart pending|add --restart/), "\(printed)")
  }

  @Test func anOwnedFileIsComparedWithThatOfEveryMember() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let apply = "corosync-edit apply /run/new.conf --owned --yes"
    try lab.require("corosync-edit set totem.token 5000 --output /run/new.conf && \(apply)")
    try lab.ssh("stop", "tres")
    try lab.require(apply, prints: "the file of tres was not compared")
    try lab.ssh("start", "tres")
    try lab.require("sed -i s/aes256/aes128/ /etc/corosync/corosync.conf", on: "dos")
    let result = try lab.run(["sh", "-c", apply])
    #expect(result.errors.contains("dos") && !result.output.contains("nothing to do"), "\(result)")
  }

  @Test(.needsPmxcfs)
  func aRestartOnProxmoxNamesTheSharedFiles() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    let plan = try lab.require("corosync-edit set system.sched_rr no --restart --dry-run")
    #expect(plan.contains(#//etc/pve +read-only on each node/#), "\(plan)")
  }
}
