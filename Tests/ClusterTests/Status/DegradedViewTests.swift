import TestSupport
import Testing

/// The failures that the views promise a degraded cluster, caused on the real daemons.
@Suite(.needsLab, .serialized) struct DegradedViewTests {
  @Test(arguments: [(3, false), (5, true)])
  func anOfflineNodeCountsAsFailed(nodes: Int, survives: Bool) throws {
    let lab = try LabCluster.withSSH(["--nodes", "\(nodes)"])
    defer { lab.takeDown() }
    try lab.stopDaemon("tres")
    try lab.awaitMembers(nodes - 1)
    let answer = try lab.edit("quorum", "simulate", "--fail", "dos")
    #expect(answer.status == (survives ? 0 : 1) && answer.errors.contains("tres is offline"))
    let table = try lab.edit("quorum", "simulate").output
    #expect(table.contains(/any 1 node +\S+ +quorate/) == survives, "\(table)")
    #expect(try lab.isGreenInReport("any 1 node") == survives)
    #expect(try lab.edit("quorum", "simulate", "--fail", "dos", "--offline").status == 0)
    #expect(try lab.edit("quorum", "simulate", "--fail", "dos", "--cold-start").status == 0)

    try lab.killDaemon("dos")
    #expect(try lab.isQuorate(withMembers: nodes - 2) == survives)

    try lab.stopDaemon("uno")
    let fromFile = try lab.edit("quorum", "simulate", "--fail", "dos")
    #expect(fromFile.status == 0 && fromFile.errors.contains("from the file alone"), "\(fromFile)")
    let page = try lab.edit("report", "--html", "-")
    let reason = "no running corosync"
    #expect(page.status == 0 && page.errors.contains(reason) && page.output.contains(reason))
  }

  @Test(arguments: [(["tres"], 2), (["uno", "dos", "tres"], 1)])
  func aDeadLinkCanNotTakeOver(unplugged: [String], remaining: Int) throws {
    let lab = try LabCluster.withSSH(["--links", "2"])
    defer { lab.takeDown() }
    for node in unplugged { try lab.cut(node, network: 1) }
    try lab.require(
      "until [ $(corosync-cfgtool -s | grep -c disconnected) = \(3 - remaining) ]; do sleep 1; done"
    )
    let isPromised = try lab.isGreenInReport("link 0")
    for node in ClusterTests.nodes { try lab.cut(node, network: 0) }
    #expect(try lab.isQuorate(withMembers: remaining) == isPromised)
  }

  @Test(arguments: [false, true])
  func aDeviceCountsOnlyIfItVotes(isDead: Bool) throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--qnetd"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit qdevice setup 10.10.0.100 --yes")
    if isDead {
      try lab.stopDaemon("qnetd")
      try lab.require(
        "until corosync-quorumtool -s | grep -x 'Total votes: *2 *'; do sleep 1; done")
    }
    #expect(try lab.edit("draw").output.contains("NOT voting") == isDead)
    #expect(try lab.isGreenInReport("any 1 node") != isDead)
    let isPromised = try lab.edit("quorum", "simulate", "--fail", "dos").status == 0
    #expect(isPromised != isDead)
    try lab.stopDaemon("dos")
    #expect(try lab.isQuorate(withMembers: 1) == isPromised)
  }

  @Test(.needsPmxcfs)
  func verifySeesALinkBetweenOtherProxmoxNodes() throws {
    let lab = try LabCluster.withSSH(["--like-hosts", "--links", "2"])
    defer { lab.takeDown() }
    try lab.filter(["iifname dos-0 oifname tres-0 drop", "iifname tres-0 oifname dos-0 drop"])
    try lab.require("until corosync-cfgtool -s | grep disconnected; do sleep 1; done", on: "dos")
    try lab.require(
      "corosync-edit verify", status: 1, prints: "dos: link 0 to tres is not connected")
    try lab.require(
      "corosync-edit verify --here", prints: "the links between dos and tres were not checked")
  }
}

extension LabCluster {
  fileprivate func awaitMembers(_ count: Int) throws {
    try require("until corosync-quorumtool -s | grep -x 'Nodes: *\(count)'; do sleep 1; done")
  }

  /// Returns the verdict of uno's corosync, once it has this number of members.
  fileprivate func isQuorate(withMembers count: Int) throws -> Bool {
    try awaitMembers(count)
    return try require("sleep 2; corosync-quorumtool -s; :").contains(/Quorate: +Yes/)
  }

  fileprivate func isGreenInReport(_ failure: String) throws -> Bool {
    let page = try edit("report", "--html", "-")
    let row = page.lines.first { $0.hasPrefix("<tr><th scope=\"row\">\(failure)</th>") }
    return try #require(row, "\(page)").contains("class=\"good\"")
  }
}
