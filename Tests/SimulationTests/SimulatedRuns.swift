import Glibc
import TestSupport

/// The runs that the environment asks for.
enum SimulatedRuns {
  /// The only run that is wanted; nil for many.
  static let chosen = number("COROSYNC_EDIT_SEED")

  /// The number of runs that `make simulate` asks for; nil for a few.
  static let wanted = number("COROSYNC_EDIT_SIMULATE")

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

  /// True unless `COROSYNC_EDIT_JOB` asks for other runs than those with this name.
  static func includes(_ name: String) -> Bool {
    getenv("COROSYNC_EDIT_JOB").map { String(cString: $0) == name } ?? true
  }

  /// The share of `count` runs that begins at one of the ``starts``.
  static func seeds(from start: UInt64, of count: UInt64) -> Range<UInt64> {
    start..<start + (chosen == nil ? max(1, count / UInt64(starts.count)) : 1)
  }

  private static func number(_ name: String) -> UInt64? {
    getenv(name).flatMap { UInt64(String(cString: $0)) }
  }
}
