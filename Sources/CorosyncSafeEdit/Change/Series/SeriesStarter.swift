import CorosyncConf
import CorosyncStore

/// Starts or resumes a series of changes, for a change that one reload can't make.
struct SeriesStarter: UsesEditContext {
  let context: EditContext
  let mode: PerChangeOptions

  private var records: SeriesRecordKeeper { SeriesRecordKeeper(context: context) }

  /// Plans the steps and makes them; returns nil if a single change is enough.
  func run(_ request: EditRequest) throws(SafeEditError) -> SeriesOutcome? {
    if !options.isDryRun { try ChangeRecovery(context: context, mode: mode).finishOpenChanges() }
    if let series = try records.open().first {
      guard try records.series(series, leadsToResultOf: request) else {
        throw try records.refusal(for: series)
      }
      guard options.isDryRun else { return try resume(series, .onward) }
      return SeriesOutcome(
        series.plan, at: try records.position(in: series) ?? 0, .dryRun, of: context)
    }
    var draft = try ChangePreparation(context: context, mode: mode).prepareAfterOpenChanges(request)
    guard draft.plan.isImpossibleInOneReload else { return nil }
    let choice = try ProxmoxFileChoice(context: context, mode: mode).choose()
    draft.caveats = choice.caveats
    guard let planned = draft.plan.migration else { return nil }
    let migration = try rethrowing(planned.get(), as: SafeEditError.migration)
    guard migration.steps.count > 1 else { return nil }
    let edit = draft.inSteps
    let plan = try ChangeSeries.Plan(migration.steps, of: edit, request, options)
    guard
      mode.confirmWithin == nil
        || !OtherMemberReader(context: context).nodes(changedBy: edit).isEmpty
    else {
      throw .edit(SingleChange.cannotWait)
    }
    guard edit.objections.isEmpty else { throw .refused(edit) }
    if options.isDryRun {
      return SeriesOutcome(plan, at: 0, .dryRun, of: context)
    }
    try checkOnAllNodes(migration.steps, of: edit, request, choice.context)
    let prepared = PreparedMigration(edit: edit, migration: migration)
    guard observer.confirm(prepared) else { throw .declined(edit) }
    let held = try records.begin(plan, from: edit.snapshot)
    var mode = mode.forcing(request.waivedChecks)
    mode.needsOwnCopies = plan.needsOwnCopies
    return SeriesStepLoop(context: context, mode: mode, held: held).run(from: 0, .onward)
  }

  /// Throws if a node objects to one of the steps.
  private func checkOnAllNodes(
    _ steps: [Migration.Step], of edit: PreparedEdit, _ request: EditRequest, _ context: EditContext
  ) throws(SafeEditError) {
    let mode = mode.forcing(request.waivedChecks)
    var edit = edit
    edit.steps = steps
    let check = IntermediateFileCheck(context: context, mode: mode)
    // Every node would repeat these.
    try check.refuse(edit, asksMachine: false)
    if let files = try FilesOfAllNodes(for: edit, request, context, mode, isRepeated: true) {
      return try files.checkSeries(edit)
    }
    try check.refuse(edit, asksMachine: true)
  }

  /// Continues a series, undoes it, or closes its record.
  func resume(
    _ series: ChangeSeries, _ direction: SeriesDirection
  ) throws(SafeEditError) -> SeriesOutcome {
    if let node = try records.nodeAtWork(on: series) { throw .seriesElsewhere(series, node: node) }
    guard let held = try rethrowing(store.journal.hold(series)) else { throw .seriesBusy(series) }
    defer { held.release() }
    if direction != .stay { try OpenChangeWait(context: context).awaitSharedFile() }
    guard let position = try records.position(in: series) else {
      return try records.end(held, at: 0, .overtaken)
    }
    if direction == .stay { return try records.end(held, at: position, .dropped) }
    guard cluster != nil else { throw .seriesNeedsCluster(series) }
    var mode = mode
    // Nobody is asked about the remaining steps, so they must be as safe as the user was told.
    mode.needsOwnCopies = direction == .onward && series.plan.needsOwnCopies
    return SeriesStepLoop(context: context, mode: mode, held: held).run(from: position, direction)
  }
}

extension ChangeSeries.Plan {
  init(
    _ steps: [Migration.Step], of edit: PreparedEdit, _ request: EditRequest, _ options: EditOptions
  )
    throws(SafeEditError)
  {
    guard steps.count <= ChangeSeries.limit else {
      throw .migration(.tooManySteps(steps.count, limit: ChangeSeries.limit))
    }
    self.init(
      purpose: request.command, titles: steps.map(\.title),
      contents: [edit.snapshot.bytes] + steps.map(\.bytes), user: request.user,
      login: request.login)
    needsOwnCopies = edit.caveats.isEmpty && !options.leavesOthers
  }
}
