import CorosyncConf

extension JobContext {
  /// Returns the review of a job's first and last file, without the tasks that the job does itself.
  ///
  /// Throws if the cluster would survive less. `hazards` are those that the job has judged already.
  func review(
    from old: Configuration, to new: Configuration, in state: ClusterState,
    besides work: WorkOfCaller, judged hazards: [Hazard]
  ) throws(StepFailure) -> ShownPlan {
    var change = ReviewedChange(from: old, to: new, on: try editor().localNode)
    change.state = state
    change.work = work
    change.reach = runner.reach
    change.hazardIDs = Set(hazards.map(\.id))
    let review = ChangeReview(of: change)
    try refuse(review.objections)
    return review.withoutRefusal
  }
}
