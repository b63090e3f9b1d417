import CorosyncConf
import CorosyncStore

/// Takes a change from the request to its outcome: observe, plan, check, ask, run.
struct PlanRunner: UsesEditContext {
  let context: EditContext
  private let request: EditRequest
  private let methods: ChangeMethods

  /// Nil unless a restart is allowed.
  private let restarter: ChangeRestarter?

  init(_ request: EditRequest, allowing methods: ChangeMethods, _ context: EditContext)
    throws(SafeEditError)
  {
    self.context = context
    self.request = request
    self.methods = methods
    restarter = methods.contains(.restart) ? try ChangeRestarter(context, request) : nil
  }

  /// Makes the change on the machines of a renumbering; if there is none, on the members.
  func run(_ renumbering: ObservedRenumbering? = nil) throws(SafeEditError) -> ChangeOutcome {
    if renumbering == nil, let outcome = try continueUnfinishedWork() { return outcome }
    var attempt = ChangeAttempt(announcesNodes: true)
    var confirmed: ChangePlan?
    for _ in 1...SingleChange.tries {
      // 1. Observe.
      var nodes: any ObservedNodes =
        if let renumbering { renumbering } else {
          try ObservedMembers(for: request, allowing: methods, attempt, context)
        }

      // 2. Plan. Most refusals happen here, before any other node is asked.
      let draft = try ChangePlan(for: nodes.situation, allowing: methods, options)

      // 3. Let every node check its part.
      guard var plan = try nodes.check(draft) else {
        attempt.scope = .allMembers
        continue
      }
      let restart: PreparedJob?
      do {
        restart = try restarter?.check(&plan)
      } catch {
        return ChangeOutcome(restart: .refused(error))
      }
      if options.isDryRun || !plan.changesFile {
        return finish(plan, after: try plan.preview(of: request, in: context), with: restart)
      }

      // 4. Ask.
      guard isCovered(plan, by: confirmed) || ask(plan) else { return try declined(plan) }
      confirmed = plan
      if let reason = observer.interruption { throw .interrupted(reason) }

      // 5. Run, unless another program was faster.
      if let file = try nodes.run(plan) { return finish(plan, after: file, with: restart) }
      attempt.startOver(after: nodes.situation)
    }
    throw .outrun(tries: SingleChange.tries)
  }

  /// Continues the series or the job of an earlier run of the same request; nil if there is none.
  private func continueUnfinishedWork() throws(SafeEditError) -> ChangeOutcome? {
    if let restarter {
      // The change would reach only this node's file, even if an unfinished restart could go on.
      if cluster == nil { return ChangeOutcome(restart: .refused(JobContext.noCluster.error)) }
      if let job = try unfinishedStopOfAll() {
        return ChangeOutcome(restart: restarter.run(job, asks: true))
      }
    }
    let change = UnattendedChange(context: context, methods: methods)
    guard let file = try change.continueSeries(of: request).map(FileOutcome.series) else {
      return nil
    }
    guard file.isSuccess, let restarter else { return ChangeOutcome(file: file) }
    return restarter.restartIfNeeded(after: file, asks: true)
  }

  private func unfinishedStopOfAll() throws(SafeEditError) -> ClusterJob? {
    // A record that can't be read is reported with those of other jobs.
    guard let record = try? jobFolder.record() else { return nil }
    let live = try liveConfiguration().document
    return try rethrowing(request.bytes(over: live, store.journal))
      .flatMap { ClusterJob.restart(of: record, with: configuration($0)) }
  }

  /// Operations mean the same for any content, so one answer is enough for them.
  private func isCovered(_ plan: ChangePlan, by confirmed: ChangePlan?) -> Bool {
    guard let confirmed, case .operations = request.content else { return false }
    return plan.nodes == confirmed.nodes && plan.edit.replacedEdits.isEmpty
      && plan.edit.restartNotes == confirmed.edit.restartNotes
      && plan.edit.delivery == confirmed.edit.delivery
  }

  private func ask(_ plan: ChangePlan) -> Bool {
    let edit = plan.edit
    if plan.phases.contains(.stopAll) {
      return observer.confirmRestart(
        PreparedRestart(edit: edit, notes: edit.restartNotes, wasAnnounced: false))
    }
    if let migration = plan.linkSteps {
      return observer.confirm(PreparedMigration(edit: edit, migration: migration))
    }
    return plan.nodes.isEmpty ? observer.confirm(edit) : observer.confirm(edit, on: plan.nodes)
  }

  private func declined(_ plan: ChangePlan) throws(SafeEditError) -> ChangeOutcome {
    guard plan.phases.contains(.stopAll) else { throw .declined(plan.edit) }
    return ChangeOutcome(restart: .declined)
  }

  private func finish(_ plan: ChangePlan, after file: FileOutcome, with restart: PreparedJob?)
    -> ChangeOutcome
  {
    guard file.isSuccess, let restarter else { return ChangeOutcome(file: file) }
    return restarter.run(plan, after: file, checkedJob: restart)
  }
}
