/// A restart of all nodes that takes a repair, because a job reaches only the members.
struct RestartOfSplitCluster: PreparedWork {
  private let repair: PreparedRepair

  /// Throws if the repair is refused, or if the user would have to choose a configuration.
  static func prepare(_ runner: JobRunner) throws(SafeEditError) -> RestartOfSplitCluster {
    let repair = try PreparedRepair.prepare(runner, RepairGoal(restartsAll: true)).settled()
    return RestartOfSplitCluster(repair: repair)
  }

  var shownPlan: ShownPlan { repair.plan.shown }
  var edit: PreparedEdit? { nil }
  var hasWork: Bool { true }

  func run() throws(SafeEditError) -> JobOutcome { JobOutcome(try repair.run()) }
}
