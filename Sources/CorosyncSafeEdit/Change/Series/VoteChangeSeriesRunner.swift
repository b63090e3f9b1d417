import CorosyncConf
import CorosyncStore

/// Changes of votes that take steps, so that no two parts of the cluster can be quorate.
///
/// For the caller such a series is one change: it has one question and one outcome, and if a step
/// fails, the earlier ones are undone.
struct VoteChangeSeriesRunner: UsesEditContext {
  let context: EditContext
  let mode: PerChangeOptions

  private var records: SeriesRecordKeeper { SeriesRecordKeeper(context: context) }

  /// Returns a change with the steps that its votes need, if this program can make them.
  ///
  /// That is not so if other nodes keep their files, or if the file is ahead of the daemons.
  func planning(_ edit: PreparedEdit, _ request: EditRequest) -> PreparedEdit {
    if case .copy = request.content { return edit }
    guard mode.series == nil, !options.leavesOthers, !options.unifiesFiles, let state = edit.state,
      state.loadedVersion == edit.live.configVersion, !edit.plan.isImpossibleInOneReload,
      case .success(let migration)? = edit.plan.migration
    else { return edit }
    var edit = edit
    edit.steps = migration.steps
    return edit
  }

  /// Makes the steps of a change that the user has confirmed.
  func run(
    _ edit: PreparedEdit, _ request: EditRequest
  ) throws(SafeEditError) -> EditOutcome {
    let held = try records.begin(
      ChangeSeries.Plan(edit.steps, of: edit, request, options), from: edit.snapshot)
    defer { held.release() }
    var mode = mode
    mode.needsOwnCopies = true
    let forward = SeriesStepLoop(
      context: context, mode: mode.forcing(request.waivedChecks), held: held
    )
    .run(from: 0, .onward, waitsForConfirmation: false)
    let reasons: [String]
    switch (forward.ending, forward.steps.last) {
    case (.completed, let last?):
      return whole(edit, last.result, ending: last, of: forward)
    case (.failed(let step), _):
      guard case .rolledBack(let failures) = step.result else {
        return whole(edit, step.result, ending: step, of: forward)
      }
      if forward.position == 0 { return step.adding(records.close(held)) }
      reasons = failures
    case (let ending, nil):
      _ = records.close(held)
      if case .stopped(let error) = ending { throw error }
      throw .interrupted(reason(for: ending))
    case (let ending, _): reasons = [reason(for: ending)]
    }
    let undoing = context.with(observer: AutoConfirmingObserver(base: observer))
    let back = SeriesStepLoop(context: undoing, mode: mode, held: held).run(
      from: forward.position, .back)
    if case .completed = back.ending, let last = back.steps.last {
      return whole(edit, .rolledBack(reasons: reasons), ending: last, of: forward)
    }
    let progress = SafeEditError.unfinishedSeries(held.series, back.position).seriesProgress
    return EditOutcome(
      .uncertain(reasons: reasons + [progress]), edit, entry: forward.steps.first?.entry,
      version: (try? liveConfiguration())?.configVersion,
      state: try? clusterState())
  }

  private func reason(for ending: SeriesOutcome.Ending) -> String {
    switch ending {
    case .stopped(let error): (error.objections + [error.description])[0]
    case .overtaken: "the file was changed by someone else"
    default: observer.interruption ?? "the next step was not confirmed"
    }
  }

  /// Returns the outcome of the whole change, after the step that was made or undone last.
  private func whole(
    _ edit: PreparedEdit, _ result: EditOutcome.Result, ending last: EditOutcome,
    of series: SeriesOutcome
  ) -> EditOutcome {
    var edit = edit
    if case .completed = series.ending {
      // Each step has raised `config_version`.
      edit = RuleAndHazardCheck(context: context, mode: mode).check(
        last.edit.candidate, over: edit.live, edit.snapshot, edit.state, addedLine: edit.addedLine)
    }
    return EditOutcome(
      result: result, edit: edit, entry: series.steps.first?.entry ?? last.entry,
      version: last.version, nodes: last.nodes, state: last.state,
      warnings: series.warnings + last.warnings)
  }
}
