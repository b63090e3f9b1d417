import Glibc
import Testing

/// Changes of all nodes in simulated clusters; `README.md` says how it works.
@Suite struct SimulationTests {
  /// The only run that is wanted; nil for many.
  private static let chosen = number("COROSYNC_EDIT_SEED")

  /// The number of runs that `make simulate` asks for; nil for the usual ones.
  private static let wanted = number("COROSYNC_EDIT_SIMULATE")

  /// The first seeds: always the same one, and with `make simulate` also a new one each time.
  private static let starts: [UInt64] =
    chosen.map { [$0] }
    ?? [1_000_000_000] + (wanted == nil ? [] : [.random(in: 2_000_000_000...9_000_000_000)])

  private static func number(_ name: String) -> UInt64? {
    getenv(name).flatMap { UInt64(String(cString: $0)) }
  }

  @Test func aSeedAlwaysGivesTheSameRun() {
    for seed in Self.starts {
      #expect(Simulation.run(seed: seed).mark == Simulation.run(seed: seed).mark)
    }
  }

  @Test(arguments: starts)
  func allNodesEndWithOneFileWhateverFails(from start: UInt64) {
    let count = Self.chosen == nil ? max(1, (Self.wanted ?? 500) / 2) : 1
    for seed in start..<(start + count) {
      let result = Simulation.run(seed: seed, tellsStory: Self.chosen != nil)
      for line in result.story { print(line) }
      if result.failures.isEmpty { continue }
      Issue.record(
        """
        \(result.failures.joined(separator: "; "))
          faults: \(result.faults.map(\.rawValue).joined(separator: ", "))
          to run it again: COROSYNC_EDIT_SEED=\(seed) make simulate
        """)
      return
    }
  }
}
