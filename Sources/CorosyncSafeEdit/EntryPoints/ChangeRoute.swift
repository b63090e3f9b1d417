import CorosyncConf
import CorosyncStore

/// Takes the change of a command or a program to its outcome: read, decide, ask, commit.
///
/// A cluster whose machines have new addresses already takes the ``RenumberingRoute``.
struct ChangeRoute: UsesEditContext {
  let context: EditContext
  private let request: EditRequest
  private let methods: ChangeMethods

  /// Nil unless the ``methods`` allow a restart.
  private var restarter: ChangeRestarter?

  /// See ``PlanReviewer/notesOfCopy``.
  private var notesOfCopy: [String] = []

  /// Makes a change; if an earlier run of the same request has left work unfinished, continues that.
  static func run(_ request: EditRequest, allowing methods: ChangeMethods, in context: EditContext)
    throws(SafeEditError) -> ChangeOutcome
  {
    let restarter = methods.contains(.restart) ? try ChangeRestarter(context, request) : nil
    let context = restarter == nil ? context : context.waivingWhatRestartAvoids
    var route = ChangeRoute(
      context: context, request: request, methods: methods, restarter: restarter)
    if let outcome = try route.continueWork() { return outcome }
    if let running = try FileOfQuoratePartition.find(for: request, context) {
      route = ChangeRoute(
        context: context, request: request.with(.copy(running.bytes)), methods: [],
        notesOfCopy: [running.note])
      if let outcome = try route.continueWork() { return outcome }
    }
    do {
      let (plan, file) = try route.changeFile()
      return route.finish(plan, after: file)
    } catch {
      guard let restart = route.restarter?.outcome(ofChangeEndedBy: error) else { throw error }
      return ChangeOutcome(restart: restart)
    }
  }

  /// Returns the plan with the outcome for the file; a restart at its end is still to be made.
  private func changeFile() throws(SafeEditError) -> (plan: ChangePlan, file: FileOutcome) {
    try request.refuseImpossibleRestore(in: store)
    let reviewer = PlanReviewer(
      context: context, request: request, methods: methods, notesOfCopy: notesOfCopy)
    var confirmation = PlanConfirmation(observer: observer, request: request)
    return try ChangeAttempt.repeating(request, from: .thisNode, in: context) {
      attempt throws(SafeEditError) in
      guard var members = try observe(in: attempt), let plan = try decide(for: &members, reviewer)
      else { return .needsAllMembers }

      if options.isDryRun || !plan.changesFile {
        if plan.changesFile { observer.report(.planned(plan.edit.preview)) }
        return .ended((plan, try plan.preview(of: request, in: context)))
      }
      try confirmation.ask(about: plan)
      if let reason = observer.interruption { throw .interrupted(reason) }
      // A job may have begun during the question, or during an earlier attempt.
      if !perChange.acceptsDifferentFiles { try refuseDuringJob() }

      try restarter?.run(before: plan)
      return members.end(with: try members.run(plan).map { (plan, $0) })
    }
  }

  /// Reads the situation; if nodes are missing, again with those that can be given the new file.
  private func observe(in attempt: ChangeAttempt) throws(SafeEditError) -> ObservedMembers? {
    let members = try ObservedMembers.read(for: request, allowing: methods, attempt, context)
    guard let situation = members?.situation, situation.work == .write,
      let state = situation.edit.state
    else { return members }
    let edit = situation.edit
    let stopsAll = methods.contains(.restart) && edit.plan.needsFullStop
    guard !stopsAll, edit.preflight.contains(where: { $0.check == .members }),
      let context = context.findingStoppedNodes(from: edit.live, to: edit.candidate, in: state)
    else { return members }
    return try ObservedMembers.read(for: request, allowing: methods, attempt, context)
  }

  /// Returns the plan that all nodes have checked; nil if the members have different files.
  private func decide(for members: inout ObservedMembers, _ reviewer: PlanReviewer)
    throws(SafeEditError) -> ChangePlan?
  {
    // Most refusals happen here, before any other node is asked.
    let draft = try members.plan()
    let review = try reviewer.review(draft, in: members.situation)
    guard
      var plan = try members.check(draft.warning(review.warningsOfMembers), announcingNodes: true)
    else { return nil }
    if let keys = reviewer.pendingKeys(after: plan) { plan.edit.pendingKeys = keys }
    if let restarter { plan = try restarter.check(plan) }
    return try reviewer.completing(plan, review)
  }

  /// Does what a plan has after the change of the file; returns the outcome of the whole plan.
  private func finish(_ plan: ChangePlan, after file: FileOutcome) -> ChangeOutcome {
    let supplied = supplyStoppedNodes(after: plan)
    var outcome = ChangeOutcome(file: file)
    if file.isSuccess { outcome = runJobs(of: plan, after: file) }
    outcome.suppliedNodes = supplied
    outcome = outcome.following(plan)
    // A command that is repeated after a kill has nothing left to write.
    if !plan.changesFile, request.isOfWholeFile { finishDevice(in: &outcome) }
    return outcome
  }

  private func supplyStoppedNodes(after plan: ChangePlan) -> SuppliedNodes {
    if plan.phases.contains(.reload) { return context.supplyStoppedNodes() }
    let recipients = options.isDryRun ? [] : plan.edit.stoppedNodes.recipients
    return StoppedNodeSupplier(context: context).supply(recipients)
  }

  /// Starts a new device, and makes the restart; the outcome has the last job that had work.
  private func runJobs(of plan: ChangePlan, after file: FileOutcome) -> ChangeOutcome {
    guard let start = plan.deviceStart, !options.isDryRun else {
      return restarter?.run(plan, after: file) ?? ChangeOutcome(file: file)
    }
    func startingDevice(after outcome: ChangeOutcome) -> ChangeOutcome {
      var outcome = outcome
      outcome.restart = DeviceStarter(context: context, request: request, restarter: restarter)
        .start(addedTo: plan.edit.live, after: outcome.file, asks: false)
      return outcome
    }
    guard let restarter else { return startingDevice(after: ChangeOutcome(file: file)) }
    if start == .afterRestart || plan.phases.contains(.stopAll) {
      let restarted = restarter.run(plan, after: file)
      return restarted.isSuccess ? startingDevice(after: restarted) : restarted
    }
    // The members may need the vote of the device while one of them restarts.
    let started = startingDevice(after: ChangeOutcome(file: file))
    guard started.isSuccess else { return started }
    let restarted = restarter.run(plan, after: file)
    if case .ran(let job) = restarted.restart, job.result == .unchanged { return started }
    return restarted
  }

  /// Starts the device that an earlier run has added, or names what is left to do for it.
  private func finishDevice(in outcome: inout ChangeOutcome) {
    let starter = DeviceStarter(context: context, request: request, restarter: restarter)
    guard outcome.isSuccess, let (former, review) = starter.unstartedDevice() else { return }
    guard review.deviceStart != nil else {
      outcome.tasksLeft += review.shown.afterwards
      return
    }
    outcome.restart = starter.start(addedTo: former, after: outcome.file, asks: true)
  }

  // MARK: Unfinished work

  /// Continues the series or the job of an earlier run of the same request; nil if there is none.
  ///
  /// Throws if other work is unfinished.
  private func continueWork() throws(SafeEditError) -> ChangeOutcome? {
    if let restarter {
      // Without a running corosync here, a change would reach only this node's file. So it is
      // refused, even if an unfinished restart could go on.
      if cluster == nil { return ChangeOutcome(restart: .refused(JobContext.noCluster.error)) }
      if let job = try unfinishedStopOfAll() {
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
    outcome.suppliedNodes = context.supplyStoppedNodes()
    outcome.file = outcome.file?.adding(outcome.suppliedNodes.warnings)
    finishDevice(in: &outcome)
    outcome.tasksLeft = SafeEditor(context)
      .tasksLeft(afterFinishing: file, besides: outcome.suppliedNodes)
    return outcome
  }

  /// Returns the job on record if that stops all nodes to give them the requested file.
  private func unfinishedStopOfAll() throws(SafeEditError) -> ClusterJob? {
    // A record that can't be read is reported with those of other jobs.
    guard let record = try? jobFolder.record() else { return nil }
    let live = try liveConfiguration().document
    guard let wanted = try rethrowing(request.bytes(over: live, store.journal)) else { return nil }
    return ClusterJob.restart(of: record, with: configuration(wanted))
  }
}

extension EditContext {
  /// This context, with no node objecting to what a restart avoids.
  fileprivate var waivingWhatRestartAvoids: EditContext {
    // A change that is planned from the running file begins anew from the options.
    var options = options
    options.checks.forcedByCaller.formUnion(CheckName.avoidedByRestart)
    return with(options: options).waiving(CheckName.avoidedByRestart)
  }
}
