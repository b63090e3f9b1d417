/// The result of ``SafeEditor/apply(_:allowing:)-(EditRequest,_)``.
public struct ChangeOutcome: Sendable {
  /// The result of the restart that a change was allowed to make.
  public indirect enum Restart: Sendable {
    /// The job has run; its result is `unchanged` if no node needed a restart.
    case ran(JobOutcome)

    /// No node was restarted, for this reason.
    case refused(SafeEditError)

    /// The observer did not agree to the restart.
    case declined
  }

  /// The result of changing the file.
  ///
  /// Nil if the restart was refused or has failed before anything was written, or if it was to write the file
  /// while all nodes are stopped.
  public internal(set) var file: FileOutcome?

  /// The restart; nil if none was allowed, or if changing the file has failed.
  ///
  /// If the change has added a quorum device, this is the start of corosync-qdevice.
  ///
  /// It is nil too if nodes were renumbered first. They restart as a part of changing the ``file``.
  /// So does a corosync-qdevice that needs a shorter timeout before the reload, unless that fails.
  public internal(set) var restart: Restart?

  /// The plan of the change, also after a dry run; nil if the file needed no change, or if an
  /// unfinished change was continued.
  public var preview: ChangePreview? { plannedEdit?.preview }

  /// The change as its plan has shown it.
  var plannedEdit: PreparedEdit?

  /// The stopped nodes that have got the final file, and those that were to get it and have not.
  package internal(set) var suppliedNodes = SuppliedNodes()

  /// The work that a successful change leaves to the operator.
  package internal(set) var tasksLeft: [ShownPlan.Tasks] = []

  /// True if unloaded edits were replaced with the running file, before a stop of all nodes.
  package internal(set) var hasRestoredFiles = false

  /// True if the change is in effect, but is final only after ``SafeEditor/decide(_:)`` confirms it.
  ///
  /// That is so with ``EditOptions/confirmWithin``, unless the change takes steps: it then waits
  /// inside the call. It is also so after a failure, if ``EditOutcome/isRollbackHeld``.
  public var awaitsConfirmation: Bool {
    switch file {
    case .single(let outcome):
      if case .unconfirmed = outcome.result { true } else { outcome.isRollbackHeld }
    case .series(let outcome): outcome.failedStep?.isRollbackHeld == true
    case nil: false
    }
  }

  /// True if all that was requested is done, or if a dry run has passed.
  ///
  /// It is true too for a verified change that still ``awaitsConfirmation``.
  public var isSuccess: Bool {
    switch restart {
    case nil: file?.isSuccess == true
    case .ran(let job): [.done, .unchanged, .dryRun].contains(job.result)
    case .refused, .declined: false
    }
  }
}

extension ChangeOutcome {
  /// Returns this outcome with the plan that has led to it, and the tasks that this leaves.
  func following(_ plan: ChangePlan) -> ChangeOutcome {
    var outcome = self
    outcome.file = file?.adding(suppliedNodes.warnings)
    if plan.changesFile { outcome.plannedEdit = plan.edit }
    if isSuccess { outcome.tasksLeft = plan.edit.presentation?.review.afterwards ?? [] }
    return outcome
  }
}
