import CorosyncConf
import CorosyncStore

/// Takes a change of the file from the request to its outcome: look, choose, check, ask, run.
struct RouteRunner: UsesEditContext {
  let context: EditContext
  let methods: ChangeMethods

  /// The effects of a restart that will follow, to which the user agrees along with the change.
  var restartNotes: [String] = []

  /// The change to which the user has already agreed; nil to ask.
  var confirmedEdit: PreparedEdit?

  /// A route that writes, after all nodes have checked it.
  struct CheckedRoute {
    let route: Route
    let edit: PreparedEdit
    let request: EditRequest
    let files: any FilesToChange

    /// A warning for each node that could not be asked.
    let warnings: [String]
  }

  func run(_ request: EditRequest) throws(SafeEditError) -> FileOutcome {
    let mode = PerChangeOptions(options).forcing(request.waivedChecks)
    if let series = try unfinishedSeries(of: request, mode) {
      return .series(try SeriesDriver(context: context, mode: mode).resumeOrPreview(series))
    }
    guard canReplaceEdits(for: request) else { return try runFromFile(request, mode) }
    // Almost always all members have the file that runs, so they are asked only after a sign.
    var asksAll = options.unifiesFiles
    for _ in 1...SingleChange.tries {
      if let transition = try transition(for: request, asksAll: asksAll) {
        if let outcome = try transition.run() { return outcome }
        observer.report(.startingOver)
      } else if asksAll {
        return try runFromFile(request, mode)
      } else if let outcome = try runUnlessNodesMayDiffer(request, mode) {
        return outcome
      }
      asksAll = true
    }
    throw .outrun(tries: SingleChange.tries)
  }

  /// Plans a request without choosing a route, for callers that have more than the file to change.
  func draft(_ request: EditRequest) throws(SafeEditError)
    -> (survey: ChangeSurvey, transition: TransitionRunner?)
  {
    if let transition = try transition(for: request, asksAll: true) {
      return (try transition.survey(), transition)
    }
    let edit = try ChangePreparation(context: context, mode: PerChangeOptions(options))
      .prepare(request)
    return (ChangeSurvey(request: request, edit: edit), nil)
  }

  /// Returns the runner for a request if files on disk are not what the cluster runs; otherwise nil.
  private func transition(for request: EditRequest, asksAll: Bool) throws(SafeEditError)
    -> TransitionRunner?
  {
    let finder = RunningFileFinder(context: context, mode: PerChangeOptions(options))
    guard canReplaceEdits(for: request), let running = try finder.find(asksAll: asksAll) else {
      return nil
    }
    let transition = try Transition(
      from: running, by: request, store.journal,
      forcesVersion: options.forced.contains(Preflight.Check.version.rawValue),
      replacesAll: options.unifiesFiles)
    return TransitionRunner(
      context: context, methods: methods, transition: transition, restartNotes: restartNotes)
  }

  /// False for the changes that start from the file as it is.
  ///
  /// These are previews, steps of jobs, copies, and changes in which the user chooses the version.
  private func canReplaceEdits(for request: EditRequest) -> Bool {
    if case .copy = request.content { return false }
    return cluster != nil && store.objection == nil && !options.isPreview && options.job == nil
      && !request.setsVersion
  }

  /// Returns nil, with nothing written, if other members have or may run another file.
  private func runUnlessNodesMayDiffer(
    _ request: EditRequest, _ mode: PerChangeOptions
  ) throws(SafeEditError) -> FileOutcome? {
    var mode = mode
    mode.refusesDifferentCopies = true
    let finder = RunningFileFinder(context: context, mode: mode)
    do throws(SafeEditError) {
      let outcome = try runFromFile(request, mode)
      guard case .single(let single) = outcome, single.result == .unchanged,
        !store.backend.distributes, context.members.changesAllNodes(single.state)
      else { return outcome }
      // Somebody may have edited and reloaded only this node's file.
      return finder.isVerifiedOnAllNodes(single.edit.live) ? outcome : nil
    } catch .differentFiles {
      return nil
    } catch let error where error.dependsOnLiveFile {
      // If the members can't be compared, the refusal is still the best answer.
      guard (try? finder.runsOwnEdit()) == true else { throw error }
      return nil
    }
  }

  /// Makes a change that is planned from this node's file.
  func runFromFile(_ request: EditRequest, _ mode: PerChangeOptions) throws(SafeEditError)
    -> FileOutcome
  {
    let change = try SingleChange(context: context, mode: mode)
    var warnings: [String] = []
    switch try run(request, by: change, &warnings) {
    case .single(let outcome): return .single(change.finish(outcome.adding(warnings)))
    case .series(let outcome): return .series(outcome).adding(warnings)
    }
  }

  private func run(
    _ request: EditRequest, by change: SingleChange, _ warnings: inout [String]
  ) throws(SafeEditError) -> FileOutcome {
    var confirmedNodes: [String]?
    for attempt in 1...SingleChange.tries {
      // 1. Look at this node, and choose. What is refused here needs no ssh.
      var survey = try ChangeSurveyor(change: change).survey(request)
      var route = try Route(survey, allowing: methods, options)
      switch route {
      case .unchanged(let edit): return .single(EditOutcome(.unchanged, edit, state: edit.state))
      case .reloadOnly(let edit): return .single(try reload(edit, change.mode))
      // Only a caller above the jobs can stop the nodes, and has not expected this.
      case .stopAll(let edit): throw .refused(edit)
      case .single, .series: break
      }
      try SingleChange.refuseToCutOff(route.edit, options)
      if options.isPreview { return try dryRun(of: route, route.edit, request) }

      // 2. Look at the other nodes, and choose again if they know more.
      let files = try change.reachFiles(for: route.edit, survey.request, isRepeated: attempt > 1)
      switch try files.compare(with: survey.edit) {
      case .asExpected: break
      case .unchanged(let edit): return .single(EditOutcome(.unchanged, edit, state: edit.state))
      case .revised(let edit):
        survey.edit = edit
        route = try Route(survey, allowing: methods.subtracting(.restart), options)
      }
      if attempt == 1, confirmedEdit == nil { files.announce(route.edit) }

      // 3. Let every node check every content that it will get.
      let checked = try check(route, survey.request, on: files, by: change)
      warnings += checked.warnings
      if options.isDryRun { return try dryRun(of: route, checked.edit, request) }

      // 4. Ask. Operations mean the same for any content, so one answer is enough for them.
      guard confirmedNodes == files.nodes || isConfirmed(checked.edit) || confirm(checked) else {
        throw .declined(checked.edit)
      }
      if case .operations = request.content { confirmedNodes = files.nodes }
      if let reason = observer.interruption { throw .interrupted(reason) }

      // 5. Run, unless another program was faster.
      if let outcome = try write(checked, by: change) { return outcome }
    }
    throw .outrun(tries: SingleChange.tries)
  }

  /// Lets every node check every content that it will get.
  func check(
    _ route: Route, _ request: EditRequest, on files: any FilesToChange, by change: SingleChange
  ) throws(SafeEditError) -> CheckedRoute {
    var edit = route.edit
    edit.delivery = change.delivery(of: edit)
    edit.restartNotes = restartNotes
    let warnings = try files.check(edit)
    return CheckedRoute(
      route: route, edit: edit, request: request, files: files, warnings: warnings)
  }

  /// True if the user has agreed to a change, and it is still as safe as they were told.
  private func isConfirmed(_ edit: PreparedEdit) -> Bool {
    guard let confirmedEdit else { return false }
    return edit.delivery.promisesRollback || !confirmedEdit.delivery.promisesRollback
  }

  /// Returns the unfinished series that a request continues; throws if other work is unfinished.
  private func unfinishedSeries(of request: EditRequest, _ mode: PerChangeOptions)
    throws(SafeEditError) -> ChangeSeries?
  {
    if options.isPreview { return nil }
    // A node that missed steps gets its file from the others, even if they have not finished.
    if options.unifiesFiles, !methods.contains(.steps) { return nil }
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
    return series
  }

  func dryRun(of route: Route, _ edit: PreparedEdit, _ request: EditRequest)
    throws(SafeEditError) -> FileOutcome
  {
    guard case .series(_, .links) = route else {
      return .single(EditOutcome(.dryRun, edit, state: edit.state))
    }
    let plan = try ChangeSeries.Plan(edit, request, options)
    return .series(
      SeriesOutcome(plan, at: 0, .dryRun, of: localNode, warnings: edit.delivery.warnings))
  }

  func confirm(_ checked: CheckedRoute) -> Bool {
    if case .series(_, .links(let migration)) = checked.route {
      return observer.confirm(PreparedMigration(edit: checked.edit, migration: migration))
    }
    let nodes = checked.files.nodes
    if nodes.isEmpty { return observer.confirm(checked.edit) }
    return observer.confirm(checked.edit, on: nodes)
  }

  /// Returns nil if another program changed the file first.
  private func write(_ checked: CheckedRoute, by change: SingleChange) throws(SafeEditError)
    -> FileOutcome?
  {
    guard case .series(_, let kind) = checked.route else {
      return try change.write(checked.edit, to: checked.files, checked.request).map(
        FileOutcome.single)
    }
    // This also leaves the connections to the nodes for the first step.
    try checked.files.waitForOtherChange()
    do {
      return try SeriesDriver(context: context, mode: change.mode).run(
        checked.edit, kind, checked.request)
    } catch .staleCandidate, .store(.changedMeanwhile) {
      // A complete content would overwrite the other program's change.
      guard case .operations = checked.request.content else {
        throw .changedMeanwhile(
          base: checked.edit.snapshot.bytes, live: try rethrowing(store.read()))
      }
      observer.report(.startingOver)
      return nil
    }
  }

  /// Makes the cluster load a change that the file already has.
  func reload(_ edit: PreparedEdit, _ mode: PerChangeOptions) throws(SafeEditError) -> EditOutcome {
    let reload = ReloadWithoutChange(context: context, mode: mode)
    if options.isDryRun {
      if !options.isPreview { _ = try reload.check() }
      return EditOutcome(.dryRun, edit, state: edit.state)
    }
    guard observer.confirm(edit) else { throw .declined(edit) }
    if let reason = observer.interruption { throw .interrupted(reason) }
    guard let reloaded = try reload.run() else {
      return EditOutcome(.unchanged, edit, state: edit.state)
    }
    let warning =
      "the file already had this change, and the cluster has now loaded it"
    return EditOutcome(
      reloaded.reasons.isEmpty ? .verified : .uncertain(reasons: reloaded.reasons), edit,
      state: reloaded.state, warnings: [warning])
  }
}

extension SafeEditError {
  /// True for refusals that may not apply if the change is planned from another file.
  fileprivate var dependsOnLiveFile: Bool {
    switch self {
    case .edit(.refused), .edit(.noSuchKey), .edit(.noSuchSection), .edit(.notMade): true
    case .refused(let edit): edit.objections.concernCluster
    default: false
    }
  }
}
