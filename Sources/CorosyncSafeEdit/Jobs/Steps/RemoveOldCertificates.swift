/// The step that makes new certificates of the quorum device final.
struct RemoveOldCertificates: JobStepWithoutUndo {
  let machines: (JobContext) -> [Participant]
  let title = "remove the old certificates"

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    try context.outputs(of: DeviceTask.readUnverified, on: machines(context)).allSatisfy(\.isEmpty)
  }

  func run(_ context: JobContext) throws(StepFailure) {
    try context.perform(DeviceTask.keep, on: machines(context))
  }
}
