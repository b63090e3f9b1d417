/// The step that gives Pacemaker the cluster's new name.
///
/// Pacemaker copies corosync's name only into a CIB that has none. Rules can test the name, so this
/// step comes before the forecast that decides whether maintenance mode may end.
struct RenameClusterInPacemaker: JobStepWithoutUndo {
  let job: RestartClusterJob
  let name: String
  let title = "set the new cluster-name in Pacemaker's CIB"

  /// One of the members that run Pacemaker; empty if the user has left out all of them.
  private func machines(_ context: JobContext) -> [Participant] {
    Array(job.machines(context.members, running: .pacemaker).prefix(1))
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    if machines(context).isEmpty { return true }
    let facts: PacemakerFacts = try context.askPacemaker(.readFacts, on: machines(context))
    return facts.clusterName == name
  }

  func run(_ context: JobContext) throws(StepFailure) {
    try context.perform(PacemakerTask.setClusterName(name), on: machines(context))
  }
}
