import CorosyncConf
import CorosyncStore

/// Starts or resumes a series of changes, for a change that one reload can't make.
struct SeriesStarter: EditPart {
  let context: EditContext
  let mode: ChangeMode

  private var records: SeriesRecords { SeriesRecords(context: context) }

  /// Returns the change in steps; nil if a single change can make it.
  private func migration(of edit: PreparedEdit) throws(SafeEditError) -> PreparedMigration? {
    guard edit.plan.isImpossibleInOneReload else { return nil }
    switch try steps(of: edit) {
    case .success(let migration)? where migration.steps.count > 1:
      return PreparedMigration(edit: edit.inSteps, migration: migration)
    case .failure(let error)?: throw .migration(error)
    default: return nil
    }
  }

  /// Returns the steps of the plan.
  ///
  /// If the user has to confirm the change, the steps are planned so that they can be undone
  /// without the new network.
  private func steps(
    of edit: PreparedEdit
  ) throws(SafeEditError) -> Result<Migration, MigrationError>? {
    guard mode.confirmWithin != nil, case .success? = edit.plan.migration else {
      return edit.plan.migration
    }
    let isLoaded = edit.state?.loadedVersion == edit.live.configVersion
    let old = isLoaded ? edit.live : try running(besides: edit.live)
    let subject = HazardSubject(
      from: old, to: edit.candidate, cluster: edit.state,
      options: ContentCheck(context: context, mode: mode).ruleOptions)
    return Result { () throws(MigrationError) in
      try Migration(subject, rules: options.hazardRules, keepsOldNetwork: true)
    }
  }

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
    let draft = try ChangePreparation(context: context, mode: mode).prepareAfterOpenChanges(request)
    guard let prepared = try migration(of: draft) else { return nil }
    let edit = prepared.edit
    let plan = try ChangeSeries.Plan(prepared.migration.steps, from: edit.snapshot, request)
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
    guard observer.confirm(prepared) else { throw .declined(edit) }
    let held = try records.begin(plan, from: edit.snapshot)
    return SeriesStepRunner(context: context, mode: mode.forcing(request.waivedChecks), held: held)
      .run(from: 0, .onward)
  }

  /// Continues a series, undoes it, or closes its record.
  func resume(
    _ series: ChangeSeries, _ direction: SeriesDirection
  ) throws(SafeEditError) -> SeriesOutcome {
    if let node = try records.nodeAtWork(on: series) { throw .seriesElsewhere(series, node: node) }
    guard let held = try rethrowing(store.journal.hold(series)) else { throw .seriesBusy(series) }
    defer { held.release() }
    guard let position = try records.position(in: series) else {
      return try records.end(held, at: 0, .overtaken)
    }
    if direction == .stay { return try records.end(held, at: position, .dropped) }
    guard cluster != nil else { throw .seriesNeedsCluster(series) }
    return SeriesStepRunner(context: context, mode: mode, held: held).run(from: position, direction)
  }
}

extension ChangeSeries.Plan {
  init(
    _ steps: [Migration.Step], from snapshot: Snapshot, _ request: EditRequest
  ) throws(SafeEditError) {
    guard steps.count <= ChangeSeries.limit else {
      throw .migration(.tooManySteps(steps.count, limit: ChangeSeries.limit))
    }
    self.init(
      purpose: request.command, titles: steps.map(\.title),
      contents: [snapshot.bytes] + steps.map(\.bytes), user: request.user, login: request.login)
  }
}
