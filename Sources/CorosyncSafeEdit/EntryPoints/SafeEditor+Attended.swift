import CorosyncConf
import CorosyncStore

/// What comes before and after the ``ChangePipeline`` in the change of a command or a program.
extension SafeEditor {
  /// Makes a change on the machines of a renumbering; if there is none, on the members.
  ///
  /// If an earlier run of the same request has left work unfinished, continues that instead.
  func applyAttended(
    _ request: EditRequest, allowing methods: ChangeMethods,
    on renumbering: ObservedRenumbering? = nil, notesOfCopy: [String] = []
  ) throws(SafeEditError) -> ChangeOutcome {
    let restarts = methods.contains(.restart)
    var options = options
    options.requestOfUser = request
    let asking = SafeEditor(context.with(options: options))
    let editor = restarts ? asking.restarting : asking
    let restarter = restarts ? try ChangeRestarter(context, request) : nil
    if renumbering == nil {
      if let outcome = try editor.continueWork(of: request, methods, restarter) { return outcome }
      if let running = try FileOfQuoratePartition.find(for: request, editor.context) {
        return try editor.applyAttended(
          request.with(.copy(running.bytes)), allowing: [], notesOfCopy: [running.note])
      }
    }
    if case .restore(let id) = request.content {
      try rethrowing(ChangeToRestore(id, in: store))?.refuseIfImpossible(keepingLaterChanges: false)
    }
    let pipeline = ChangePipeline(
      context: editor.context, request: request, origin: .user, methods: methods,
      renumbering: renumbering, restarts: restarter, notesOfCopy: notesOfCopy)
    do {
      let (plan, file) = try pipeline.run()
      return finish(plan, after: file, restarter)
    } catch {
      guard let restart = restarter?.outcome(ofChangeEndedBy: error) else { throw error }
      return ChangeOutcome(restart: restart)
    }
  }

  /// This editor, with no node objecting to what a restart avoids.
  private var restarting: SafeEditor {
    // A change that is planned from the running file begins anew from the options.
    var options = options
    options.checks.forcedByCaller.formUnion(CheckName.avoidedByRestart)
    return SafeEditor(context.with(options: options).waiving(CheckName.avoidedByRestart))
  }

  /// Continues the series or the job of an earlier run of the same request; nil if there is none.
  private func continueWork(
    of request: EditRequest, _ methods: ChangeMethods, _ restarter: ChangeRestarter?
  ) throws(SafeEditError) -> ChangeOutcome? {
    if let restarter {
      // Without a running corosync here, a change would reach only this node's file. So it is
      // refused, even if an unfinished restart could go on.
      if cluster == nil { return ChangeOutcome(restart: .refused(JobContext.noCluster.error)) }
      if let job = try unfinishedStopOfAll(for: request) {
        return ChangeOutcome(restart: restarter.run(job, asks: true))
      }
    }
    let change = UnattendedChange(context: context, methods: methods)
    guard let series = try change.continueSeries(of: request) else { return nil }
    let file = FileOutcome.series(series)
    var outcome = ChangeOutcome(file: file)
    if file.isSuccess, let restarter {
      outcome = restarter.restartIfNeeded(after: file, asks: true)
    }
    outcome.tasksLeft = tasksLeft(afterFinishing: file)
    return outcome
  }

  /// Returns the job on record if that stops all nodes to give them the requested file.
  private func unfinishedStopOfAll(for request: EditRequest) throws(SafeEditError) -> ClusterJob? {
    // A record that can't be read is reported with those of other jobs.
    guard let record = try? jobFolder.record() else { return nil }
    let live = try liveConfiguration().document
    guard let wanted = try rethrowing(request.bytes(over: live, store.journal)) else { return nil }
    return ClusterJob.restart(of: record, with: configuration(wanted))
  }

  /// Runs the restart at the end of a plan, if there is one; returns the outcome of the whole plan.
  private func finish(_ plan: ChangePlan, after file: FileOutcome, _ restarter: ChangeRestarter?)
    -> ChangeOutcome
  {
    var outcome = ChangeOutcome(file: file)
    if file.isSuccess, let restarter { outcome = restarter.run(plan, after: file) }
    if plan.changesFile { outcome.plannedEdit = plan.edit }
    if outcome.isSuccess { outcome.tasksLeft = plan.edit.presentation?.review.afterwards ?? [] }
    return outcome
  }
}
