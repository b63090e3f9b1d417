import CorosyncConf
import CorosyncStore

/// The change of a command or a program: the ``ChangePipeline``, with a review, the question to the
/// user, and a restart.
struct AttendedChange: UsesEditContext {
  let context: EditContext
  private let request: EditRequest
  private let methods: ChangeMethods

  /// Nil unless a restart is allowed.
  private let restarter: ChangeRestarter?

  /// The job of the current plan, if the check of its restart has prepared that already.
  private var checkedRestart: PreparedJob?

  /// True if the machines were renumbered first, so that the change must not be refused for its meaning.
  private var isOfRenumbering = false

  /// The notes for the plan of a copy that takes the place of the user's request.
  private var notesOfCopy: [String] = []

  /// The plan to which the user has agreed in an earlier attempt.
  private var confirmed: ChangePlan?

  init(_ request: EditRequest, allowing methods: ChangeMethods, _ context: EditContext)
    throws(SafeEditError)
  {
    self.context = methods.contains(.restart) ? Self.restartingDevice(context) : context
    self.request = request
    self.methods = methods
    restarter = methods.contains(.restart) ? try ChangeRestarter(context, request) : nil
  }

  /// Returns a context in which no node objects to what a restart of corosync-qdevice avoids.
  private static func restartingDevice(_ context: EditContext) -> EditContext {
    // A change that is planned from the running file begins anew from the options.
    var options = context.options
    options.forcedChecks.insert(.deviceTimeoutLowered)
    return context.with(options: options).waiving([.deviceTimeoutLowered])
  }

  /// Makes the change on the machines of a renumbering; if there is none, on the members.
  func run(_ renumbering: ObservedRenumbering? = nil) throws(SafeEditError) -> ChangeOutcome {
    if renumbering == nil, let outcome = try continueUnfinishedWork() { return outcome }
    if renumbering == nil, let running = try FileOfQuoratePartition(for: request, context) {
      var copy = try AttendedChange(request.with(.copy(running.bytes)), allowing: [], context)
      copy.notesOfCopy = [running.note]
      return try copy.run()
    }
    if case .restore(let id) = request.content {
      try rethrowing(ChangeToRestore(id, in: store))?.refuseIfImpossible(keepingLaterChanges: false)
    }
    var supervisor = self
    supervisor.isOfRenumbering = renumbering != nil
    let pipeline = ChangePipeline(
      context: context, request: request, methods: methods, renumbering: renumbering)
    return try pipeline.run(from: ChangeAttempt(announcesNodes: true), under: supervisor)
  }

  /// Continues the series or the job of an earlier run of the same request; nil if there is none.
  private func continueUnfinishedWork() throws(SafeEditError) -> ChangeOutcome? {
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
    outcome.tasksLeft = SafeEditor(context).tasksLeft(afterFinishing: file)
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

extension AttendedChange: PlanSupervisor {
  func review(_ plan: ChangePlan) throws(SafeEditError) -> ShownPlan? {
    // The copy of another node's file only catches up with changes that the cluster has made.
    if case .copy = request.content {
      var shown = ShownPlan()
      shown.notes = notesOfCopy
      return shown
    }
    guard plan.changesFile else { return nil }
    var change = ReviewedChange(plan.edit, besides: request.work, context)
    change.restartsCorosync = methods.contains(.restart)
    // The nodes of a machine's first file are not added to a cluster, nor is the example's removed.
    let isFirstFile = plan.edit.isForNextStart && plan.edit.live.isExample
    let review = isFirstFile ? DeviceReview(change).review : ChangeReview(of: change)
    let bringsNodesTogether = isOfRenumbering || options.unifiesFiles
    let onlyLoadsFile = plan.phases.contains(.reload)
    if change.isLoaded, !bringsNodesTogether, !onlyLoadsFile {
      try review.refuseObjections(except: perChange.forced)
    }
    var shown = review.withoutRefusal
    if change.isLoaded, !isOfRenumbering { shown.afterwards += plan.edit.tasksForAbsentNodes }
    shown.warn([warningOfOlderCopy(in: plan.edit)].compactMap(\.self))
    return shown
  }

  /// Returns nil unless a file of unknown origin undoes the last change, and does not own the cluster.
  private func warningOfOlderCopy(in edit: PreparedEdit) -> String? {
    guard case .candidate(let bytes, base: nil) = request.content, request.versionRole != .ignored
    else { return nil }
    return OutdatedBaseCheck(localNode: localNode)
      .warning(about: configuration(bytes), edit.live, edit.snapshot)
  }

  func complete(_ plan: inout ChangePlan, with review: ShownPlan?) {
    guard plan.changesFile else { return }
    plan.edit.review = review
    plan.edit.isOfWholeFile = request.isOfWholeFile
    if cluster != nil || isOfRenumbering {
      plan.edit.workloads = localNode.setup.machine?.workloads()
    }
  }

  /// Throws if the pmxcfs of a Proxmox VE member is in no state for a change; returns warnings.
  func checkMembers(for plan: ChangePlan) throws(SafeEditError) -> [String] {
    guard store.backend.distributes, !role.isPreview, !plan.phases.isEmpty else { return [] }
    // A record that can't be read is reported with those of other jobs.
    let isMoveUnfinished = (try? jobFolder.record())?.repair?.move != nil
    // Only new work is checked; a move that has begun must go on whatever pmxcfs does.
    if isMoveUnfinished { return [] }
    return try context.pmxcfsMemberCheck.run(keeping: plan.edit.candidate.nodeIDs)
  }

  /// Adds the keys that will wait for a restart to a plan; returns an outcome if the restart is
  /// refused.
  mutating func check(_ plan: inout ChangePlan) -> ChangeOutcome? {
    do {
      let isDaemonRunning = plan.edit.state != nil
      if plan.changesFile, isDaemonRunning, plan.edit.pendingKeys == nil {
        plan.edit.pendingKeys = context.restartForecast.keys(after: plan.edit)
      }
      checkedRestart = try restarter?.check(&plan)
      return nil
    } catch {
      return ChangeOutcome(restart: .refused(error))
    }
  }

  func showWithoutAsking(_ plan: ChangePlan) { observer.ofPlans?.show(plan.edit) }

  /// Returns nil if the user agrees to the plan.
  ///
  /// Otherwise a stop of all nodes returns its outcome, and any other plan throws.
  mutating func ask(about plan: ChangePlan) throws(SafeEditError) -> ChangeOutcome? {
    if isConfirmedAlready(plan) || userConfirms(plan) {
      confirmed = plan
      return nil
    }
    guard plan.phases.contains(.stopAll) else { throw .declined(plan.edit) }
    return ChangeOutcome(restart: .declined)
  }

  func begin(_ plan: ChangePlan) -> ChangeOutcome? {
    restarter?.run(before: plan, checkedJob: checkedRestart)
  }

  func finish(_ plan: ChangePlan, after file: FileOutcome) -> ChangeOutcome {
    var outcome = ChangeOutcome(file: file)
    if file.isSuccess, let restarter {
      outcome = restarter.run(plan, after: file, checkedJob: checkedRestart)
    }
    if plan.changesFile { outcome.plannedEdit = plan.edit }
    if outcome.isSuccess { outcome.tasksLeft = plan.edit.review?.afterwards ?? [] }
    return outcome
  }

  /// True if the user has agreed to the same plan in an attempt that another change has overtaken.
  ///
  /// That counts only for operations. Even they can mean something else for the new content of the
  /// file, as when the next free link has another number.
  private func isConfirmedAlready(_ plan: ChangePlan) -> Bool {
    guard let confirmed, case .operations = request.content else { return false }
    guard plan.edit.replacedEdits.isEmpty else { return false }
    return plan.nodes == confirmed.nodes && plan.edit.restart == confirmed.edit.restart
      && plan.edit.delivery == confirmed.edit.delivery
      && plan.edit.hasSameChangesAndFindings(as: confirmed.edit)
  }

  private func userConfirms(_ plan: ChangePlan) -> Bool {
    let edit = plan.edit
    if plan.phases.contains(.stopAll) {
      return observer.confirmRestart(
        PreparedRestart(
          edit: edit, plan: edit.restart ?? ShownPlan(), preview: edit.preview, wasAnnounced: false)
      )
    }
    if let migration = plan.linkSteps {
      return observer.confirm(PreparedMigration(edit: edit, migration: migration))
    }
    return plan.nodes.isEmpty ? observer.confirm(edit) : observer.confirm(edit, on: plan.nodes)
  }
}

extension PreparedEdit {
  /// Findings are compared by their text, because their places move with other changes of the file.
  fileprivate func hasSameChangesAndFindings(as other: PreparedEdit) -> Bool {
    plan.steps == other.plan.steps
      && steps.map(\.title) == other.steps.map(\.title)
      && plan.hazards.map(\.message) == other.plan.hazards.map(\.message)
      && newFindings.map(\.message) == other.newFindings.map(\.message)
      && warningsOfChecks == other.warningsOfChecks && review == other.review
  }
}
