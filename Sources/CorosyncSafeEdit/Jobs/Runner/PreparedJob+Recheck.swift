import CorosyncConf

extension PreparedJob {
  /// Returns this job, or a new plan for it if members, links or votes have changed since its checks.
  ///
  /// Throws if the new plan is refused, or has something new to which the observer does not agree.
  func rechecked() throws(SafeEditError) -> PreparedJob {
    guard let request, !record.isPastReturn else { return self }
    let runner = context.runner
    var job = self
    for _ in 1...ChangeAttempt.limit {
      let hasPlannedViews = job.context.views != nil
      guard hasPlannedViews, MemberViews(askingMembersOf: job.context) != job.context.views else {
        return job
      }
      runner.observer.report(.checkingAgain)
      let confirmed = job
      job = try runner.prepare(request)
      if job.hasWork, !job.isCovered(by: confirmed) {
        let preview = ChangePreview(runner.plan(of: job), edit: job.edit)
        try runner.requireConfirmation(of: preview)
        job.newPreview = preview
      } else {
        job.newPreview = confirmed.newPreview
      }
    }
    throw .clusterChanged
  }

  /// True if this job does the same as one that the user has seen, and has no new warning.
  private func isCovered(by shown: PreparedJob) -> Bool {
    guard titles == shown.titles, context.machines == shown.context.machines,
      plan.shown.warnings.allSatisfy(shown.plan.shown.warnings.contains)
    else { return false }
    guard let edit else { return true }
    return shown.edit.map(edit.isCovered) ?? false
  }
}
