import CorosyncStore
import FoundationEssentials

/// Work on several machines, as a list of steps.
///
/// A job is stored in its record, so it has all that another program needs to finish or undo it.
protocol Job: Codable, Sendable {
  /// The name of the type in records and in JSON.
  static var name: String { get }

  /// The steps that are undone, the last one first, if one of them fails.
  var steps: [any JobStep] { get }

  /// The steps that follow; from the first of them on, the job only goes forward.
  var finalSteps: [any JobStep] { get }

  /// The first of ``steps`` that stay done through the final steps; by default all of them.
  var lastingSteps: [any JobStep] { get }

  /// True if the job stops corosync on members, so that it must go on without one; by default false.
  var stopsMembers: Bool { get }

  /// Nil, the default, unless the job gives stopped nodes a new key.
  var keyRenewal: KeyRenewal? { get }

  /// Repeats the checks of the plan that still apply, before a job is resumed or stops a daemon.
  ///
  /// A failure rolls the job back. Checks that the steps make anyway need not be repeated here.
  func repeatChecks(_ context: JobContext) throws(StepFailure)

  /// Returns what it costs to resume the job without the machines that the user has left out.
  func warningsWithFewerMachines(_ context: JobContext) -> [String]

  /// Returns a likely cause if a machine does not answer during the final steps; by default nil.
  func causeOfSilence(of machine: Participant) -> Objection?

  /// Returns the state after the job was undone as one clause; nil if all machines are as before.
  func summaryOfUndoing(_ context: JobContext) -> String?

  /// Returns warnings of what the job leaves behind when its record is closed, whatever the result.
  func leftovers(_ context: JobContext) -> [Objection]

  /// Does what may fail without harm for the job, after the last step; returns warnings.
  func finish(_ context: JobContext) -> [Objection]

  /// Returns the result of the finished job as one clause; `names` are those of its machines.
  func summary(on names: [String]) -> String
}

extension Job {
  var finalSteps: [any JobStep] { [] }
  var lastingSteps: [any JobStep] { steps }
  var stopsMembers: Bool { false }
  var keyRenewal: KeyRenewal? { nil }
  func repeatChecks(_ context: JobContext) throws(StepFailure) {}
  func warningsWithFewerMachines(_ context: JobContext) -> [String] { [] }
  func leftovers(_ context: JobContext) -> [Objection] { [] }
  func causeOfSilence(of machine: Participant) -> Objection? { nil }
  func summaryOfUndoing(_ context: JobContext) -> String? { nil }
  func finish(_ context: JobContext) -> [Objection] { [] }
}

/// A step of a job.
///
/// A program can die at any moment, so `run` and `undo` must work from any state in between.
protocol JobStep {
  /// The title, in the imperative.
  var title: String { get }

  /// The contents that the step makes the members reload, in their order; by default none.
  var reloadedContents: [Data] { get }

  /// Returns the daemons that the step stops and starts; by default none.
  func daemons(_ context: JobContext) -> [DaemonEffect]

  /// Returns true if nothing of the step is left to do; asks the machines, not the record.
  ///
  /// This must stay true through the later steps of the same list, because the runner asks all of
  /// them again at its end, and after an interruption.
  func isDone(_ context: JobContext) throws(StepFailure) -> Bool

  func run(_ context: JobContext) throws(StepFailure)

  /// Returns only when nothing of the step is left on any machine.
  func undo(_ context: JobContext) throws(StepFailure)

  /// Returns false if the step leaves nothing to undo, so that a rollback skips it; by default true.
  ///
  /// Such a step can look done before it has run, so it is reported as done only after the earlier
  /// steps.
  func needsUndo(_ context: JobContext) -> Bool

  /// The voter that ``undo(_:)`` stops; by default none.
  var voterStoppedByUndo: JobUndoCheck.Voter? { get }

  /// True if ``undo(_:)`` is that of the step before, and is called once for both; by default false.
  var sharesUndoWithPreviousStep: Bool { get }
}

extension JobStep {
  var reloadedContents: [Data] { [] }
  func daemons(_ context: JobContext) -> [DaemonEffect] { [] }
  func needsUndo(_ context: JobContext) -> Bool { true }
  var voterStoppedByUndo: JobUndoCheck.Voter? { nil }
  var sharesUndoWithPreviousStep: Bool { false }
}

/// A step that is never undone: a final step, a wait, or one whose result may stay.
protocol JobStepWithoutUndo: JobStep {}

extension JobStepWithoutUndo {
  func needsUndo(_ context: JobContext) -> Bool { false }
  func undo(_ context: JobContext) throws(StepFailure) {}
}

extension JobRecord {
  /// All kinds of jobs.
  private static var kinds: [any Job.Type] {
    [
      JoinClusterJob.self, LeaveClusterJob.self, RenewKeyJob.self, RestartClusterJob.self,
      RestartDeviceJob.self, SeparateNodeJob.self, SetUpDeviceJob.self,
      ShortenDeviceTimeoutJob.self,
    ]
  }

  /// The job of the record; nil if another version of this program has written it.
  var job: (any Job)? {
    Self.kinds.first { $0.name == kind }.flatMap { try? JSONReader.decode($0, from: details) }
  }
}
