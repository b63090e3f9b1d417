import TestSupport
import Testing

/// Failures that the node that acts does not see when it plans: they come later, or are elsewhere.
@Suite(.slowInDebugBuild) struct OutdatedPictureTests {
  private static let lateAnswer = FailureScenario.Moment.duringQuestion(beforeAnswer: .seconds(10))

  /// Returns the course of a run that has violated no condition.
  private func run(_ scenario: FailureScenario) -> FailureSimulation.Course {
    let (result, course) = FailureSimulation.run(
      scenario, seed: 1, tellsStory: SimulatedRuns.chosen != nil)
    for line in result.story { print(line) }
    #expect(result.failures == [])
    #expect(result.excuses.isSubset(of: [.failedMachine, .noLink]))
    return course
  }

  @Test(arguments: [
    FailureScenario(
      work: .removeLink, machines: 3, failure: .nic(network: 0), victim: 2, moment: lateAnswer,
      hasSecondLink: true),
    FailureScenario(
      work: .removeLink, machines: 3, failure: .path(network: 0, peer: 1), victim: 2,
      moment: lateAnswer, hasSecondLink: true),
    FailureScenario(
      work: .moveLink, machines: 3, failure: .network(1), moment: lateAnswer, hasSecondLink: true),
    FailureScenario(
      work: .leaveNode, machines: 3, failure: .split(keepsSSH: true), moment: lateAnswer),
    FailureScenario(
      work: .restart, machines: 3, failure: .split(keepsSSH: true), moment: lateAnswer),
  ])
  func aPlanThatAFailureHasMadeHarmfulIsRefusedAfterTheAnswer(_ scenario: FailureScenario) throws {
    let course = run(scenario)
    #expect(course.told == .notWritten)
    let state = try #require(course.duringFailure)
    #expect(state.hasQuorum(0))
    #expect(state.nodes.allSatisfy { $0.contentsRun.count == 1 })
  }

  /// The first node reaches both others over the old link, which no longer connects these two.
  @Test(arguments: [FailureScenario.Work.addLink, .moveLink])
  func noGuardRollsBackOverADeadPathBetweenOtherNodes(_ work: FailureScenario.Work) throws {
    let scenario = FailureScenario(work: work, machines: 3, failure: .path(network: 0, peer: 2))
    let state = try #require(run(scenario).duringFailure)
    #expect(state.nodes.allSatisfy { $0.corosync.members == [0, 1, 2] })
    #expect(state.losses.writes.count(where: \.isRollback) == 0)
  }

  /// The second node stays connected to the third, as a node does that stalls the members with its
  /// rollback file.
  @Test func aDeadPathDoesNotRemoveAnAddedMember() throws {
    let scenario = FailureScenario(
      work: .addNode, machines: 4, failure: .path(network: 0, peer: 0), duration: 100)
    let state = try #require(run(scenario).duringFailure)
    #expect(state.nodes[0].corosync.members == [0, 2, 3])
    #expect(state.losses.writes.count(where: \.isRollback) == 0)
  }
}
