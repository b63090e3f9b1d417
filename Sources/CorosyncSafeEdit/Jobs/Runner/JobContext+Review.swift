import CorosyncConf

extension JobContext {
  /// Returns the review of a job's first and last file, without the tasks that the job does itself.
  func review(
    from old: Configuration, to new: Configuration, in state: ClusterState,
    besides work: WorkOfCaller
  ) throws(StepFailure) -> ShownPlan {
    var change = ReviewedChange(from: old, to: new, on: try editor().localNode)
    change.state = state
    change.work = work
    change.reach = runner.reach
    return ChangeReview(of: change).withoutRefusal
  }
}
