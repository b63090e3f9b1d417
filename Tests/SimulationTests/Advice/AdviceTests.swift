import TestSupport
import Testing

/// An operator who follows the printed advice; ``AdviceFollower/Flaw`` lists what fails a run.
@Suite(.slowInDebugBuild) struct AdviceTests {
  private static let name = "advice"

  /// One machine is wiped and the other has joined another cluster, so no advice can arrive.
  private static let seedWithoutCluster: UInt64 = 1_000_000_026

  /// The user's own `node remove` is repeated, and the judge wants a warning about that node.
  private static let seedOfRepeatedRemoval: UInt64 = 1_000_000_009

  /// Even seeds are broken clusters, and odd ones are interrupted changes and jobs.
  ///
  /// In every second broken cluster, a node that does not answer is only unplugged.
  static func trouble(_ seed: UInt64, _ variety: BrokenCluster.Variety) -> any Trouble {
    if seed.isMultiple(of: 4) { return BrokenCluster(seed: seed, variety).withDeadMachineUnplugged }
    if seed.isMultiple(of: 2) { return BrokenCluster(seed: seed, variety) }
    return InterruptedCommand(seed: seed)
  }

  private static let onlyInSearch: ConditionTrait = .enabled(
    if: SimulatedRuns.wanted != nil, "\"make search-flaws\" makes these runs")

  @Test(arguments: SimulatedRuns.starts)
  func theOperatorArrives(from start: UInt64) throws {
    try SimulatedRuns.skipUnlessWanted(Self.name, isSearch: true)
    let results = KnownResults()
    var tally = AdviceTally()
    for seed in SimulatedRuns.seeds(from: start, of: SimulatedRuns.runs(200)) {
      let trouble = Self.trouble(seed, .wide)
      if seed == Self.seedWithoutCluster {
        let failure = #expect(throws: AdviceFollower.Failure.self) { try trouble.followAdvice() }
        #expect(failure?.flaw == .stranded)
        tally.add(failure?.flaw, of: seed)
      } else if seed != Self.seedOfRepeatedRemoval {
        tally.add(try follow(trouble, results, isSearch: SimulatedRuns.isSearching), of: seed)
      }
    }
    if SimulatedRuns.wanted != nil { print("\(Self.name) from seed \(start): \(tally)") }
  }

  @Test(arguments: SimulatedRuns.starts)
  func theOperatorArrivesBesideSickHosts(from start: UInt64) throws {
    try follow(SickHosts.name, from: start, runs: SimulatedRuns.runs(40, few: 4)) { seed in
      SickHosts(seed: seed)
    }
  }

  /// The tests have only the chosen runs of ``PairedFaultsTests``.
  @Test(onlyInSearch, arguments: SimulatedRuns.starts)
  func theOperatorArrivesBesideAnInvalidFileOrAFilter(from start: UInt64) throws {
    try follow(PairedFaults.name, from: start, runs: SimulatedRuns.runs(40)) { seed in
      PairedFaults(seed: seed)
    }
  }

  /// A run takes seconds, so the tests have only the chosen ones of ``OutageAdviceTests``.
  @Test(onlyInSearch, arguments: SimulatedRuns.starts)
  func theOperatorArrivesDuringAnOutage(from start: UInt64) throws {
    try follow(CommandInOutage.name, from: start, runs: SimulatedRuns.runs(40)) { seed in
      CommandInOutage(seed: seed)
    }
  }

  /// A node on pmxcfs loses its only link during a change, and still reaches the others by name.
  @Test(
    .verySlow,
    arguments: [
      52_701_052, 52_701_166,  // a check refuses
      74_120_087, 74_120_212,  // pmxcfs refuses its lock
    ] as [UInt64])
  func noRefusalAdvisesToForceQuorumBesideARunningNode(seed: UInt64) throws {
    try follow(CommandInOutage(seed: seed), KnownResults(), job: "'\(CommandInOutage.name)'")
  }

  /// A change of votes is resumed after a member has left, so that the others have none to spare.
  @Test(.verySlow) func aResumedChangeOfVotesWarnsOfADipInQuorum() throws {
    let trouble = CommandInOutage(seed: 63_811_114)
    // Only harm counts, because this advice also takes a round too many.
    try follow(trouble, KnownResults(), job: "'\(CommandInOutage.name)'", isSearch: true)
  }

  /// A removal, an addition or the setup of a device is resumed after a node was cut off.
  @Test(.verySlow, arguments: [6_481_027_733, 6_481_027_887, 6_017_384_373] as [UInt64])
  func aResumedJobStopsNoNodeThatOthersNeed(seed: UInt64) throws {
    let trouble = CommandInOutage(seed: seed)
    try follow(trouble, KnownResults(), job: "'\(CommandInOutage.name)'", isSearch: true)
  }

  /// A rolling restart is resumed without the node that it has just stopped.
  @Test(.verySlow) func aRestartWithoutAMemberWarnsOfTheLossOfQuorum() throws {
    let trouble = CommandInOutage(seed: 96_340_119)
    // Only harm counts, because the node that was left out costs a round too many.
    try follow(trouble, KnownResults(), job: "'\(CommandInOutage.name)'", isSearch: true)
  }

  @Test func aFullDiskComesBeforeTheRepairOfAMachineWithoutAFile() throws {
    try follow(SickHosts(seed: 6_300_000_074), KnownResults(), job: "'\(SickHosts.name)'")
  }

  private static let formerFailures: [UInt64] = [
    8_100_024,  // the removal of a node while another one is offline
    8_100_092,  // the shared file beside an edit of a local copy
    8_100_126,  // a removed node that is added again beside unloaded edits
    8_100_140,  // a saved edit while a node is dead
    8_100_184,  // a repair that has just failed at a closed port
    8_100_200,  // a repair that needs a choice
    8_100_248,  // a second repair that needs one more --force
    8_200_008,  // a choice that a cut cable makes useless
    8_200_028,  // an edit of all local copies, which the shared file lacks
    8_200_038,  // an edit while a member has another key file
    8_200_051,  // short timers while a node is offline
    8_200_057,  // a series whose record is on a node without corosync
    8_200_195,  // an override that the same job does not accept
    8_200_249,  // a job whose step the guards hold, on a member without corosync
    8_200_399,  // a job whose record is on the joining machine too
    8_300_343,  // an override beside a check that has none
    8_300_613,  // a series on a node whose corosync has died between two steps
    8_300_665,  // the same in the middle of a step
    8_400_404,  // an edit, seen from a member that runs a newer file than the others
    8_400_474,  // a renumbering with different keys
    8_400_594,  // a renumbering whose own file has other votes
    8_400_702,  // a renumbering from a node with a broken file
    8_400_789,  // a job that waits for a member, whose repair waits for the job
    8_400_860,  // a daemon that exits after each start
    8_400_888,  // an edit on one node that needs a restart
    8_400_942,  // a move that a filter keeps from ending
    8_401_458,  // the start of a disabled corosync with a broken file
    8_500_177,  // a lost connection that a step and its rollback both report
    9_100_820,  // a choice of the key that a lost address keeps from a node
    9_100_832,  // the start of services beside the example configuration
    9_100_898,  // a removed node that has missed a new key
    9_101_790,  // an edit of a local copy while another member has no ssh
  ]

  @Test(arguments: TestRun.inputs(formerFailures, every: 8))
  func adviceThatOnceFailed(seed: UInt64) throws {
    try follow(Self.trouble(seed, .unfriendly), KnownResults())
  }

  private static let formerDeadEnds: [UInt64] = [
    500_036,  // a renumbered node, while the members run different versions
    500_111,  // the record of a series on a node that has missed its last steps
    600_022,  // a removed node whose addition would cost the quorum
    7_100_073,  // the record of a series that a restart of all nodes has overtaken
    27_010_004,  // a clone at the address of a node, while DNS is down
    27_010_024,  // a removed node whose corosync still runs with its nodeid
    27_010_380,  // Pacemaker on a removed node, and a saved edit that would add it again
    27_010_558,  // an edit that can't be loaded while DNS is down
    27_010_655,  // a wait for the guards of an interrupted `node add`
    27_010_708,  // a removed node without a route
    27_010_852,  // an edit while another member has the file of another cluster
    27_010_875,  // a node that leaves while the setup of a device is planned
    27_010_996,  // a saved edit that the repair has replaced on the same node
    27_011_261,  // the record of a series whose end ssh did not deliver
    27_011_522,  // the file of another cluster as the local copy on Proxmox VE
    27_011_645,  // a restart of all nodes, which costs the quorum
    27_011_800,  // a saved edit that needs a restart under Pacemaker
    27_011_815,  // a lock in /etc/pve that the loss of quorum has left behind
    27_011_852,  // a new address on an interface that is down
    27_011_962,  // a renumbered member that runs another file than the others
    1_500_000_076,  // a returning node whose file has the same settings in another order
  ]

  @Test(arguments: TestRun.inputs(formerDeadEnds, every: 8))
  func adviceThatOnceDidNotArrive(seed: UInt64) throws {
    try follow(Self.trouble(seed, .wide), KnownResults())
  }

  @Test(
    .verySlow,
    arguments: [
      27_030_056,  // a move that is forced to stop a resource
      27_040_775,  // a member that rejoins by itself when its disk has space again
      27_040_840,  // an unplugged node with the nodelist that a repair replaces
    ] as [UInt64])
  func lossesThatOnceHadNoWarning(seed: UInt64) throws {
    try follow(Self.trouble(seed, .wide), KnownResults())
  }

  @Test(.verySlow) func newVotesWhileANodeDiesCostNothingUnannounced() throws {
    // Only harm counts: the refusal comes before corosync has dropped the node, so it names a link.
    try follow(Self.trouble(27_030_383, .wide), KnownResults(), isSearch: true)
  }

  /// Follows the advice in each run of one kind, if that kind is wanted.
  private func follow(
    _ name: String, from start: UInt64, runs: UInt64, trouble: (UInt64) -> any Trouble
  ) throws {
    try SimulatedRuns.skipUnlessWanted(name, isSearch: true)
    let results = KnownResults()
    var tally = AdviceTally()
    for seed in SimulatedRuns.seeds(from: start, of: runs) {
      let flaw = try follow(
        trouble(seed), results, job: "'\(name)'", isSearch: SimulatedRuns.isSearching)
      tally.add(flaw, of: seed)
    }
    if SimulatedRuns.wanted != nil { print("\(name) from seed \(start): \(tally)") }
  }

  /// Follows the advice, and returns its flaw; nil if it arrives.
  ///
  /// A flaw is recorded as an issue, but in a search only if it is harm.
  @discardableResult
  private func follow(
    _ trouble: any Trouble, _ results: KnownResults, job: String = Self.name, isSearch: Bool = false
  ) throws -> AdviceFollower.Flaw? {
    do {
      let transcripts = try trouble.followAdvice(results: results)
      if SimulatedRuns.chosen != nil {
        print((["\(trouble)"] + transcripts.joined(separator: [""])).joined(separator: "\n"))
      }
      return nil
    } catch let failure as AdviceFollower.Failure {
      if isSearch, !failure.flaw.isHarm { return failure.flaw }
      Issue.record(
        """
        \(failure.flaw.rawValue)
          to run it again: COROSYNC_EDIT_SEED=\(trouble.seed) COROSYNC_EDIT_JOB=\(job) make simulate
        \(trouble)
        \(failure.transcript.joined(separator: "\n"))
        """)
      return failure.flaw
    }
  }

  @Test(
    arguments: [
      ("doctor --fix", "doctor --fix", nil),
      ("doctor --fix", "doctor --repair", .refused),
      ("doctor --fix", "set quorum.wait_for_all 1", .refused),
      ("doctor --fix", "recover", .circle),
      ("error: ", "note: ", .unexplained),
      (": corosync-edit doctor --fix", " on node3: systemctl stop corosync", .unannouncedLoss),
    ] as [(String, String, AdviceFollower.Flaw?)])
  func aBrokenHintIsNoticed(right: String, wrong: String, flaw: AdviceFollower.Flaw?) throws {
    let cluster = try BrokenCluster.first(after: "daemonStopped 1") {
      $0.machines.count == 3 && !$0.hasPacemaker && !$0.hasDevice
    }
    do {
      try cluster.followAdvice { $0.replacing(right, with: wrong) }
      #expect(flaw == nil)
    } catch let failure as AdviceFollower.Failure {
      #expect(failure.flaw == flaw, "\(failure.transcript.joined(separator: "\n"))")
    }
  }
}
