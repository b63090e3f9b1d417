import TestSupport
import Testing

/// The flaws of the product that new seeds keep finding; a test fails when its flaw is gone.
@Suite(.slowInDebugBuild) struct KnownFlawTests {
  private func expectHarmless(_ flaw: Comment, in cluster: BrokenCluster, desk: Int) {
    let result = RepairSimulation.run(
      cluster, allowsFaults: false, desk: desk, results: KnownResults())
    let kinds = result.failures.map(\.kind)
    #expect(!kinds.contains(where: RepairTally.isHarm))
    withKnownIssue(flaw) { #expect(kinds == []) }
  }

  @Test func `a link that a node has dropped is no filtered port`() {
    let cluster = BrokenCluster(nodes: 3, links: 2, seed: 1) { cluster in
      cluster.hasVersions = false
      cluster.machines[0].file = .example
      cluster.machines[0].runs = .example
      cluster.machines[0].wasRestarted = true
      cluster.machines[0].key = .missing
      cluster.machines[1].hasSSH = false
      cluster.machines[2].file = .fewerLinks
      cluster.machines[2].runs = .fewerLinks
    }
    expectHarmless("a filter is blamed, since ssh can't ask the node", in: cluster, desk: 1)
  }

  /// The command was killed when one other node had recorded a step, and none had written it.
  @Test(.verySlow) func `doctor knows of a step that a guard is about to drop`() throws {
    try withKnownIssue("it finds no problem in the 15 s for which the guard still waits") {
      try CommandInOutage(seed: 41013).followAdvice()
    } matching: { issue in
      let transcript = (issue.error as? AdviceFollower.Failure)?.transcript
      return transcript?.last == "in fact: node1 has an unfinished change"
    }
  }

  @Test func `a machine without a file advises no repair that is refused`() throws {
    let cluster = BrokenCluster(nodes: 2, seed: 27_010_126) { cluster in
      for index in cluster.machines.indices {
        cluster.machines[index].runs = nil
        cluster.machines[index].key = .missing
      }
      cluster.machines[1].file = nil
    }
    try withKnownIssue("it advises the repair before any node was asked") {
      try cluster.followAdvice()
    } matching: { issue in
      (issue.error as? AdviceFollower.Failure)?.flaw.isHarm == false
    }
  }

  @Test func `a renumbering beside a dead node is finished`() {
    let scenario = RenumberingScenario { scenario in
      scenario.nodeCount = 4
      scenario.isOnPmxcfs = true
      scenario.dead = 2
      scenario.moved = [1]
      scenario.addresses = .otherNetwork
      scenario.daemon = .corrected
    }
    let run = RenumberingSimulation.run(
      scenario, seed: 1, tellsStory: false, results: KnownResults())
    withKnownIssue("a missing route to the dead node holds back the repair of the others") {
      #expect(run.failures == [])
    }
  }
}
