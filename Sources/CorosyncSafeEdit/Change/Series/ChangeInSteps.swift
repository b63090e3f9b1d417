import CorosyncConf
import CorosyncStore

/// Begins and resumes changes that take steps, and decides what happens if a step fails.
struct ChangeInSteps: UsesEditContext {
  let context: EditContext

  private var records: SeriesRecordKeeper { context.seriesRecords }

  /// Makes the steps of a change that all nodes have checked, and that the user has confirmed.
  func run(_ edit: PreparedEdit, _ kind: ChangePlan.SeriesKind, _ request: EditRequest)
    throws(SafeEditError) -> FileOutcome
  {
    // If the user was promised an automatic rollback, every step must have one.
    let context = context.adjusting { $0.needsOwnCopies = edit.delivery.promisesRollback }
    func begin() throws(SafeEditError) -> SeriesStepLoop {
      var plan = try ChangeSeries.Plan(edit, request, options)
      // The user takes these steps for one change, which must never become final unconfirmed.
      if kind == .pingTimers { plan.secondsToConfirm = perChange.confirmWithin }
      return SeriesStepLoop(context: context, held: try records.begin(plan, from: edit.snapshot))
    }
    switch kind {
    case .links: return .series(runOrPause(try begin()))
    case .votes, .pingTimers: return .single(try runOrRollBack(begin(), edit))
    case .encryption:
      // The journal entries of the steps are enough; a record of a series would block other changes.
      let writer = SeriesStepWriter(context: context)
      return .single(try writer.write(edit.bytes, over: edit.snapshot.bytes, by: request))
    }
  }

  /// Continues a series whose command was given again; a dry run only says how far it has got.
  func resumeOrPreview(_ series: ChangeSeries) throws(SafeEditError) -> SeriesOutcome {
    guard options.isDryRun else { return try resume(series, .onward) }
    let position = try records.position(in: series)
    observer.report(.planned(ChangePreview(planToResume(series, at: position, going: .onward))))
    return SeriesOutcome(series.plan, at: position ?? 0, .dryRun, of: localNode)
  }

  /// Continues a series, undoes it, or closes its record.
  func resume(
    _ series: ChangeSeries, _ direction: SeriesDirection
  ) throws(SafeEditError) -> SeriesOutcome {
    if let node = try records.nodeAtWork(on: series) { throw .seriesElsewhere(series, node: node) }
    guard let held = try rethrowing(store.journal.hold(series)) else { throw .seriesBusy(series) }
    defer { held.release() }
    if direction != .stay { try context.openChangeWait.awaitSharedFile() }
    let position = try records.position(in: series)
    // The position is nil if someone else has changed the file, and `stay` only closes the record.
    let makesSteps = position != nil && direction != .stay
    if makesSteps, cluster == nil { throw .seriesNeedsCluster(series) }
    observer.report(.planned(ChangePreview(planToResume(series, at: position, going: direction))))
    guard let position else { return try records.end(held, at: 0, .overtaken) }
    if direction == .stay { return try records.end(held, at: position, .dropped) }
    // If the user was promised an automatic rollback, every remaining step must have one.
    let needsOwnCopies = direction == .onward && series.plan.needsOwnCopies
    let context = context.adjusting { perChange in
      perChange.needsOwnCopies = needsOwnCopies
      if position < series.plan.stepToConfirm {
        perChange.confirmWithin = perChange.confirmWithin ?? series.plan.secondsToConfirm
      }
    }
    let loop = SeriesStepLoop(context: context, held: held)
    let outcome = loop.run(from: position, direction)
    return outcome.isFirstStepRolledBack ? discarding(outcome, held) : outcome
  }

  /// Removes the temporary ping timers of a change that the user has just confirmed.
  ///
  /// The confirmation stands whatever happens here, so the observer only gets a warning.
  func finish(confirmed series: ChangeSeries) {
    guard series.plan.stepToConfirm < series.plan.titles.count else { return }
    let reasons: [String]
    do throws(SafeEditError) {
      if try records.keepsTemporaryPings(series) {
        return observer.report(.leftover(series.plan.warningOfTemporaryPings))
      }
      // All nodes of the change have just confirmed it, so the user has forced it past any others.
      let context = context.with(observer: SilentObserver()).waiving([.members, .quorum])
      let outcome = try ChangeInSteps(context: context).resume(series, .onward)
      switch outcome.ending {
      case .completed: return
      case .overtaken: return observer.report(.leftover(series.plan.warningOfTemporaryPings))
      default: reasons = outcome.reasons
      }
    } catch .seriesBusy, .seriesElsewhere {
      // The program that has waited for the confirmation goes on by itself.
      return
    } catch {
      reasons = [error.problem]
    }
    observer.report(
      .leftover(
        "the temporary ping timers could not be removed: \(reasons.joined(separator: "; ")); "
          + "to try again: \(here: "corosync-edit recover")"))
  }

  // MARK: After a failure

  /// Makes the steps; if one fails, the record stays, unless no step is applied.
  private func runOrPause(_ loop: SeriesStepLoop) -> SeriesOutcome {
    defer { loop.held.release() }
    let outcome = loop.run(from: 0, .onward)
    if case .stopped = outcome.ending, outcome.position == 0 {
      return discarding(outcome, loop.held)
    }
    return outcome.isFirstStepRolledBack ? discarding(outcome, loop.held) : outcome
  }

  /// Closes a series that has changed nothing, so that it does not block a corrected command.
  private func discarding(_ outcome: SeriesOutcome, _ held: HeldSeries) -> SeriesOutcome {
    var outcome = outcome
    let failures = records.close(held)
    outcome.warnings += failures
    outcome.wasDiscarded = failures.isEmpty
    return outcome
  }

  /// Makes all steps or none, so that they are one change for the caller.
  private func runOrRollBack(_ loop: SeriesStepLoop, _ edit: PreparedEdit) throws(SafeEditError)
    -> EditOutcome
  {
    defer { loop.held.release() }
    let forward = loop.run(from: 0, .onward, waitsForConfirmation: false)
    // If the series has ended before its first step had an outcome, nothing was written.
    guard let last = forward.lastStep else {
      _ = records.close(loop.held)
      if case .stopped(let error) = forward.ending { throw error }
      throw .interrupted(reason(for: forward.ending))
    }
    switch (forward.ending, last.result) {
    case (.failed, .rolledBack) where forward.position == 0:
      // The first step has rolled itself back, so nothing is left to undo.
      return last.adding(records.close(loop.held))
    case (.failed, .rolledBack(let reasons)): return rollBack(forward, of: loop, edit, for: reasons)
    // Either all steps are made, or one has failed without a clean rollback, which is left as it
    // is.
    case (.failed, _), (.completed, _):
      return outcomeOfWholeChange(edit, last.result, ending: last, of: forward).explained(
        by: last.failureAccount)
    default:
      // The series has stopped between two steps.
      let reasons = [reason(for: forward.ending)]
      let isPaused = if case .paused = forward.ending { true } else { false }
      observer.report(
        .rollingBack(reasons, isInterruption: isPaused && observer.interruption != nil))
      return rollBack(forward, of: loop, edit, for: reasons)
    }
  }

  /// Undoes the steps that `forward` has made; the user can't interrupt that.
  private func rollBack(
    _ forward: SeriesOutcome, of loop: SeriesStepLoop, _ edit: PreparedEdit, for reasons: [String]
  ) -> EditOutcome {
    let undoing = loop.context.with(
      observer: ConfirmedObserver(base: observer, isInterruptible: false))
    let back = SeriesStepLoop(context: undoing, held: loop.held)
      .run(from: forward.position, .back)
    if case .completed = back.ending, let last = back.steps.last {
      return outcomeOfWholeChange(edit, .rolledBack(reasons: reasons), ending: last, of: forward)
        .adding(forward.failedStep?.warnings ?? [])
    }
    let progress = SafeEditError.unfinishedSeries(loop.held.series, back.position).seriesProgress
    let outcome = EditOutcome(
      .uncertain(reasons: reasons + back.reasons + [progress]), edit,
      entry: forward.steps.first?.entry,
      version: (try? liveConfiguration())?.configVersion,
      state: try? clusterState())
    return outcome.explained(
      by: FailureAccount(
        ofRollbackFor: reasons, failures: back.reasons, state: [progress], nextStep: .recover))
  }

  /// Returns why a series has stopped between two steps, as one clause.
  private func reason(for ending: SeriesOutcome.Ending) -> String {
    switch ending {
    case .stopped(let error): error.objections.first ?? error.problem
    case .overtaken: "the file was changed by someone else"
    default: observer.interruption ?? "the next step was not confirmed"
    }
  }

  /// Returns the outcome of the whole change, after the step that was made or undone last.
  private func outcomeOfWholeChange(
    _ edit: PreparedEdit, _ result: EditOutcome.Result, ending last: EditOutcome,
    of series: SeriesOutcome
  ) -> EditOutcome {
    var edit = edit
    // A change that waits for `confirm` may still have its temporary ping timers.
    if case .completed = series.ending, series.position == series.series.titles.count {
      edit = context.contentCheck.check(
        edit, endingWith: last.edit.candidate)
    }
    return EditOutcome(
      result: result, edit: edit, entry: series.steps.first?.entry ?? last.entry,
      version: last.version, nodes: last.nodes,
      lostNodes: last.isRollbackHeld ? last.lostNodes : [],
      isConfirmableOnAllNodes: last.isConfirmableOnAllNodes, quorumChange: last.quorumChange,
      state: last.state, warnings: series.warnings + last.warnings)
  }
}

extension ChangeSeries.Plan {
  init(_ edit: PreparedEdit, _ request: EditRequest, _ options: EditOptions) throws(SafeEditError) {
    let steps = edit.steps
    guard steps.count <= ChangeSeries.limit else {
      throw .migration(.tooManySteps(steps.count, limit: ChangeSeries.limit))
    }
    self.init(
      purpose: request.command, titles: steps.map(\.title),
      contents: [edit.snapshot.bytes] + steps.map(\.bytes), user: request.user,
      login: request.login)
    needsOwnCopies = edit.delivery.promisesRollback && !options.leavesOthers
    logins = options.reach?.loginsToRecord ?? [:]
  }
}
