/// The step that makes machines start a service when they boot.
struct EnableService: JobStep {
  let service: SystemService
  let machines: (JobContext) -> [Participant]
  let former: ServiceStatesBeforeJob

  var title: String { "enable \(service) at boot" }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    try context.states(of: machines(context), services: [service])
      .allSatisfy { $0.state[service].isEnabled }
  }

  func run(_ context: JobContext) throws(StepFailure) {
    try context.perform(ControlService(service, .enable), on: machines(context))
  }

  func needsUndo(_ context: JobContext) -> Bool { !formerlyDisabled(context).isEmpty }

  func undo(_ context: JobContext) throws(StepFailure) {
    try context.perform(ControlService(service, .disable), on: formerlyDisabled(context))
  }

  private func formerlyDisabled(_ context: JobContext) -> [Participant] {
    former.machines(machines(context), where: service) { !$0.isEnabled }
  }
}
