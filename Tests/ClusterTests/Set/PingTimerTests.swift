import Glibc
import TestSupport
import Testing

/// Large changes of the token timeout take no link down; the daemons' logs are the judge.
@Suite(.needsLab, .serialized) struct PingTimerTests {
  struct Shape: Sendable, CustomTestStringConvertible {
    let nodes: [String]
    let links: Int
    var testDescription: String { "\(nodes.count) nodes, links: \(links)" }

    func start() throws -> LabCluster {
      try LabCluster.withSSH(["--nodes", "\(nodes.count)", "--links", "\(links)"])
    }
  }

  private static let pair = Shape(nodes: ["uno", "dos"], links: 1)
  private static let shapes = [pair, Shape(nodes: ["uno", "dos", "tres", "cuatro"], links: 2)]

  /// From the default of 3000, these tokens make each of the six changes in turn.
  private static let tokens = [30000, 1000, 30000, 3000, 1000, 3000]

  private static let unconfirmed = "corosync-edit set totem.token 30000 --yes --confirm-within"

  private func linksDown(_ lab: LabCluster, _ nodes: [String]) throws -> [String] {
    try nodes.flatMap(lab.log).filter { $0.contains(/link: \d is down/) }
  }

  /// Fails unless all nodes run the token with derived ping timers.
  private func expect(
    token: Int, in lab: LabCluster, on nodes: [String],
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    let file = try lab.commonFile(of: nodes, sourceLocation: sourceLocation)
    #expect(!file.contains("interface"), "\(file)", sourceLocation: sourceLocation)
    let interval = (token + 650 * (nodes.count - 2)) / 4
    for node in nodes {
      let running = try lab.value("runtime.config.totem.interface.0.knet_ping_interval", on: node)
      #expect(running == "\(interval)", sourceLocation: sourceLocation)
    }
  }

  @Test(arguments: shapes) func changesAndRollbacksTakeNoLinkDown(_ shape: Shape) throws {
    let lab = try shape.start()
    defer { lab.takeDown() }
    let before = try linksDown(lab, shape.nodes)
    var token = 3000
    for round in 0..<TestRun.rounds(40, few: 3) {
      let next = Self.tokens[round % Self.tokens.count]
      let change = "corosync-edit set totem.token \(next) --yes"
      // Every fourth change is rolled back once; the offset varies which ones those are.
      if round % 4 == (round / 12) % 2 {
        try lab.require("\(change) --confirm-within 5m")
        try lab.require("corosync-edit rollback", prints: "done: rolled back")
        try expect(token: token, in: lab, on: shape.nodes)
      }
      try lab.require(change)
      token = next
      try expect(token: token, in: lab, on: shape.nodes)
    }
    // A link would go down up to a second after the last reload.
    try lab.require("sleep 2; corosync-edit verify")
    #expect(try linksDown(lab, shape.nodes) == before)
  }

  @Test func confirmRemovesTheTemporaryTimersAndRestoreUndoesAllSteps() throws {
    let lab = try Self.pair.start()
    defer { lab.takeDown() }
    let original = try lab.commonFile(of: Self.pair.nodes)
    try lab.require("\(Self.unconfirmed) 5m")
    #expect(try lab.value("runtime.config.totem.token", on: "dos") == "30000")
    try lab.require("corosync-edit set totem.join 60 --yes", status: 1, prints: "is waiting for")
    try lab.require("corosync-edit doctor && corosync-edit confirm", on: "dos")
    try expect(token: 30000, in: lab, on: Self.pair.nodes)
    try lab.require("corosync-edit restore last --yes")
    #expect(unversioned(try lab.commonFile(of: Self.pair.nodes)) == unversioned(original))
    #expect(try linksDown(lab, Self.pair.nodes) == [])
  }

  @Test func theDeadlineUndoesAllSteps() throws {
    let lab = try Self.pair.start()
    defer { lab.takeDown() }
    try lab.require("\(Self.unconfirmed) 15s")
    try lab.require(
      """
      while grep -q knet_ping /etc/corosync/corosync.conf; do sleep 1; done
      until corosync-edit verify; do sleep 1; done
      """)
    try expect(token: 3000, in: lab, on: Self.pair.nodes)
    #expect(try linksDown(lab, Self.pair.nodes) == [])
  }

  @Test(arguments: [("recover", 30000), ("recover --back", 3000)])
  func aKilledChangeIsRecovered(command: String, token: Int) throws {
    let lab = try Self.pair.start()
    defer { lab.takeDown() }
    try lab.require(
      """
      corosync-edit set totem.token 30000 --yes &
      until grep -q 'token: 30000' /etc/corosync/corosync.conf; do sleep 0.1; done
      sleep 1; kill -KILL $!
      """)
    try lab.require("corosync-edit \(command)")
    try expect(token: token, in: lab, on: Self.pair.nodes)
    #expect(try linksDown(lab, Self.pair.nodes) == [])
  }

  @Test func aForcedConfirmationLeavesTheTimersAndNoUnfinishedWork() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("\(Self.unconfirmed) 5m")
    try lab.stopDaemon("tres")
    let output = try lab.require("corosync-edit confirm --force members")
    let removal = try #require(output.firstMatch(of: /all nodes are online: (.*)/)).1
    try lab.startDaemon("tres")
    try lab.waitForMembership()
    // The guard on tres needs a moment to learn of the confirmation.
    try lab.require("for try in $(seq 30); do \(removal) --yes && exit; sleep 1; done; false")
    try expect(token: 30000, in: lab, on: ClusterTests.nodes)
  }

  @Test func aKilledChangeStillNeedsItsConfirmation() throws {
    let lab = try Self.pair.start()
    defer { lab.takeDown() }
    let words = ["set", "totem.token", "30000", "--yes", "--confirm-within", "10s"]
    let program = try lab.start(LabCluster.program + words, on: "uno")
    try program.waitForMessage("step 2 of 3")
    kill(program.id, SIGKILL)
    _ = try program.wait()
    try lab.require("corosync-edit recover", status: 4, prints: "confirm")
    try expect(token: 3000, in: lab, on: Self.pair.nodes)
  }

  @Test func aChangeBesideAStoppedNodeEndsWithItsConfirmation() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.stopDaemon("tres")
    try lab.waitForMembership()
    try lab.require("\(Self.unconfirmed) 5m --force members && corosync-edit confirm")
    #expect(try !lab.commonFile(of: Self.pair.nodes).contains("knet_ping"))
    try lab.require("corosync-edit recover", prints: "no interrupted change found")
  }

  /// The removal shortens the token timeout, but a first step with the old nodes would cost quorum.
  @Test func lostNodesAreRemovedInOneStepUnderForcedQuorum() throws {
    let file = try LabCluster.configuration(["--nodes", "4"])
      .replacing("totem {\n", with: "totem {\ntoken: 1000\n")
    let lab = try LabCluster.withSSH(["--nodes", "4"], file: file)
    defer { lab.takeDown() }
    for node in ["tres", "cuatro"] { try lab.crash(node) }
    try lab.require("until corosync-quorumtool -s | grep -q '^Nodes: *2'; do sleep 0.2; done")
    try lab.require("corosync-edit quorum expected 2 --force other-partition --yes")
    try lab.require("corosync-edit node remove tres cuatro --yes && corosync-edit verify")
  }

  @Test(.needsPmxcfs) func theSharedFileTakesStepsWithoutSSH() throws {
    let lab = try LabCluster(["--pmxcfs", "--nodes", "2"])
    defer { lab.takeDown() }
    for token in Self.tokens.prefix(2) {
      let result = try lab.edit("set", "totem.token", "\(token)", "--yes")
      #expect(result.status == 0 && result.errors.contains("step 3 of 3"), "\(result)")
      try expect(token: token, in: lab, on: Self.pair.nodes)
    }
    #expect(try linksDown(lab, Self.pair.nodes) == [])
  }
}
