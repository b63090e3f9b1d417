import Glibc
import Testing

/// How much the current run of the tests covers.
public enum TestRun {
  /// The values of `COROSYNC_TESTS`.
  public enum Level: String, Sendable {
    /// `make quick` and plain `swift test`: few rounds, no daemon, and no `.slow` test.
    case quick
    /// `make test`: few rounds.
    case standard
    /// `make test-all`: full rounds.
    case all
  }

  public static let level = variable("COROSYNC_TESTS").flatMap(Level.init) ?? .quick

  /// True if tests can start daemons and trace programs.
  ///
  /// That takes `Tests/Runner`, which isolates them from the machine and limits the number of labs.
  public static let hasDaemons = level != .quick

  /// True for plain `swift test`; the make targets use release builds, with or without the optimizer.
  static var isDebugBuild: Bool {
    #if DEBUG
    true
    #else
    false
    #endif
  }

  static let reasonForDebugBuild: Comment = "too slow in a debug build; \"make quick\" runs it"

  /// True if `COROSYNC_LABS=all` also asks for tests that take many minutes or need a calm machine.
  public static let isThorough = variable("COROSYNC_LABS") == "all"

  /// The number of rounds of a randomized test: `full` in `make test-all`, and otherwise `few`,
  /// which defaults to a tenth.
  public static func rounds(_ full: Int, few: Int? = nil) -> Int {
    if level == .all { return full }
    return few ?? max(full / 10, 1)
  }

  /// Returns all generated inputs in `make test-all`, and otherwise every `step`th.
  public static func inputs<Input>(_ inputs: some Sequence<Input>, every step: Int) -> [Input] {
    thinned(inputs, by: level == .all ? 1 : step)
  }

  /// Returns the situations to try in a real cluster: the first in `make test`, every `step`th in
  /// `make test-all`, and all in a thorough run.
  ///
  /// Each takes seconds there. The simulation tries all of them, and in any order.
  public static func sample<Situation>(
    _ situations: [Situation], every step: Int
  ) -> [Situation] {
    if isThorough { return situations }
    return level == .all ? thinned(situations, by: step) : Array(situations.prefix(1))
  }

  private static func thinned<Element>(
    _ elements: some Sequence<Element>, by step: Int
  ) -> [Element] {
    elements.enumerated().filter { $0.offset.isMultiple(of: step) }.map(\.element)
  }

  private static func variable(_ name: String) -> String? {
    getenv(name).map { String(cString: $0) }
  }
}
