import TestSupport

/// The calls of a run at which a test kills the program: calls with a lasting effect.
struct KillChoice {
  let points: [Interruption]

  /// A description of the choice.
  let summary: String

  init(_ trace: ChangeTrace) {
    let helpers = HelperThread.all(in: trace)
    let theirs = helpers.flatMap { helper in
      helper.points.filter { !$0.call.isPassing }.map { Interruption(helper, $0) }
    }
    let main = trace.mainDeeds.map { Interruption($0) }
    points = TestRun.sample(main, every: 4) + TestRun.sample(theirs, every: 4)
    let startup = helpers.reduce(0) { $0 + $1.startup }
    summary =
      "the range has \(trace.range.count): \(main.count) deeds of the main thread, "
      + "\(theirs.count) of \(helpers.count) helpers, "
      + "\(startup) of the C library where a thread begins"
  }
}
