import CorosyncConf

/// Changes the file as a part of something to which the user has agreed, such as a job.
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
    let mode = PerChangeOptions(options).forcing(request.waivedChecks)
    if options.isPreview { return nil }
    // A node that missed steps gets its file from the others, even if they have not finished.
    if mode.acceptsDifferentFiles, !methods.contains(.steps) { return nil }
    try refuseDuringJob()
    let records = context.seriesRecords
    guard methods.contains(.steps) else {
      try records.refuseDuringSeries()
      return nil
    }
    if !options.isDryRun { try ChangeRecovery(context: context, mode: mode).finishOpenChanges() }
    guard let series = try records.open().first else { return nil }
    guard try records.series(series, leadsToResultOf: request) else {
      throw try records.refusal(for: series)
    }
    return try SeriesDriver(context: context, mode: mode).resumeOrPreview(series)
  }

  /// Plans, checks and makes a change, whatever else is unfinished.
  func write(
    _ request: EditRequest, mode: PerChangeOptions? = nil, scope: ChangeAttempt.Scope = .thisNode
  ) throws(SafeEditError) -> FileOutcome {
    var attempt = ChangeAttempt(scope: scope)
    for _ in 1...SingleChange.tries {
      var members = try ObservedMembers(
        for: request, allowing: methods, attempt, context, mode: mode)
      let draft = try ChangePlan(for: members.situation, allowing: methods, options)
      guard let plan = try members.check(draft) else {
        attempt.scope = .allMembers
        continue
      }
      if options.isDryRun || !plan.changesFile { return try plan.preview(of: request, in: context) }
      if let reason = observer.interruption { throw .interrupted(reason) }
      if let outcome = try members.run(plan) { return outcome }
      attempt.startOver(after: members.situation)
    }
    throw .outrun(tries: SingleChange.tries)
  }
}

extension SafeEditor {
  /// Makes a change that needs no ``ChangeMethods``, without asking the observer.
  package func applyUnattended(_ request: EditRequest) throws(SafeEditError) -> EditOutcome {
    try UnattendedChange(context: context).run(request).withoutSteps
  }
}
