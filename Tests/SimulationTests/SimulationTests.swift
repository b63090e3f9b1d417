import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Changes of all nodes in simulated clusters; `README.md` says how it works.
@Suite(.slowInDebugBuild) struct SimulationTests {
  /// The number of failed runs after which the others are not made.
  private static let failureLimit = 20

  /// The known results must not change a run either.
  @Test func aSeedAlwaysGivesTheSameRun() {
    let results = KnownResults()
    for seed in SimulatedRuns.starts.flatMap({ $0..<($0 + UInt64(TestRun.rounds(10))) }) {
      let mark = Simulation.run(seed: seed, results: .none).mark
      #expect(Simulation.run(seed: seed, results: results).mark == mark, "seed \(seed)")
    }
  }

  @Test(arguments: SimulatedRuns.starts)
  func allNodesEndWithOneFileWhateverFails(from start: UInt64) throws {
    try simulate("changes", from: start, count: SimulatedRuns.runs(600)) {
      Simulation.run(seed: $0, tellsStory: SimulatedRuns.chosen != nil, results: $1)
    }
  }

  @Test(arguments: SimulatedRuns.starts)
  func proxmoxEndsWithOneFileBeforeItsWatchdog(from start: UInt64) throws {
    try simulate("pmxcfs", from: start, count: SimulatedRuns.runs(300)) {
      Simulation.run(seed: $0, onPmxcfs: true, tellsStory: SimulatedRuns.chosen != nil, results: $1)
    }
  }

  @Test(arguments: SimulatedSeries.Kind.allCases, SimulatedRuns.starts)
  func stepsEndCompleteOrUndoneWhateverFails(_ kind: SimulatedSeries.Kind, from start: UInt64)
    throws
  {
    try simulate(kind.rawValue, from: start, count: SimulatedRuns.runs(40)) {
      SeriesSimulation.run(
        kind, seed: $0, onPmxcfs: false, tellsStory: SimulatedRuns.chosen != nil, results: $1)
    }
  }

  @Test(arguments: SimulatedSeries.Kind.allCases, SimulatedRuns.starts)
  func stepsOnProxmoxEndCompleteOrUndone(_ kind: SimulatedSeries.Kind, from start: UInt64) throws {
    try simulate("\(kind.rawValue) on pmxcfs", from: start, count: SimulatedRuns.runs(40)) {
      SeriesSimulation.run(
        kind, seed: $0, onPmxcfs: true, tellsStory: SimulatedRuns.chosen != nil, results: $1)
    }
  }

  @Test(arguments: FailureScenario.Kind.allCases, SimulatedRuns.starts)
  func noRollbackMakesAFailureWorse(_ kind: FailureScenario.Kind, from start: UInt64) throws {
    try simulate(kind.rawValue, from: start, count: SimulatedRuns.runs(200, few: 2)) {
      FailureSimulation.run(
        FailureScenario(kind, seed: $0), seed: $0, tellsStory: SimulatedRuns.chosen != nil,
        results: $1
      ).result
    }
  }

  /// The seed picks the scenario, so that consecutive seeds play each one once.
  @Test(arguments: SimulatedRuns.starts.indices)
  func everyCommandReachesTheWantedFileAfterAnyHandEdit(part: Int) throws {
    let all = EditScenario.all
    let count = SimulatedRuns.wanted ?? UInt64(TestRun.rounds(all.count + 1, few: 8))
    let start = SimulatedRuns.starts[0] + UInt64(part) * (count / 2)
    try simulate("hand edits", from: start, count: count) { seed, results in
      EditSimulation.run(
        all[Int(seed % UInt64(all.count))], seed: seed, hasFaults: false,
        tellsStory: SimulatedRuns.chosen != nil, results: results)
    }
  }

  /// This node's file and daemon may already have the link, so only the others show what is missing.
  @Test func aLinkIsAddedAfterItWasAddedByHandAndReloaded() {
    let results = KnownResults()
    for scenario in EditScenario.all where scenario.change == .link {
      guard scenario.command == .operation, let edit = scenario.handEdit, edit.content == .wanted,
        edit.isReloaded, !edit.raisesVersion
      else { continue }
      let run = EditSimulation.run(
        scenario, seed: 1, hasFaults: false, tellsStory: false, results: results)
      #expect(run.failures == [])
    }
  }

  @Test(arguments: SimulatedRuns.starts)
  func aChangeAfterAHandEditEndsAtWhatRanWhateverFails(from start: UInt64) throws {
    let accepted = EditScenario.all.filter { $0.handEdit != nil && $0.isAcceptedAtOnce == true }
    try simulate("hand edits with faults", from: start, count: SimulatedRuns.runs(600, few: 6)) {
      EditSimulation.run(
        accepted[Int($0 % UInt64(accepted.count))], seed: $0, hasFaults: true,
        tellsStory: SimulatedRuns.chosen != nil, results: $1)
    }
  }

  @Test(arguments: SimulatedRuns.starts)
  func theAdviceFinishesAnyRenumbering(from start: UInt64) throws {
    try simulate("renumbering", from: start, count: SimulatedRuns.runs(600, few: 4)) {
      RenumberingSimulation.run(
        RenumberingScenario(seed: $0), seed: $0, tellsStory: SimulatedRuns.chosen != nil,
        results: $1)
    }
  }

  /// Scenarios that are too rare for the generated runs.
  @Test(
    .verySlow,
    arguments: [
      // A node's file was corrected by hand on two links, and the move of one is interrupted.
      1_000_000_193,
      // A majority was corrected by hand, so only the other nodes' files have the old addresses.
      1_500_000_279,
      // The move of the first of two links is interrupted, and `doctor` has to name both.
      1_500_000_216,
      // All nodes on pmxcfs close the record of the steps at the same time.
      1_500_000_104,
      // A killed `edit` is repeated: while its step is still open, and when its file is complete.
      1_500_000_071, 1_500_000_094,
      // pmxcfs has put the old addresses back into the corrected local copies, without a reload.
      4_486_158_266,
    ])
  func theAdviceFinishesARareRenumbering(seed: UInt64) throws {
    try simulate("renumbering", from: seed, count: 1) {
      RenumberingSimulation.run(
        RenumberingScenario(withAddressesFrom: $0), seed: $0,
        tellsStory: SimulatedRuns.chosen != nil, results: $1)
    }
  }

  @Test(
    .verySlow,
    arguments: [
      // All nodes are members, and the user's node was restarted since a host name has moved.
      8149,
      // The move is killed before it is on record on the user's node.
      1_500_000_028,
      // The move is repeated while another member still makes a step for the killed one.
      1_000_000_095,
      // The advised repair is killed when only its record is left.
      1_500_000_205,
      // Nobody has quorum, and only the moved node's daemon and machine know its new address.
      8_989_260_874,
      // The move is killed before it has stopped the moved node, whose links are down for that.
      1_500_000_133,
    ])
  func theAdviceFinishesARareMoveOfHostNames(seed: UInt64) throws {
    try simulate("renumbering", from: seed, count: 1) {
      RenumberingSimulation.run(
        RenumberingScenario(seed: $0), seed: $0, tellsStory: false, results: $1)
    }
  }

  /// Nothing tells such a cluster from one that was stopped on purpose.
  @Test func anUnchangedFileStartsNoDaemonAfterHostNamesHaveMoved() {
    let scenario = RenumberingScenario {
      $0.hosts = .corrected
      $0.moved = [0, 1, 2]
      $0.daemon = .stopped
    }
    let run = RenumberingSimulation.run(scenario, seed: 1, tellsStory: false, results: .none) {
      cluster in
      let before = cluster.contents() + cluster.faults()
      let words = ["apply", cluster.offer(cluster.formerFile), "--in-steps"]
      let reply = cluster.run(TypedCommand(arguments: words, on: "node1"), killedInStep: nil)
      let isUntouched = cluster.contents() + cluster.faults() == before
      return isUntouched && reply.output.hasPrefix("nothing to do") ? [] : ["\(reply)"]
    }
    #expect(run.failures == [])
  }

  @Test func aSeedAlwaysGivesTheSameSteps() {
    for seed in 1...UInt64(TestRun.rounds(10)) {
      let mark = SeriesSimulation.run(.moveLink, seed: seed, onPmxcfs: false).mark
      #expect(SeriesSimulation.run(.moveLink, seed: seed, onPmxcfs: false).mark == mark)
    }
  }

  @Test(arguments: SimulatedJob.Kind.allCases, SimulatedRuns.starts)
  func aJobEndsDoneOrUndoneWhateverFails(_ job: SimulatedJob.Kind, from start: UInt64) throws {
    try simulate(job.rawValue, from: start, count: SimulatedRuns.runs(200, few: 2)) {
      JobSimulation.run(job, seed: $0, tellsStory: SimulatedRuns.chosen != nil, results: $1)
    }
  }

  @Test(arguments: [false, true], SimulatedRuns.starts)
  func survivorsOfAChangeCanBeChangedAgain(onPmxcfs: Bool, from start: UInt64) throws {
    try simulate(
      "lost in \(onPmxcfs ? "pmxcfs" : "changes")", from: start, count: SimulatedRuns.runs(160)
    ) {
      Simulation.run(
        seed: $0, onPmxcfs: onPmxcfs, losesMachine: true, tellsStory: SimulatedRuns.chosen != nil,
        results: $1)
    }
  }

  @Test(arguments: SimulatedJob.Kind.allCases, SimulatedRuns.starts)
  func survivorsOfAJobCanBeChangedAgain(_ job: SimulatedJob.Kind, from start: UInt64) throws {
    try simulate("lost in \(job.rawValue)", from: start, count: SimulatedRuns.runs(40)) {
      JobSimulation.run(
        job, seed: $0, losesMachine: true, tellsStory: SimulatedRuns.chosen != nil, results: $1)
    }
  }

  /// Another member is lost, so that quorum depends on the new machine or on the device.
  @Test(arguments: [SimulatedJob.Kind.replaceNode, .setUpDevice])
  func aJobStopsNoVoterThatTheSurvivorsNeedUnannounced(_ job: SimulatedJob.Kind) {
    #expect(
      JobSimulation.run(job, seed: 1, losesMachine: true, tellsStory: false, results: .none)
        .failures == [])
  }

  /// The undo is killed while it writes the former file, and `recover` finishes the job.
  @Test(arguments: [7_228_720_870, 7_228_723_801] as [UInt64])
  func aKilledUndoLeavesNoTemporaryFile(seed: UInt64) {
    let run = JobSimulation.run(.replaceNode, seed: seed, tellsStory: false, results: .none)
    #expect(run.failures == [])
  }

  /// The lost machine takes the quorum with it, and `recover` can't lock the shared file: between
  /// two steps of a change of votes, and during a change without ssh.
  @Test(arguments: [7_135_271_138, 7_135_272_528] as [UInt64])
  func survivorsAreToldHowToRegainQuorum(seed: UInt64) {
    #expect(Simulation.run(seed: seed, onPmxcfs: true, losesMachine: true).failures == [])
  }

  /// The other node of a pair dies just after the order, so that a question to it would take long.
  @Test func anOrderedRollbackWaitsForNoDeadNode() {
    #expect(Simulation.run(seed: 731_196, losesMachine: true).failures == [])
  }

  /// A change without ssh is stuck on another node than the one where the operator works.
  @Test func survivorsAreToldWhereToRecover() {
    #expect(Simulation.run(seed: 7_135_272_969, onPmxcfs: true, losesMachine: true).failures == [])
  }

  /// A link is down at the first check of the cluster, and up at the second.
  @Test func encryptionGetsShortTimersAfterALinkWasDown() {
    #expect(SeriesSimulation.run(.encryption, seed: 1_000_000_270, onPmxcfs: false).failures == [])
  }

  /// A node is cut off just before the change is final on it, and goes back to the old encryption.
  @Test func membersFollowARollbackThatTheyCannotHear() {
    #expect(SeriesSimulation.run(.encryption, seed: 1_000_000_234, onPmxcfs: true).failures == [])
  }

  /// corosync dies or is cut off on the node that runs the job, while the others have quorum.
  @Test(arguments: [
    (SimulatedJob.Kind.addNode, 5_273_190_581 as UInt64), (.replaceNode, 5_273_190_442),
    (.replaceNode, 5_273_190_492), (.removeNode, 5_273_190_623),
  ])
  func aJobOnAFailedNodeTakesNoQuorumFromTheOthers(job: SimulatedJob.Kind, seed: UInt64) {
    #expect(JobSimulation.run(job, seed: seed, tellsStory: false, results: .init()).failures == [])
  }

  @Test(arguments: [
    // A node's only link fails just as another one is added, which then brings the node back.
    (FailureScenario.Kind.series, 4_486_158_371 as UInt64),
    // The cut-off nodes would have quorum only with a file that they can't get to.
    (.series, 8_408_863_166),
    // The user types Ctrl-C before corosync has noticed that a node has lost its power.
    (.change, 8_408_863_178), (.job, 8_408_863_372),
    // The request to stop a new node arrives only when a split has ended.
    (.job, 3_161_731_402),
  ])
  func noRollbackMakesARareFailureWorse(_ kind: FailureScenario.Kind, seed: UInt64) {
    let run = FailureSimulation.run(
      FailureScenario(kind, seed: seed), seed: seed, tellsStory: false, results: .init())
    #expect(run.result.failures == [])
  }

  /// A node reboots and rolls back alone, but joins before its corosync has sent that reload.
  @Test func aNodeThatJoinsDuringItsReloadSplitsNoOthers() {
    let run = SeriesSimulation.run(.encryption, seed: 8_350_252_840, onPmxcfs: true)
    #expect(run.failures == [])
    #expect(run.excuses.isSubset(of: [.failedMachine]))
  }

  /// The node on which the change is repeated has got the short timers with `sync`.
  @Test func aRepeatedChangeRemovesFetchedShortTimers() {
    #expect(SeriesSimulation.run(.encryption, seed: 1_000_001_028, onPmxcfs: true).failures == [])
  }

  /// Two runs of `confirm` disturb each other, and leave the last step to the guards.
  @Test func stepsWaitForGuardsThatKeepTheLastOne() {
    #expect(SeriesSimulation.run(.moveLink, seed: 1_000_001_160, onPmxcfs: false).failures == [])
  }

  /// A node is cut off when the time to confirm ends, and would be left without a common link.
  @Test func theUndoOfUnconfirmedStepsWaitsForANodeThatCouldNotRejoin() {
    #expect(SeriesSimulation.run(.moveLink, seed: 1_000_001_220, onPmxcfs: true).failures == [])
  }

  /// The node that undoes the first step loses its power, and the other one rolls that undo back.
  @Test func aGuardStaysUntilTheLastUndoIsFinal() {
    #expect(SeriesSimulation.run(.apply, seed: 1_000_001_108, onPmxcfs: false).failures == [])
  }

  /// Makes the share of `count` runs that begins at `start`, and records the failed ones.
  private func simulate(
    _ name: String, from start: UInt64, count: UInt64,
    _ run: (_ seed: UInt64, KnownResults) -> Simulation.Result
  ) throws {
    try SimulatedRuns.skipUnlessWanted(name)
    var runs = 0
    var failed = 0
    var timeWithoutQuorum = 0
    var faults: [Fault: Int] = [:]
    var excuses: [Excuse: Int] = [:]
    let results = KnownResults()
    for seed in SimulatedRuns.seeds(from: start, of: count) where failed < Self.failureLimit {
      let result = run(seed, results)
      runs += 1
      timeWithoutQuorum = max(timeWithoutQuorum, result.timeWithoutQuorum / .seconds(1))
      for fault in result.faults { faults[fault, default: 0] += 1 }
      for excuse in result.excuses { excuses[excuse, default: 0] += 1 }
      for line in result.story { print(line) }
      if SimulatedRuns.chosen != nil { print("\(result.steps) calls") }
      if result.failures.isEmpty { continue }
      failed += 1
      Issue.record(
        """
        \(result.failures.joined(separator: "; "))
          faults: \(result.faults.map(\.rawValue).joined(separator: ", "))
          to run it again: COROSYNC_EDIT_SEED=\(seed) COROSYNC_EDIT_JOB='\(name)' make simulate
        """)
    }
    guard SimulatedRuns.wanted != nil, SimulatedRuns.chosen == nil else { return }
    var rows =
      faults.isEmpty ? [] : Fault.allCases.map { "  \(faults[$0] ?? 0) times: \($0.rawValue)" }
    rows += Excuse.allCases.map { "  \(excuses[$0] ?? 0) excused: \($0.rawValue)" }
    let heading =
      "\(name): \(runs) runs from seed \(start), \(failed) failed"
      + (timeWithoutQuorum > 0 ? ", at most \(timeWithoutQuorum) s without quorum" : "")
    print(([heading] + rows).joined(separator: "\n"))
  }

  /// `MidChangeFaultTests` expects the same ends of a real cluster.
  @Test(arguments: FaultSchedule.all)
  func aScheduleEndsAsInARealCluster(_ schedule: FaultSchedule) {
    let results = KnownResults()
    let runs = (1...UInt64(TestRun.rounds(10))).map {
      Simulation.run(schedule, seed: $0, results: results)
    }
    #expect(Set(runs.map(\.end)) == [schedule.end])
    #expect(runs.flatMap(\.failures) == [])
  }
}
