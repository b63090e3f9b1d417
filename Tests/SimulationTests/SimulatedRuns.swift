import Glibc
import TestSupport
import Testing

/// The runs that the environment asks for.
enum SimulatedRuns {
  /// The only run that is wanted; nil for many.
  static let chosen = number("COROSYNC_EDIT_SEED")

  /// The number of runs that `make simulate` or `make search-flaws` asks for; nil for a few.
  static let wanted = number("COROSYNC_EDIT_SIMULATE")

  /// True for `make search-flaws`, in which only harm fails a generated run.
  static let isSearching = getenv("COROSYNC_EDIT_SEARCH") != nil

  /// The first seeds of two series, which run in parallel: always the same two, but
  /// `make simulate` takes a new second one each time.
  ///
  /// `COROSYNC_EDIT_FROM` asks for one series.
  static let starts: [UInt64] =
    (chosen ?? number("COROSYNC_EDIT_FROM")).map { [$0] } ?? [
      1_000_000_000, wanted == nil ? 1_500_000_000 : .random(in: 2_000_000_000...9_000_000_000),
    ]

  /// The number of runs to make, of which `make test-all` makes `full`, and `make test` `few`.
  static func runs(_ full: Int, few: Int? = nil) -> UInt64 {
    wanted ?? UInt64(TestRun.rounds(full, few: few ?? full / 40))
  }

  /// Skips the test unless the runs with this name are wanted.
  ///
  /// A search is a kind of run in which new seeds still find flaws. `make search-flaws` makes only
  /// those, `make simulate` all others, and the tests both. `COROSYNC_EDIT_JOB` overrides that.
  static func skipUnlessWanted(_ name: String, isSearch: Bool = false) throws {
    if let job = getenv("COROSYNC_EDIT_JOB") {
      if String(cString: job) != name { try Test.cancel("COROSYNC_EDIT_JOB names other runs") }
    } else if wanted != nil, isSearch != isSearching {
      try Test.cancel("\"make \(isSearch ? "search-flaws" : "simulate")\" makes these runs")
    }
  }

  /// A number of runs with its percentage: `3 (1.5 %)`.
  static func share(_ count: Int, of runs: Int) -> String {
    let perMille = count * 1000 / max(runs, 1)
    return "\(count) (\(perMille / 10).\(perMille % 10) %)"
  }

  /// A line for each kind of failure, the most frequent first, with its rate and its first seeds.
  static func rows(of seedsByKind: [String: [UInt64]], in runs: Int) -> [String] {
    let sorted = seedsByKind.sorted { first, second in
      if first.value.count != second.value.count { return first.value.count > second.value.count }
      return first.key < second.key
    }
    return sorted.map { kind, seeds in
      let examples = seeds.prefix(6).map(String.init).joined(separator: " ")
      return "  \(share(seeds.count, of: runs)) FAILED: \(kind); seeds \(examples)"
    }
  }

  /// The share of `count` runs that begins at one of the ``starts``.
  static func seeds(from start: UInt64, of count: UInt64) -> Range<UInt64> {
    start..<start + (chosen == nil ? max(1, count / UInt64(starts.count)) : 1)
  }

  private static func number(_ name: String) -> UInt64? {
    getenv(name).flatMap { UInt64(String(cString: $0)) }
  }
}
