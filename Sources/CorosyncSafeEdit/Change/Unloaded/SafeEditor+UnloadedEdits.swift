import CorosyncConf
import CorosyncStore

extension SafeEditor {
  /// Returns the edits on the members' disks that the cluster has not loaded, each with advice.
  ///
  /// The result is also empty if an unfinished change explains the differences. Unless `asksAll` is
  /// true, it is empty if this node runs its file.
  package func unloadedEdits(asksAll: Bool = true) throws(SafeEditError) -> [UnloadedEdit] {
    guard try !hasUnfinishedWork(), let running = try silentFinder.find(asksAll: asksAll) else {
      return []
    }
    return advisedEdits(besides: running)
  }

  /// Returns the same for a running file that was found without this editor.
  func unloadedEdits(besides running: RunningFile) throws(SafeEditError) -> [UnloadedEdit] {
    try hasUnfinishedWork() ? [] : advisedEdits(besides: running)
  }

  /// Returns the file to edit in place of the one on disk, and the reason; nil to edit that one.
  ///
  /// This is the running file as far as it could be rebuilt, if only the user can complete it.
  package func fileToComplete() throws(SafeEditError) -> (bytes: [UInt8], reason: String)? {
    // Almost always this node's daemon settles the question, without ssh.
    guard let own = try silentFinder.ownContent(), !own.isComplete else { return nil }
    guard try !hasUnfinishedWork(),
      let incomplete = try silentFinder.find(asksAll: true)?.incomplete
    else { return nil }
    return (incomplete.draft.document.bytes, incomplete.problem)
  }

  private func hasUnfinishedWork() throws(SafeEditError) -> Bool {
    if try !rethrowing(store.openEntries()).isEmpty { return true }
    return try unfinishedJob() != nil
  }

  private func advisedEdits(besides running: RunningFile) -> [UnloadedEdit] {
    let advisor = UnloadedEditAdvisor(context: silentFinder.context, running: running)
    return running.edits.filter { !$0.isOutdated }.map(advisor.advised)
  }

  /// Throws if this node's file has an edit that a job would load along with its own change.
  func refuseUnloadedEdit() throws(SafeEditError) {
    guard !perChange.checks.forcedByCaller.contains(.version),
      let running = try RunningFileFinder(context: context).findAfterSettling(),
      let edit = running.ownEdit
    else { return }
    let advised = UnloadedEditAdvisor(context: context, running: running).advised(edit)
    throw .objected([Objection(advised.finding)])
  }
}
