import CorosyncConf
import CorosyncStore
import SystemPackage

/// Checks and runs the phases of a plan that are restart jobs.
final class ChangeRestarter {
  private static let deviceTimeoutKey = "quorum.device.timeout"

  private var runner: JobRunner

  /// The stop of all nodes, or the restart of corosync-qdevice, with which the checked plan begins.
  ///
  /// Other restarts can be prepared only after the phases before them.
  private var firstJob: PreparedJob?

  /// The refused or failed restart that has ended the change before the file was written.
  private var failure: ChangeOutcome.Restart?

  private var hasAnnouncedJob = false

  /// Throws if the options keep the change from being final on all nodes.
  static func requireFinalChange(in context: EditContext) throws(SafeEditError) {
    let options = context.options
    guard options.isLoaded, !options.leavesOthers, context.perChange.confirmWithin == nil else {
      throw .impossible(
        "a restart requires a change that all nodes load without waiting for confirmation",
        instead: "make the change first, and restart when it is final")
    }
  }

  init(_ context: EditContext, _ request: EditRequest) throws(SafeEditError) {
    try Self.requireFinalChange(in: context)
    var options = context.options
    options.unifiesFiles = false
    options.checks.forcedByCaller.formUnion(request.waivedChecks)
    let store = context.store
    // On Proxmox VE the file in use depends on whether corosync runs, so the runner has to find it.
    let path = store.isOfProxmox ? nil : store.file.path.string
    runner = try rethrowing(
      JobRunner(
        for: request, path: path, state: store.journal.directory.path, options: options,
        observer: context.observer))
    runner.isPartOfChange = true
  }

  /// Returns a plan with the effects of its restarts; throws if one of them would be refused.
  func check(_ plan: ChangePlan) throws(SafeEditError) -> ChangePlan {
    do {
      return try plan.phases == [.stopAll] ? checkStopOfAll(plan) : checkRestarts(around: plan)
    } catch {
      failure = .refused(error)
      throw error
    }
  }

  private func checkStopOfAll(_ draft: ChangePlan) throws(SafeEditError) -> ChangePlan {
    let job = try runner.prepare(.restart(with: draft.edit))
    firstJob = job
    var plan = draft
    plan.edit = job.edit ?? plan.edit
    plan.edit.restarts.shown = job.shownPlan
    plan.checks.newLinks = plan.edit.checks.newLinks
    plan.checks.risks = plan.edit.checks.risks
    plan.checks.notes = plan.edit.checks.notes
    return plan
  }

  private func checkRestarts(around draft: ChangePlan) throws(SafeEditError) -> ChangePlan {
    var plan = draft
    firstJob = try deviceRestart(before: plan)
    plan.edit.restarts.beginWithDevice = firstJob != nil
    let endsWithRestart = plan.phases.last == .restart || plan.phases.last == .stopAll
    if endsWithRestart, !plan.edit.isUnchanged {
      let job = try runner.prepare(.restart(after: plan.edit))
      if job.hasWork { plan.edit.restarts.shown = job.shownPlan }
    }
    if let firstJob {
      let later = plan.edit.restarts.shown ?? ShownPlan()
      plan.edit.restarts.shown = later.adding(firstJob.shownPlan)
      plan.edit.pendingKeys?.device.removeAll { $0 == Self.deviceTimeoutKey }
    }
    return plan
  }

  /// Returns the restart of corosync-qdevice without which a reload would cost the device's vote.
  private func deviceRestart(before plan: ChangePlan) throws(SafeEditError) -> PreparedJob? {
    let changesTimeout = plan.edit.plan.steps.contains { $0.change.name == Self.deviceTimeoutKey }
    guard changesTimeout, plan.changesFile, plan.phases.last == .restart else { return nil }
    let job = try runner.prepare(.shortenDeviceTimeout(for: plan.edit))
    return job.hasWork ? job : nil
  }

  /// Makes the restart that has to come before the file is changed, if the plan has one.
  func run(before plan: ChangePlan) throws(SafeEditError) {
    guard plan.edit.restarts.beginWithDevice, let firstJob else { return }
    let restart = runPrepared(firstJob)
    if ChangeOutcome(restart: restart).isSuccess { return }
    failure = restart
    throw .objected([Objection(message: "corosync-qdevice was not restarted")])
  }

  /// Returns the outcome of the restart if that is why a change has thrown an error; otherwise nil.
  func outcome(ofChangeEndedBy error: SafeEditError) -> ChangeOutcome.Restart? {
    if case .declined(let edit) = error, edit.delivery == .whileStopped { return .declined }
    return failure
  }

  /// Runs the last phase of a plan if that is a restart, after its other phases have succeeded.
  func run(_ plan: ChangePlan, after file: FileOutcome) -> ChangeOutcome {
    let isDryRun = runner.options.isDryRun
    let hasEarlierPhases = plan.phases.count > 1
    let wasShownWithChange = plan.edit.restarts.shown != nil
    switch plan.phases.last {
    case .stopAll where isDryRun:
      // The job can't be tried, because a dry run of the earlier phases has not written their file.
      if hasEarlierPhases { return ChangeOutcome(file: file) }
      return ChangeOutcome(restart: run(.restart(with: plan.edit), asks: true))
    case .stopAll:
      if let firstJob { return ChangeOutcome(restart: runPrepared(firstJob)) }
      return ChangeOutcome(
        restart: prepareAndRun(.restart(with: plan.edit)), hasRestoredFiles: hasEarlierPhases)
    case .restart where isDryRun:
      let restart = run(.restart(after: plan.edit), asks: !wasShownWithChange)
      return ChangeOutcome(file: file, restart: restart)
    case .restart: return restartIfNeeded(after: file, asks: !wasShownWithChange)
    default: return ChangeOutcome(file: file)
    }
  }

  /// Restarts the nodes that need it, which they can tell only with the new file.
  func restartIfNeeded(after file: FileOutcome, asks: Bool) -> ChangeOutcome {
    announceJob(after: file)
    return ChangeOutcome(file: file, restart: run(.restart(onlyIfNeeded: true), asks: asks))
  }

  /// Starts the device that a change has added; unless it `asks`, the plan of that has announced it.
  func startDevice(addedTo former: Configuration, after file: FileOutcome?, asks: Bool)
    -> ChangeOutcome.Restart
  {
    if let file { announceJob(after: file) }
    let job = ClusterJob.startDevice(addedTo: former)
    return asks ? run(job, asks: true) : prepareAndRun(job)
  }

  /// Lets the observer show the outcome of the file before the first job that follows it.
  private func announceJob(after file: FileOutcome) {
    if runner.options.isDryRun || hasAnnouncedJob { return }
    hasAnnouncedJob = true
    runner.observer.report(.willRestart(after: file))
  }

  /// Shows a job and runs it; `asks` is false if the user has agreed to it along with the change.
  func run(_ job: ClusterJob, asks: Bool) -> ChangeOutcome.Restart {
    prepareAndRun(job) { prepared in
      guard prepared.hasWork else { return true }
      let plan = ChangePreview(
        runner.plan(of: prepared), of: .restart(prepared.shownPlan.daemons), edit: prepared.edit)
      if asks, !runner.options.isDryRun { return runner.observer.confirm(plan) }
      runner.observer.report(.planned(plan))
      return true
    }
  }

  private func prepareAndRun(
    _ job: ClusterJob, if isConfirmed: (any PreparedWork) -> Bool = { _ in true }
  ) -> ChangeOutcome.Restart {
    do {
      let prepared = try runner.prepareWork(for: job)
      return isConfirmed(prepared) ? runPrepared(prepared) : .declined
    } catch {
      return .refused(error)
    }
  }

  private func runPrepared(_ prepared: any PreparedWork) -> ChangeOutcome.Restart {
    do {
      let outcome = try prepared.run()
      if let refusal = outcome.refusal, !outcome.hasMadeSteps { return .refused(refusal) }
      return .ran(outcome)
    } catch {
      return .refused(error)
    }
  }
}
