import CorosyncConf
import CorosyncStore
import SystemPackage

/// Takes a change to its outcome if the files on disk are not what the cluster runs.
///
/// The change is planned, checked and confirmed as if they were. Then the running file is put back,
/// and the change takes its ordinary route.
struct TransitionRunner: UsesEditContext {
  let context: EditContext
  let methods: ChangeMethods
  let transition: Transition

  /// The effects of a restart that will follow, to which the user agrees along with the change.
  var restartNotes: [String] = []

  private var running: RunningFile { transition.running }
  private var planning: EditContext { context.planning(from: transition.base) }

  private var mode: PerChangeOptions {
    var mode = PerChangeOptions(planning.options).forcing(transition.request.waivedChecks)
    mode.usedVersion = transition.usedVersion
    // A completion keeps the `config_version`, so an offline node can still rejoin with its file.
    if transition.completion?.isWholeChange == true {
      mode.forced.insert(Preflight.Check.members.rawValue)
    }
    return mode
  }

  /// Returns the change from the running file; throws if an edit is in its way.
  func survey() throws(SafeEditError) -> ChangeSurvey {
    let completion = try transition.completion?.check(in: context, mode)
    let preparation = ChangePreparation(context: planning, mode: mode)
    var edit: PreparedEdit
    do {
      edit = try preparation.prepareAfterOpenChanges(transition.request)
    } catch {
      // The request may only make sense after the edit, such as one for a link that it adds.
      guard !transition.obstacles.isEmpty, case .edit = error else { throw error }
      edit = try preparation.prepare(transition.request.with(.operations([])))
    }
    guard transition.obstacles.isEmpty else {
      throw UnloadedEditAdvisor(context: context, running: running)
        .refusal(of: edit, for: transition.obstacles, ifForced: effectOfForce())
    }
    edit.replacedEdits = transition.replaced
    edit.rebuildWarnings =
      (running.reconstruction?.warnings ?? []) + [completion].compactMap(\.self)
    return ChangeSurvey(request: transition.request, edit: edit)
  }

  /// Returns what `--force version` would do to the obstacles; nil if the change would be refused.
  private func effectOfForce() -> UnloadedEdit.EffectOfForce? {
    guard
      let forced = try? Transition(
        from: running, by: transition.original, store.journal, forcesVersion: true,
        replacesAll: false), forced.obstacles.isEmpty,
      let survey = try? Self(context: context, methods: methods, transition: forced).survey(),
      (try? Route(survey, allowing: methods, planning.options)) != nil
    else { return nil }
    return forced.replaced.first(where: \.isOwn)?.isDiscarded == true ? .discards : .applies
  }

  /// Returns nil if the files have changed meanwhile, so that the change has to be planned again.
  func run() throws(SafeEditError) -> FileOutcome? {
    if transition.asksForNothing, !transition.obstacles.isEmpty { return try unchanged() }
    let survey = try survey()
    let route = try Route(survey, allowing: methods, planning.options)
    switch route {
    case .single(let edit) where transition.needsOnlyReload(for: edit):
      return .single(try RouteRunner(context: context, methods: []).reload(edit, mode))
    case .stopAll(let edit): throw .refused(edit)
    case .single, .series, .unchanged, .reloadOnly: break
    }

    let planner = RouteRunner(context: planning, methods: methods, restartNotes: restartNotes)
    let change = try SingleChange(context: planning, mode: mode)
    try SingleChange.refuseToCutOff(route.edit, options)
    let files = try change.reachFiles(for: route.edit, survey.request, isRepeated: false)
    let checked = try planner.check(route, survey.request, on: files, by: change)
    if options.isDryRun {
      let outcome = try planner.dryRun(of: route, checked.edit, survey.request)
        .adding(checked.edit.rebuildWarnings)
      // The outcome of a series has no prepared change from which to learn this.
      guard case .series = outcome else { return outcome }
      let discarded = transition.replaced.filter(\.isDiscarded)
        .map { "the edit of \($0.place) would be saved and replaced" }
      return outcome.adding(discarded)
    }
    guard planner.confirm(checked) else { throw .declined(checked.edit) }
    if let reason = observer.interruption { throw .interrupted(reason) }
    // This also leaves the connections to the nodes for the next step.
    try files.waitForOtherChange()

    let edit = checked.edit
    let replacer = UnloadedEditReplacer(
      context: context, mode: mode, running: running, completedFile: transition.completion?.file,
      includedEdit: transition.replaced.first { $0.isOwn && !$0.isDiscarded })
    switch try replacer.run() {
    case .outdated: return nil
    case .failed(let reasons):
      let outcome = EditOutcome(.uncertain(reasons: reasons), edit, state: try? clusterState())
      return .single(outcome.adding(savedEdits(transition.replaced)))
    case .replaced(let file, let state) where edit.isUnchanged:
      return .single(
        EditOutcome(
          .verified, edit, version: file.configVersion, nodes: files.nodes, state: state,
          warnings: checked.warnings + edit.rebuildWarnings
            + savedEdits(transition.replaced.filter(\.isDiscarded))))
    case .replaced(let file, _): return runOrdinaryRoute(of: edit, from: file)
    }
  }

  /// Only replaces the edits with the running file, after a question of its own.
  func restoreRunningFile() throws(SafeEditError) -> FileOutcome {
    let restoration = TransitionRunner(
      context: context, methods: [], transition: transition.withoutChange)
    guard let outcome = try restoration.run() else {
      throw .changedMeanwhile(
        base: running.ownEdit?.bytes ?? running.configuration.document.bytes,
        live: try rethrowing(store.read()))
    }
    return outcome
  }

  /// Makes the confirmed change, now that the files are what the cluster runs.
  private func runOrdinaryRoute(of edit: PreparedEdit, from file: Configuration) -> FileOutcome {
    var options = options
    options.unifiesFiles = false
    var runner = RouteRunner(context: context.with(options: options), methods: methods)
    runner.confirmedEdit = edit
    let request = transition.request.with(.candidate(edit.bytes, base: file.document.bytes))
    let outcome: FileOutcome
    do {
      outcome = try runner.runFromFile(request, mode)
    } catch {
      // The files no longer have the edit, so "nothing was written" would be wrong.
      let state = try? clusterState()
      let runsFile = state?.joined.allSatisfy { $0.configVersion ?? 0 == file.version } == true
      let reasons = error.reasons.map(\.description)
      observer.report(.rollingBack(reasons))
      outcome = .single(
        EditOutcome(
          runsFile ? .rolledBack(reasons: reasons) : .uncertain(reasons: []), edit,
          version: file.configVersion, state: state))
    }
    return outcome.adding(
      savedEdits(transition.replaced.filter { $0.isDiscarded || !outcome.isSuccess }))
  }

  /// Returns the warnings for edits that are no longer on disk, and that are not in effect.
  private func savedEdits(_ edits: [UnloadedEdit]) -> [String] {
    edits.map { edit in
      "the edit of \(edit.place) is saved as \(escaped(store.pathOfSavedEdit(edit.bytes).string))"
    }
  }

  private func unchanged() throws(SafeEditError) -> FileOutcome {
    let edit = try ChangePreparation(context: planning, mode: mode)
      .prepare(transition.request.with(.operations([])))
    let warnings = transition.obstacles.map(\.summary)
    return .single(EditOutcome(.unchanged, edit, state: edit.state, warnings: warnings))
  }
}
