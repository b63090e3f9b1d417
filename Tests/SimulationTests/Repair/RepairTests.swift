import TestSupport
import Testing

/// `doctor --fix` on generated broken clusters; ``RepairSimulation`` says what must hold.
@Suite(.slowInDebugBuild) struct RepairTests {
  private static let name = "repair"

  @Test(arguments: SimulatedRuns.starts)
  func aBrokenClusterIsRepairedWithoutHarm(from start: UInt64) throws {
    try SimulatedRuns.skipUnlessWanted(Self.name, isSearch: true)
    let results = KnownResults()
    var tally = RepairTally()
    for seed in SimulatedRuns.seeds(from: start, of: SimulatedRuns.runs(400)) {
      tally.add(
        RepairSimulation.run(BrokenCluster(seed: seed, .unfriendly), results: results), of: seed)
    }
    if let seed = SimulatedRuns.chosen {
      print(Self.story(of: seed))
    } else if SimulatedRuns.wanted != nil {
      print("\(Self.name) from seed \(start): \(tally)")
    }
    for (kind, seeds) in tally.failures.sorted(by: { $0.key < $1.key }) {
      if SimulatedRuns.isSearching, !RepairTally.isHarm(kind) { continue }
      guard let seed = seeds.first else { continue }
      let story = SimulatedRuns.wanted == nil ? Self.story(of: seed) : ""
      Issue.record(
        """
        \(kind)
          to run it again: COROSYNC_EDIT_SEED=\(seed) COROSYNC_EDIT_JOB=\(Self.name) make simulate
        \(story)
        """)
    }
  }

  private static let formerFailures: [UInt64] = [
    27,  // Pacemaker on a reinstalled node
    49,  // a renumbered node without a key
    418,  // Pacemaker held back by an interrupted repair
    485,  // the last key on a node without a file
    3037,  // a key handed out without the reload
    2970,  // a member without ssh that runs a higher version
    4_000_000_469,  // a key file that only a member without ssh could confirm
    4_000_000_468,  // unreachable nodes that keep a file from being replaced
    5_000_000_083,  // Pacemaker held back on some members
    1_000_002_127,  // Pacemaker held back for a node that returns by itself
    1_000_001_750,  // a node whose links reach only one of two members
    1_000_000_593,  // --from names a node whose file has dead addresses
    1_000_003_971,  // a tie between a quorate node without its address and an edit
    1_000_004_501,  // Pacemaker on nodes that all run the example
    1_000_008_128,  // a node that shares addresses only with the edited file of another
    1_000_009_881,  // an unreachable node that has quorum with an older version
    1_500_002_030,  // links that don't connect all nodes, without quorum
    1_500_005_667,  // an outdated shared file, and quorum only with unreachable nodes
    1_500_003_651,  // a node that drops out of the plan after the question
  ]

  @Test(arguments: TestRun.inputs(formerFailures, every: 3))
  func repairsThatOnceEndedBadly(seed: UInt64) {
    #expect(
      RepairSimulation.run(BrokenCluster(seed: seed, .basic), results: KnownResults()).failures.map(
        \.kind) == [])
  }

  private static let formerFailuresOfFullVariety: [UInt64] = [
    407,  // a quorate node without its address, which can't join after a restart
    648,  // a member without ssh, whose key looks like a firewall
    741,  // a broken file, while only a member without ssh has the right one
    1564,  // a restart beside a quorate node that has lost its address
    3236,  // a raised version that no daemon can load yet
    5391,  // a clone of a node that has lost its addresses
    5807,  // a raised version that the next repair takes for an edit
    7_700_001_095,  // another key on a node without ssh, which looks like a cut cable
    7_700_005_421,  // touched key files, a member without ssh, and a node with another key
    7_700_006_316,  // a clone as the source of the key
    7_700_008_673,  // a quorate node on old addresses, whose cable is out
    7_700_010_040,  // a node without ssh that is just joining when the repair ends
    7_700_010_572,  // a stopped clone of a stopped node that has lost its addresses
    7_700_010_686,  // an unloaded edit that remains on a node that can't be repaired
    7_700_013_137,  // a member without ssh that has dropped a link, which looks like a firewall
    7_700_014_868,  // a repaired file that a cut-off daemon can't load, which looks like an edit
    7_700_019_064,  // a one-way loss that shows only after the members have reloaded their key
  ]

  @Test(arguments: TestRun.inputs(formerFailuresOfFullVariety, every: 3))
  func furtherRepairsThatOnceEndedBadly(seed: UInt64) {
    #expect(
      RepairSimulation.run(BrokenCluster(seed: seed), results: KnownResults()).failures.map(\.kind)
        == [])
  }

  @Test func oneNodesEditOfItsVotesNeedsNoChoice() {
    let result = RepairSimulation.run(BrokenCluster(seed: 3800), results: KnownResults())
    #expect(result.isWhole && result.questions.isEmpty)
  }

  @Test func aRestoredBackupDoesNotBringARemovedNodeBack() {
    #expect(
      RepairSimulation.run(BrokenCluster(seed: 7_700_001_021), results: KnownResults()).isWhole)
  }

  @Test func aNewKeyIsLoadedAlthoughThePeerCannotBeAsked() {
    let cluster = BrokenCluster(seed: 7_700_003_929)
    #expect(RepairSimulation.run(cluster, allowsFaults: false, results: KnownResults()).isWhole)
  }

  @Test func aRunningFileWithoutAVersionBeatsAnUnloadedEdit() {
    #expect(
      RepairSimulation.run(
        BrokenCluster(seed: 7_700_017_610), allowsFaults: false, results: KnownResults()
      ).isWhole)
  }

  @Test func aMissedReloadNeedsNoChoice() throws {
    let cluster = try BrokenCluster.first(after: "reloadMissed 1")
    let result = RepairSimulation.run(cluster, results: KnownResults())
    #expect(result.failures.isEmpty && result.questions.isEmpty)
  }

  @Test func aQuoratePacemakerOnDeadAddressesIsStoppedOnlyWithForce() throws {
    let cluster = try BrokenCluster.first(after: "renumbered") { cluster in
      cluster.hasTwoNode && cluster.hasPacemaker
        && cluster.machines.allSatisfy { $0.keepsRunning && $0.file == .renumbered }
    }
    let result = RepairSimulation.run(cluster, results: KnownResults())
    #expect(result.failures.isEmpty && result.questions == [.risk])
  }

  @Test func membersWithoutAnyKeyFileAreNotHealthy() throws {
    let cluster = try BrokenCluster.first(after: "keyDeleted 1", "keyDeleted 2") {
      $0.machines.count == 2 && $0.machines.allSatisfy(\.keepsRunning)
    }
    #expect(RepairSimulation.run(cluster, results: KnownResults()).failures.isEmpty)
  }

  @Test func aSeedAlwaysGivesTheSameRepair() {
    for seed in 1...UInt64(TestRun.rounds(20)) {
      let mark = RepairSimulation.run(BrokenCluster(seed: seed), results: .none).mark
      #expect(
        RepairSimulation.run(BrokenCluster(seed: seed), results: KnownResults()).mark == mark,
        "\(seed)")
    }
  }

  /// The state of a run, and what happened in it, without the starts and ends of agents.
  private static func story(of seed: UInt64) -> String {
    let events = RepairSimulation.run(
      BrokenCluster(seed: seed, .unfriendly), tellsStory: true, results: KnownResults()
    ).story
      .filter { !$0.contains(" agent ") || $0.contains(" is ") }
    return (["\(BrokenCluster(seed: seed, .unfriendly))"] + events).joined(separator: "\n")
  }
}
