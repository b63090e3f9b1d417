import TestSupport
import Testing

/// Rollbacks that would take a member or quorum from a cluster that has survived a failure.
@Suite(.slowInDebugBuild) struct HeldRollbackTests {
  /// Returns the course of a run that has violated no condition, and needed only these excuses.
  private func run(
    _ scenario: FailureScenario, seed: UInt64 = 1, excusing excuses: Set<Excuse> = [],
    sourceLocation: SourceLocation = #_sourceLocation
  ) -> FailureSimulation.Course {
    let (result, course) = FailureSimulation.run(
      scenario, seed: seed, tellsStory: SimulatedRuns.chosen != nil)
    for line in result.story { print(line) }
    #expect(result.failures == [], sourceLocation: sourceLocation)
    #expect(result.excuses.subtracting(excuses) == [], sourceLocation: sourceLocation)
    return course
  }

  /// True if the first node is quorate, and runs the whole change.
  private func keeps(_ scenario: FailureScenario, in state: World.State?) -> Bool {
    guard let state, let file = state.nodes[0].corosync.loaded else { return false }
    return state.hasQuorum(0) && scenario.isMade(in: file)
  }

  // MARK: The old link fails

  @Test func aLinkStaysIfTheOldOneFailsDuringItsVerification() {
    let scenario = FailureScenario(
      work: .addLink, machines: 3, failure: .network(0), moment: .afterLoad(count: 1, delay: 0),
      isOnPmxcfs: true)
    // If the new link takes longer to connect than the token, the change fails. It is held if that
    // link has connected by then; otherwise no node knows of a network that works.
    let courses = (1...4).map { run(scenario, seed: $0, excusing: [.noLink]) }
    for told in [Simulation.Answer.Kind.verified, .waiting] {
      let alike = courses.filter { $0.told == told }
      #expect(!alike.isEmpty && alike.allSatisfy { keeps(scenario, in: $0.duringFailure) })
    }
  }

  @Test(arguments: [FailureScenario.Reaction.nothing, .rollsBack])
  func theLastWorkingLinkStaysUntilTheOldOneIsBack(reaction: FailureScenario.Reaction) {
    let scenario = FailureScenario(
      work: .addLink, machines: 2, failure: .network(0), reaction: reaction)
    let course = run(scenario)
    #expect(course.rollbackStatus != 0)
    #expect(keeps(scenario, in: course.duringFailure))
    #expect(!keeps(scenario, in: course.afterRepair))
  }

  @Test(arguments: [false, true])
  func noStepOfAMoveIsUndoneWhileOneWouldCutOffAMember(hasSecondLink: Bool) {
    let scenario = FailureScenario(
      work: .moveLink, machines: 3, failure: hasSecondLink ? .nic(network: 1) : .network(0),
      hasSecondLink: hasSecondLink)
    #expect(keeps(scenario, in: run(scenario).duringFailure))
  }

  // MARK: A node fails

  @Test(arguments: [FailureScenario.Work.addDevice, .addVote])
  func aLostMemberDoesNotEndTheQuorumOfProxmox(work: FailureScenario.Work) {
    let scenario = FailureScenario(work: work, machines: 2, failure: .power, isOnPmxcfs: true)
    #expect(keeps(scenario, in: run(scenario, excusing: [.failedMachine]).duringFailure))
  }

  @Test func theSurvivorOfTwoNodesKeepsItsQuorumAndCanConfirm() {
    var scenario = FailureScenario(work: .setTwoNode, machines: 2, failure: .power)
    #expect(keeps(scenario, in: run(scenario, excusing: [.failedMachine]).duringFailure))

    scenario.reaction = .forcesConfirmation
    let course = run(scenario, excusing: [.failedMachine, .announced])
    #expect(course.confirmStatus == 0)
  }

  @Test func aJobThatCannotUndoItsFileLeavesTheDeviceRunning() {
    let scenario = FailureScenario(
      work: .setUpDevice, machines: 2, failure: .power,
      moment: .afterLoad(count: 1, delay: .milliseconds(700)), hasTwoNode: true)
    // With slow answers, the node fails before the job has started the device.
    let courses = (1...8).map { run(scenario, seed: $0, excusing: [.failedMachine]) }
    #expect(courses.contains { $0.told != .verified && $0.duringFailure?.hasQuorum(0) == true })
  }

  // MARK: A second event follows

  @Test func aFencedNodeGetsNoQuorumFromTwoNode() {
    let scenario = FailureScenario(
      work: .addNode, machines: 3, failure: .split(keepsSSH: false), hasTwoNode: true,
      secondEvent: .fencing)
    let course = run(scenario, excusing: [.noLink, .failedMachine])
    #expect(course.duringFailure?.quoratePartitions == [[0, 2]])
    #expect(course.afterRepair?.quoratePartitions == [[0, 1, 2]])
  }

  @Test func aHoldOutlastsTheRebootOfItsNode() {
    let scenario = FailureScenario(
      work: .addLink, machines: 3, failure: .nic(network: 0), victim: 2, isOnPmxcfs: true,
      secondEvent: .reboot(node: 2))
    let course = run(scenario, excusing: [.failedMachine])
    #expect(course.duringFailure?.quoratePartitions == [[0, 1, 2]])
  }

  @Test func aHoldOutlastsAShortLossOfTheOnlyNetwork() {
    let scenario = FailureScenario(
      work: .addLink, machines: 3, failure: .network(0), isOnPmxcfs: true,
      secondEvent: .outage(network: Networks.new))
    #expect(run(scenario, excusing: [.noLink]).duringFailure?.quoratePartitions == [[0, 1, 2]])
  }

  @Test func aHoldOutlastsARestartOfTheDeviceHost() {
    let scenario = FailureScenario(
      work: .addDevice, machines: 2, failure: .power, isOnPmxcfs: true,
      secondEvent: .restartOfDeviceHost)
    #expect(keeps(scenario, in: run(scenario, excusing: [.failedMachine]).duringFailure))
  }

  /// The peer may have quorum by now, which `wait_for_all` would have made this node wait for.
  @Test func aNodeThatBootsAloneLoadsNoTwoNode() {
    let scenario = FailureScenario(
      work: .addNode, machines: 3, failure: .split(keepsSSH: false),
      moment: .afterLoad(count: 1, delay: 0), hasTwoNode: true, secondEvent: .reboot(node: 1),
      secondDelay: 0)
    let (_, course) = FailureSimulation.run(scenario, seed: 1)
    #expect(course.hadSecondEvent)
    #expect(course.duringFailure?.hasQuorum(1) == false)
  }

  // MARK: The rollback goes on

  @Test(arguments: [false, true])
  func aMoveIsRolledBackIfOnlyItsNewNetworkFails(isOnPmxcfs: Bool) {
    let scenario = FailureScenario(
      work: .moveLink, machines: 3, failure: .network(Networks.new), isOnPmxcfs: isOnPmxcfs)
    #expect(run(scenario, excusing: [.noLink]).duringFailure?.quoratePartitions == [[0, 1, 2]])
  }

  @Test func theRollbackOfARemovedDeviceStartsItAgain() {
    // The unused network fails, so nothing happens to the cluster.
    let scenario = FailureScenario(
      work: .removeDevice, machines: 2, failure: .network(Networks.new))
    let devices = run(scenario).duringFailure?.nodes.map(\.device.isRunning)
    #expect(devices == [true, true])
  }

  @Test func aFailureOfTheNewLinkHoldsNothing() {
    let scenario = FailureScenario(work: .addLink, machines: 3, failure: .network(Networks.new))
    #expect(!keeps(scenario, in: run(scenario).duringFailure))
  }
}
