public import CorosyncStore

/// A receiver of questions and events during a change.
///
/// The questions that have a default are passed on to those that you must implement, so a no there
/// is always obeyed.
public protocol EditObserver: Sendable {
  /// Returns true to make a change, or a reload, that passes all checks.
  func confirm(_ edit: PreparedEdit) -> Bool

  /// Returns true to make a change that passes all checks on the nodes with these names.
  ///
  /// By default, it asks ``confirm(_:)-(PreparedEdit)``.
  func confirm(_ edit: PreparedEdit, on nodes: [String]) -> Bool

  /// Returns true to start a change in steps that passes all checks.
  func confirm(_ migration: PreparedMigration) -> Bool

  /// Returns true to perform a restart that passes all checks.
  ///
  /// By default, it asks ``confirm(_:)-(PreparedEdit)`` if the restart changes the file, and
  /// otherwise ``goOn(with:)``. A dry run calls it too.
  func confirmRestart(_ restart: PreparedRestart) -> Bool

  /// Returns true to run a job or a repair that passes all checks.
  ///
  /// By default, it asks ``confirm(_:)-(PreparedEdit)`` if the job writes a file, and otherwise
  /// ``goOn(with:)`` with the first step. A dry run does not call it.
  func confirmJob(_ preview: ChangePreview) -> Bool

  /// Returns true to continue with the next step, after all previous ones were verified.
  ///
  /// It is also asked once before an unfinished change or job is finished, confirmed or rolled back.
  func goOn(with step: SeriesStep) -> Bool

  /// Receives an event; the change waits until this function returns.
  func report(_ event: EditEvent)

  /// Called right before the file is replaced.
  ///
  /// If the program ends after this call, it leaves an unfinished change.
  func willWrite()

  /// Called when the file is as requested, before the nodes are asked if they need a restart.
  func willRestart(after outcome: FileOutcome)

  /// Called before the change waits for another command on `machine` to finish.
  func willWait(forCommandOn machine: String)

  /// The reason to abort the change, as one clause; nil to continue.
  ///
  /// The editor reads this before it writes the file, while the cluster loads the new content, and
  /// between steps. A change that has been written by then is rolled back.
  var interruption: String? { get }
}

extension EditObserver {
  public func confirm(_ edit: PreparedEdit, on nodes: [String]) -> Bool { confirm(edit) }
  public func confirmRestart(_ restart: PreparedRestart) -> Bool {
    if let edit = restart.edit { return confirm(edit) }
    return restart.isDryRun || confirmEditOrFirstStep(of: restart.preview)
  }

  public func confirmJob(_ preview: ChangePreview) -> Bool { confirmEditOrFirstStep(of: preview) }

  private func confirmEditOrFirstStep(of preview: ChangePreview) -> Bool {
    preview.edit.map(confirm) ?? goOn(with: preview.firstStep)
  }

  public func willWrite() {}

  public func willRestart(after outcome: FileOutcome) {}

  public func willWait(forCommandOn machine: String) {}
  public var interruption: String? { nil }

  /// Returns true if the ``interruption`` is the only one of the reasons for a rollback.
  package func isInterruption(_ reasons: [String]) -> Bool {
    interruption.map { reasons == [$0] } ?? false
  }
}

/// An event during a change that can take time or that matters to the user.
@nonexhaustive
public indirect enum EditEvent: Sendable {
  /// Another program is changing the file, and this one waits for it.
  case waitingForOther(JournalEntry)
  /// A program on another node holds the lock of the shared file, or died with it.
  ///
  /// The value is nil if the program is not known.
  case waitingForLock(ProcessFacts?)
  /// A file had an edit that the cluster has not loaded, and was saved at this path before being
  /// replaced.
  case nodeCopyKept(version: UInt64, as: String)
  /// An unfinished change of another process is completed or rolled back first.
  case recovering(JournalEntry)
  /// The nodes are still completing an earlier change of all nodes, with this entry.
  case settling(String)
  /// An incomplete record of a change was removed.
  case discarded(EntryID)
  /// The record of a series of changes can't be read, and was moved to a path; the series can't
  /// continue.
  case setAside(DamagedEntry, at: String)
  /// The file changed in the meantime, so the change is made again from the current content.
  case startingOver
  /// The agents on these nodes have responded, this node first; `version` is this node's
  /// `config_version`.
  ///
  /// `haveOneFile` is true if the files of all nodes are equal.
  case reached([String], version: UInt64?, haveOneFile: Bool)
  /// The new content was written.
  case written(EntryID)
  /// The daemons are asked to load the file.
  case reloading
  /// The daemons are asked to load the file again, to correct the ping timers after a change of the
  /// token timeout.
  case reloadingForPings
  /// A step of a series starts.
  case step(SeriesStep)
  /// The program waits until every member runs this `config_version`.
  case proving(version: UInt64)
  /// The change is still waiting for the node with this name.
  case waitingFor(String)
  /// The program waits this long for the user to confirm the last step of a series.
  case waitingForWord(seconds: Int)
  /// The cluster does not run the new content, for these reasons, and the old content is restored.
  case rollingBack([String])
}

/// An observer that agrees to every change that passes all checks and ignores all events.
public struct SilentObserver: EditObserver {
  /// Creates the observer.
  public init() {}

  public func confirm(_ edit: PreparedEdit) -> Bool { true }
  public func confirm(_ migration: PreparedMigration) -> Bool { true }
  public func confirmRestart(_ restart: PreparedRestart) -> Bool { true }
  public func confirmJob(_ preview: ChangePreview) -> Bool { true }
  public func goOn(with step: SeriesStep) -> Bool { true }
  /// Ignores the event.
  public func report(_ event: EditEvent) {}
}
