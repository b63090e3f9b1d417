public import CorosyncStore

/// An event during a change that can take time or that matters to the user.
@nonexhaustive
public indirect enum EditEvent: Sendable {
  /// A plan about which nobody is asked: that of a dry run, of unfinished work, or of a restart that
  /// was confirmed along with its change.
  case planned(ChangePreview)
  /// The change waits for another command on the machine with this name to finish.
  case waitingForCommand(on: String)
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
  /// The unfinished change of another process has been ended, which no later refusal undoes.
  case settled(SettledChange)
  /// The nodes are still completing an earlier change of all nodes, with this entry.
  case settling(String)
  /// An incomplete record of a change was removed.
  case discarded(EntryID)
  /// The record of a series of changes can't be read, and was moved to a path; the series can't
  /// continue.
  case setAside(DamagedEntry, at: String)
  /// The file changed in the meantime, so the change is made again from the current content.
  case startingOver
  /// Members, links or votes have changed since the plan was made, so it is made and checked again.
  case checkingAgain
  /// The agents on these nodes have responded, this node first; `version` is this node's
  /// `config_version`.
  ///
  /// `haveOneFile` is true if the files of all nodes are equal.
  case reached([String], version: UInt64?, haveOneFile: Bool)
  /// The first write comes next; if the program ends after this event, it leaves unfinished work.
  case willWrite
  /// The new content was written.
  case written(EntryID)
  /// The daemons are asked to load the file.
  case reloading
  /// The daemons are asked to load the file again, to correct ping timers or expected votes that the
  /// first reload has left as they were.
  case reloadingAgain
  /// A step of a series starts.
  case step(SeriesStep)
  /// A step has ended; one that the user has interrupted has no such event.
  case stepEnded(SeriesStep, succeeded: Bool)
  /// A step has failed, and is rolled back; this comes in place of ``stepEnded(_:succeeded:)``.
  case stepRolledBack(SeriesStep)
  /// The program waits until every member runs this `config_version`.
  case verifying(version: UInt64)
  /// A verification waits for something new, as one clause; see ``EditObserver/showsWaits``.
  case stillWaiting(String)
  /// The change is still waiting for the node with this name.
  case waitingFor(String)
  /// The program waits this long for the user to confirm the last step of a series.
  case waitingForConfirmation(of: EditOutcome, seconds: Int)
  /// During that wait, the rollback is held for these reasons; they are empty when a hold ends.
  case holdChanged([String])
  /// A confirmed change has left temporary settings in the file; the warning says what to do.
  case leftover(String)
  /// The file is as requested, and the nodes are asked next if they need a restart.
  case willRestart(after: FileOutcome)
  /// The cluster does not run the new content, for these reasons, and the old content is restored.
  ///
  /// `isInterruption` is true if nothing has failed, and the observer has stopped the change.
  case rollingBack([String], isInterruption: Bool)
}
