import TestSupport
import Testing

/// Plans whose phases meet the limits of real daemons; each test has its own lab.
@Suite(.needsLab, .serialized) struct PlanPhaseTests {
  @Test func stepsShowTheLintWarningsThatTheyAdd() throws {
    let file = try LabCluster.configuration(["--nodes", "1"])
    let lab = try LabCluster.withSSH(["--nodes", "1"], file: file)
    defer { lab.takeDown() }
    let folder = try CommandFolder()
    let wanted = try folder.write(
      "wanted.conf",
      file.replacing("10.10.0.1", with: "10.10.1.1")
        .replacing("quorum {", with: "quorum {\n\ttwo_node: 1\n\twait_for_all: 0"))
    for option in ["--dry-run", "--yes"] {
      try lab.require(
        "corosync-edit apply \(wanted) --in-steps \(option)", prints: "[two-node-without-wait]")
    }
  }

  /// The subject of the record is replaced, as if an earlier build had written it.
  @Test func theSameCommandContinuesAKilledStopOfAllNodes() throws {
    let lab = try LabCluster.withSSH(["--crypto", "none"])
    defer { lab.takeDown() }
    let change = "set totem.transport=udpu --restart"
    try lab.killJob(change, atSystemctl: "stop corosync.service")
    for node in ClusterTests.nodes {
      try lab.require(
        "sed -i 's/restart with /&another subject /' /var/lib/corosync-edit/job/record", on: node)
    }
    let output = try lab.require("corosync-edit \(change) --yes")
    try lab.expectOneCluster(ClusterTests.nodes, "\(output)")
    #expect(try lab.value("totem.transport", on: "tres") == "udpu")
  }

  /// Without its address, a udpu daemon goes on reporting all members and quorum.
  @Test func aRenumberedUdpuNodeNeedsARestartOfAll() throws {
    let file = try LabCluster.configuration(["--crypto", "none"])
      .replacing("transport: knet", with: "transport: udpu")
    let lab = try LabCluster.withSSH(file: file)
    defer { lab.takeDown() }
    try lab.require(
      "ip addr del 10.10.0.3/24 dev net0 && ip addr add 10.10.0.33/24 dev net0", on: "tres")
    let hasLeft = try poll(within: .seconds(60)) {
      try lab.partition(of: "uno")?.size == 2 ? true : nil
    }
    try #require(hasLeft == true)
    let move = "corosync-edit link move 0 --addr tres=10.10.0.33 --yes"
    try lab.require(move, on: "tres", status: 1, prints: "add --restart")
    #expect(try lab.partition(of: "uno")?.isQuorate == true)
    let output = try lab.require("\(move) --restart", on: "tres")
    try lab.expectOneCluster(ClusterTests.nodes, "\(output)")
  }
}
