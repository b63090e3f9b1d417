import TestSupport
import Testing

/// The flaws that new seeds keep finding, in the product or in a judge; a test fails when its flaw
/// is gone.
@Suite(.slowInDebugBuild, .verySlow) struct KnownFlawTests {
  @Test(
    arguments: [
      (7_700_000_719, "a missing key is named first, because no filter is measured without ssh"),
      (7_700_004_788, "a filter is blamed, where a node without ssh has dropped a link"),
      (7_700_004_533, "the judge rejects a missing address as the first cause"),
      (7_700_001_267, "the repair asks for a choice where the judge sees no need"),
      (7_700_002_082, "Pacemaker stays stopped after a power failure, which the result reports"),
    ] as [(UInt64, Comment)])
  func `a repair passes the judge`(seed: UInt64, flaw: Comment) {
    let result = RepairSimulation.run(
      BrokenCluster(seed: seed, .unfriendly), results: KnownResults())
    let kinds = result.failures.map(\.kind)
    #expect(!kinds.contains(where: RepairTally.isHarm))
    withKnownIssue(flaw) { #expect(kinds == []) }
  }

  @Test(
    arguments: [
      (27_010_072, "no living machine has the cluster's file, so no advice can arrive"),
      (27_010_126, "a machine without a file advises a repair before any node was asked"),
    ] as [(UInt64, Comment)])
  func `the operator arrives`(seed: UInt64, flaw: Comment) throws {
    try withKnownIssue(flaw) {
      try AdviceTests.trouble(seed, .wide).followAdvice()
    } matching: { issue in
      (issue.error as? AdviceFollower.Failure)?.flaw.isHarm == false
    }
  }

  @Test(
    arguments: [
      (8_688_388_896, false, "the judge has no excuse for a daemon that dies between two loads"),
      (8_688_388_881, true, "the judge does not see a daemon that was busy between its looks"),
    ] as [(UInt64, Bool, Comment)])
  func `a change of the encryption passes the judge`(seed: UInt64, onPmxcfs: Bool, flaw: Comment) {
    let failures = SeriesSimulation.run(.encryption, seed: seed, onPmxcfs: onPmxcfs).failures
    withKnownIssue(flaw) { #expect(failures == []) }
  }

  @Test func `a repeated removal loses only its own node`() throws {
    try expectLoss(
      in: AdviceTests.trouble(AdviceTests.seedOfRepeatedRemoval, .wide),
      "the judge wants a warning about the node that the user removes")
  }

  @Test func `a cable may fail while the reload is on its way`() throws {
    try expectLoss(
      in: CommandInOutage(seed: 4_486_158_343),
      "no member learns that the cut-off node has loaded the file, so the rollback is not held")
  }

  private func expectLoss(in trouble: any Trouble, _ flaw: Comment) throws {
    try withKnownIssue(flaw) {
      try trouble.followAdvice()
    } matching: { issue in
      (issue.error as? AdviceFollower.Failure)?.flaw == .unannouncedLoss
    }
  }

  @Test func `a renumbering beside a dead node is finished`() {
    let seed: UInt64 = 8_688_388_911
    let run = RenumberingSimulation.run(
      RenumberingScenario(seed: seed), seed: seed, tellsStory: false, results: KnownResults())
    withKnownIssue("a missing route to the dead node holds back the repair of the others") {
      #expect(run.failures == [])
    }
  }
}
