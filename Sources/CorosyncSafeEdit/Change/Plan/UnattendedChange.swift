import CorosyncConf

/// Changes the file as a part of something to which the user has agreed, such as a job.
///
/// There is no review and no question. The plan only chooses between one ``Commit`` and a series.
struct UnattendedChange: UsesEditContext {
  let context: EditContext

  /// Only ``ChangeMethods/steps`` has an effect, because restarts are jobs themselves.
  var methods: ChangeMethods = []

  func run(_ request: EditRequest) throws(SafeEditError) -> FileOutcome {
    if let outcome = try continueSeries(of: request) { return .series(outcome) }
    return try write(request)
  }

  /// Continues the unfinished series of a request; returns nil if there is none.
  ///
  /// Throws if other work is unfinished.
  func continueSeries(of request: EditRequest) throws(SafeEditError) -> SeriesOutcome? {
    let context = context.waiving(request.waivedChecks)
    if role.isPreview { return nil }
    // A node that missed steps gets its file from the others, even if they have not finished.
    if perChange.acceptsDifferentFiles, !methods.contains(.steps) { return nil }
    try refuseDuringJob()
    let records = context.seriesRecords
    guard methods.contains(.steps) else {
      try records.refuseDuringSeries()
      return nil
    }
    try context.refusingTypos(of: request).settle()
    guard let series = try records.open().first else { return nil }
    guard try records.series(series, leadsToResultOf: request) else {
      throw try records.refusal(for: series)
    }
    return try ChangeInSteps(context: context.findingStoppedNodes(for: series)).resumeOrPreview(
      series)
  }

  /// Plans, checks and makes a change, whatever else is unfinished.
  func write(_ request: EditRequest) throws(SafeEditError) -> FileOutcome {
    let context = context.waiving(request.waivedChecks)
    return try ChangeAttempt.repeating(request, from: .thisNode, in: context) {
      attempt throws(SafeEditError) in
      guard
        var members = try ObservedMembers.read(for: request, allowing: methods, attempt, context),
        let plan = try members.planWithoutReview()
      else { return .needsAllMembers }
      if options.isDryRun || !plan.changesFile {
        return .ended(try plan.preview(of: request, in: context))
      }
      if let reason = observer.interruption { throw .interrupted(reason) }
      return members.end(with: try members.run(plan))
    }
  }
}

extension SafeEditor {
  /// Makes a change that needs no ``ChangeMethods``, without asking the observer.
  package func applyUnattended(_ request: EditRequest) throws(SafeEditError) -> EditOutcome {
    try UnattendedChange(context: context).run(request).withoutSteps
  }
}
