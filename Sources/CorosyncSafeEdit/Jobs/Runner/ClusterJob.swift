/// A job that you can ask a ``JobRunner`` for, before its machines are checked.
public struct ClusterJob: Sendable {
  /// The request in a form that is equal if the same is asked for again.
  let subject: String

  /// The machines, if they are known without a running cluster.
  var machines: [Participant] = []

  /// True if a repair does the work in a cluster that has fallen apart.
  var restartsAllNodes = false

  /// Connects to the machines, checks them and returns the plan; changes nothing.
  let plan: @Sendable (JobContext) throws(StepFailure) -> JobPlan
}

/// A job that has passed its checks.
struct JobPlan {
  let job: any Job

  /// What the user is told about the job, besides its steps, its daemons and its change of the file.
  var shown = ShownPlan()

  /// The dry run of the job's change of the file; nil if there is none.
  var change: EditOutcome?

  var rehearsal = Rehearsal.firstChange

  /// The nodes that are neither members nor machines of the job; nil until they are asked.
  var stoppedNodes: StoppedNodes?

  /// True if the steps that can be undone were made by a program that left no record.
  var isPastReturn = false

  /// The reason why the job has nothing to do, as one clause; nil if it has.
  var whyUnchanged: String?
}
