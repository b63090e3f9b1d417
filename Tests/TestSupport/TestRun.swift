import Glibc

/// The options of the test run.
public enum TestRun {
  /// True if `COROSYNC_EDIT_CHECK` asks for a quick run, as "make check" does.
  public static let isQuick = getenv("COROSYNC_EDIT_CHECK") != nil

  /// True if tests can start daemons and trace programs.
  public static let hasDaemons = !isQuick

  /// True if `COROSYNC_LABS=all` also asks for tests that take many minutes or need a calm machine.
  public static let isThorough = getenv("COROSYNC_LABS").map { String(cString: $0) } == "all"

  /// Returns every `step`th of the situations to try in a real cluster, or all in a thorough run.
  ///
  /// Each takes seconds there. The simulation tries all of them, and in any order.
  public static func sample<Situation>(
    _ situations: [Situation], every step: Int
  ) -> [Situation] {
    if isThorough { return situations }
    return situations.enumerated().filter { $0.offset.isMultiple(of: step) }.map(\.element)
  }
}
