public import CorosyncStore

/// The result of ``SafeEditor/recoverAll(_:)``; it is empty if nothing was unfinished.
public struct RecoveryOutcome: Sendable {
  /// The result of the unfinished job, or of the start of a new quorum device; nil if there was none.
  public internal(set) var job: JobOutcome?

  /// The result of the unfinished move of renumbered nodes; nil if there was none.
  public internal(set) var move: FileOutcome?

  /// The results of the interrupted changes, newest first.
  public internal(set) var changes: [Recovery] = []

  /// The result of the unfinished series; nil if there was none, or if it was skipped.
  public internal(set) var series: SeriesOutcome?

  /// The series that was not resumed, because one of the ``changes`` did not succeed.
  public internal(set) var skippedSeries: ChangeSeries?

  /// The stopped nodes that have got the members' file in the end.
  package internal(set) var suppliedNodes = SuppliedNodes()

  /// The work that is left to the operator for a new quorum device.
  package internal(set) var tasksLeft: [ShownPlan.Tasks] = []

  /// What a dry run has found in place of ``changes`` and ``series``.
  package internal(set) var preview: RecoveryPreview?

  /// Returns the changes that did not end as requested; a rollback succeeds only with `back`.
  package func failedChanges(going direction: SeriesDirection) -> [Recovery] {
    changes.filter { change in
      if case .rolledBack = change.result { direction != .back } else { !change.result.isFinal }
    }
  }
}
