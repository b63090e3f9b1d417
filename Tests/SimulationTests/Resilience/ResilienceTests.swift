import TestSupport
import Testing

/// A command is refused if, and only if, the cluster would survive less than it does now.
@Suite(.slowInDebugBuild) struct ResilienceTests {
  private static let name = "resilience"

  @Test(arguments: SimulatedRuns.starts)
  func commandsAreRefusedForAddedLossesOnly(from start: UInt64) throws {
    try SimulatedRuns.skipUnlessWanted(Self.name)
    let workloads = try WorkloadFolders()
    let results = KnownResults()
    var tally = ResilienceTally()
    var stories: [UInt64: String] = [:]
    for seed in SimulatedRuns.seeds(from: start, of: SimulatedRuns.runs(400, few: 8)) {
      let result = ResilienceSimulation.run(seed: seed, workloads: workloads, results: results)
      tally.add(result, of: seed)
      let story = result.story.joined(separator: "\n")
      if SimulatedRuns.chosen != nil {
        print(story)
      } else if SimulatedRuns.wanted == nil {
        stories[seed] = story
      }
    }
    if SimulatedRuns.wanted != nil { print("\(Self.name) from seed \(start): \(tally)") }
    for (kind, seeds) in tally.failures.sorted(by: { $0.key < $1.key }) {
      for seed in seeds {
        Issue.record(
          """
          \(kind)
            to run it again: COROSYNC_EDIT_SEED=\(seed) COROSYNC_EDIT_JOB=\(Self.name) make simulate
          \(stories[seed] ?? "")
          """)
      }
    }
  }

  @Test(
    .verySlow,
    arguments: [
      // A single node has to probe its second one, which answers, but not to ssh.
      4_411_786,
      // A tie breaker is pending, and the next change gives it another winner.
      4_410_334,
      // An edit by hand takes a pending tie breaker back, or a command removes it.
      4_410_270, 4_410_913, 4_410_151, 4_411_373,
      // An absent node is added beside a device that has never voted.
      4_411_923,
    ])
  func aRareRunIsJudgedRight(seed: UInt64) throws {
    let result = ResilienceSimulation.run(
      seed: seed, workloads: try WorkloadFolders(), results: KnownResults())
    var tally = ResilienceTally()
    tally.add(result, of: seed)
    #expect(tally.failures.isEmpty, "\(result.story.joined(separator: "\n"))")
  }
}
