import CorosyncConf
import CorosyncStore

/// A step that stops daemons, before which the checks of the job run again.
protocol StoppingStep: JobStep {
  /// Returns the machines on which the step stops a daemon.
  func stoppedMachines(_ context: JobContext) -> [Participant]

  /// Throws if this stop has become dangerous; by default only ``Job/repeatChecks(_:)`` decides.
  func checkBeforeStop(_ context: JobContext) throws(StepFailure)
}

extension StoppingStep {
  func checkBeforeStop(_ context: JobContext) throws(StepFailure) {}
}

/// The checks before a job stops a daemon. Its plan may be minutes old by then.
extension JobContext {
  /// The time in which a link or a vote may return after the job's previous step.
  private static let timeToRecover = Duration.seconds(5)

  /// Throws if a step must not begin; a job that has stopped nothing yet then counts as refused.
  func check(before step: any StoppingStep, of job: any Job) throws(StepFailure) {
    let machines = step.stoppedMachines(self)
    try refusingStop(on: machines) { () throws(StepFailure) in
      try refuseLosses(stopping: machines)
      try job.repeatChecks(self)
      try step.checkBeforeStop(self)
    }
  }

  /// Stops a service, unless the cluster has lost a member, a link or a vote since the plan.
  ///
  /// The service before this one may have taken minutes to stop.
  func stop(_ service: SystemService, on machines: [Participant]) throws(StepFailure) {
    try willStop(on: machines)
    try perform(ControlService(service, .stop), on: machines)
  }

  /// Makes the checks of ``stop(_:on:)`` for a caller that sends the request itself.
  func willStop(on machines: [Participant]) throws(StepFailure) {
    try refusingStop(on: machines) { () throws(StepFailure) in try refuseLosses(stopping: machines)
    }
    if !machines.isEmpty { hasStoppedDaemons = true }
  }

  private func refusingStop(on machines: [Participant], if check: () throws(StepFailure) -> Void)
    throws(StepFailure)
  {
    // Nothing may block a rollback or a final step.
    guard isInterruptible, !machines.isEmpty else { return }
    do {
      try check()
    } catch  where interruption == nil {
      hasRefusedStop = true
      throw mayHaveStoppedDaemons ? error : StepFailure(refused: error.error)
    }
  }

  private func refuseLosses(stopping machines: [Participant]) throws(StepFailure) {
    guard let earlier = views else {
      views = MemberViews(askingMembersOf: self)
      return
    }
    var losses: [Objection] = []
    _ = runner.machine.clock.poll(every: .milliseconds(300), within: Self.timeToRecover) {
      losses = MemberViews(askingMembersOf: self).losses(since: earlier, stopping: machines, self)
      return losses.isEmpty ? true : nil
    }
    guard losses.isEmpty else { throw StepFailure(losses) }
  }
}
