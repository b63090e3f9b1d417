import CorosyncConf
import CorosyncStore
import SystemPackage

/// Completes or undoes the changes that dead programs left unfinished.
struct ChangeRecovery: UsesEditContext {
  let context: EditContext

  private var rollback: OneFileRollback { OneFileRollback(context: context) }

  /// Completes or undoes all unfinished changes, newest first.
  ///
  /// `isKeeping` is `recover --keep`, here and below: a change may then be closed without
  /// verification, and the file stays as it is.
  func run(isKeeping: Bool = false) throws(SafeEditError) -> [Recovery] {
    var results: [Recovery] = []
    for entry in try rethrowing(store.openEntries()) {
      results.append(try recover(entry, isKeeping: isKeeping))
    }
    // Another member may still wait for offline nodes, although this one has closed the change.
    if results.isEmpty, perChange.forced.contains(.members) {
      _ = try recoverOnAllNodes()
    }
    for id in try rethrowing(discardPartialEntries()) { observer.report(.discarded(id)) }
    return try results + rethrowing(changesOfSharedFile(isKeeping: isKeeping))
  }

  /// Removes the incomplete records of changes that never started.
  private func discardPartialEntries() throws(StoreError) -> [EntryID] {
    guard try store.journal.hasPartialEntries() else { return [] }
    let lock = try store.lock(waiting: options.lockLimit, isOfJournal: true)
    defer { lock.release() }
    return try store.journal.removePartialEntries(under: lock)
  }

  /// Waits for the changes of running programs, and completes or undoes those of dead ones.
  func finishOpenChanges() throws(SafeEditError) {
    for entry in try rethrowing(store.openEntries()) {
      guard try context.openChangeWait.needsRecovery(afterWaitingFor: entry) else { continue }
      observer.report(.recovering(entry))
      // An unfinished change is loaded even if the next one will not be.
      let loadingContext = context.loaded(by: context.daemon)
      let recovery = try ChangeRecovery(context: loadingContext).recover(entry)
      if recovery.result == .inProgress { throw .busy(entry) }
      guard recovery.result.isFinal else { throw .unfinished(entry, recovery) }
      let isKept = recovery.result == .verified || recovery.result == .completed
      if entry.change.undoes == nil {
        observer.report(
          .settled(
            SettledChange(name: store.name(ofChange: entry.id), node: nil, isKept: isKept)))
      }
    }
  }

  /// Completes or undoes one change, together with the other nodes if it needs them.
  private func recover(
    _ entry: JournalEntry, isKeeping: Bool = false
  ) throws(SafeEditError) -> Recovery {
    if entry.concernsCluster { try requireAskableDaemon() }
    // `--keep` involves the other members only to close a change that offline nodes keep open.
    let needsAllNodes = isKeeping ? try waitsForOfflineNodes(entry) : entry.isOfAllNodes
    if needsAllNodes, try recoverOnAllNodes(withoutOfflineNodes: isKeeping) {
      return Recovery(entry: entry, result: try rethrowing(store.journal.entry(entry.id)).result)
    }
    guard let held = try rethrowing(store.journal.hold(entry.id)) else {
      return Recovery(entry: entry, result: .inProgress)
    }
    defer { held.release() }
    // Another program may have completed the change just now.
    guard held.entry.isOpen else { return Recovery(entry: entry, result: held.entry.result) }
    if held.entry.isOfAllNodes {
      defer { removeGuardUnit() }
      return Recovery(entry: entry, result: try finishByRule(held, isKeeping: isKeeping))
    }
    try regainQuorum(afterRemovalBy: held.entry)
    let (live, removed) = try rethrowing(removeLeftovers(of: held))
    var warnings: [String] = []
    let result =
      isKeeping ? try finishOrKeep(held, live, &warnings) : try finishOrUndo(held, live, &warnings)
    return Recovery(
      entry: entry, result: result, removedFiles: removed.map(\.string), warnings: warnings)
  }

  /// Makes the second reload of a ``MemberRemovalWatch``, without which pmxcfs stays read-only.
  private func regainQuorum(afterRemovalBy entry: JournalEntry) throws(SafeEditError) {
    guard store.backend.distributes, let cluster, let state = try clusterState(),
      state.quorum?.isQuorate == false
    else { return }
    let live = try liveConfiguration()
    let old = configuration(try rethrowing(store.journal.oldBytes(of: entry.id)))
    let removal = MemberRemovalWatch(
      of: live, over: old, before: state.expecting(entry.change.members ?? []))
    guard state.loadedVersion == live.configVersion, removal.needsReload(in: state) else { return }
    // A failure shows when the shared file is locked.
    _ = context.loader(cluster: cluster).reload(as: .reloadingAgain)
    _ = try? cluster.wait(within: .seconds(5)) { $0.quorum?.isQuorate == true }
    context.awaitOwnPmxcfs()
  }

  /// The file, and which of a change's contents it has; nil for any other content.
  private typealias LiveFile = (content: RecordedContent?, file: Snapshot)

  /// Removes the temporary files of a change, and reads the live file under the same lock.
  private func removeLeftovers(
    of held: HeldEntry
  ) throws(StoreError) -> (live: LiveFile, removed: [FilePath]) {
    let lock = try store.lock(waiting: options.lockLimit)
    defer { lock.release() }
    let removed = try store.removeLeftovers(of: held, under: lock)
    return (try store.liveContent(of: held.entry), removed)
  }

  /// Closes this node's records of unfinished changes of all nodes.
  func leaveToOthers() throws(SafeEditError) {
    for entry in try rethrowing(store.openEntries()) where entry.isOfAllNodes {
      try rethrowing(
        store.journal.close(entry, note: "it was replaced by the file of another node"))
      removeGuardUnit()
    }
  }

  private func removeGuardUnit() {
    localNode.setup.machine?.guardUnit?.removeIfUnused(by: store.journal)
  }

  /// Makes all nodes complete their unfinished changes; returns false if only this node can do it.
  func recoverOnAllNodes(withoutOfflineNodes: Bool = false) throws(SafeEditError) -> Bool {
    guard let (group, missing) = try context.members.connectEvenIfAlone(in: clusterState()),
      missing.isEmpty
    else { return false }
    var wait = context.openChangeWait
    if withoutOfflineNodes { wait.excusesOfflineNodes = true }
    // The result of the recovery says what has become of the change.
    wait.tellsResult = false
    _ = try wait.states(of: group)
    return true
  }

  /// True if only offline nodes keep a change of all nodes open.
  private func waitsForOfflineNodes(_ entry: JournalEntry) throws(SafeEditError) -> Bool {
    guard entry.isOfAllNodes, let state = try clusterState(),
      let content = try rethrowing(store.liveContent(of: entry)).content
    else { return false }
    return GuardRule(entry, file: content, state).waitsOnlyForOfflineNodes
  }

  /// Completes a change of all nodes with ``GuardRule``, which every node follows.
  private func finishByRule(_ held: HeldEntry, isKeeping: Bool) throws(SafeEditError)
    -> Recovery.Result
  {
    if isKeeping {
      try? held.advance(to: .abandoned, note: "closed without verification")
      return .kept(reasons: [])
    }
    guard let cluster else { return try followRollback(held) }
    return context.changeGuard(of: held, cluster: cluster)
      .run(within: options.verificationLimit)
  }

  /// Gives a node whose corosync is stopped the rollback content, if the other nodes have it.
  private func followRollback(_ held: HeldEntry) throws(SafeEditError) -> Recovery.Result {
    guard let machine = localNode.setup.machine else { return .waitingForOthers }
    let hasContentOfChange = try rethrowing(store.liveContent(of: held.entry)).content != nil
    guard hasContentOfChange else { return .waitingForOthers }
    let missed = context.missedRollback(of: held.entry, on: machine)
    guard missed.isEvident(after: missed.mismatch) else { return .waitingForOthers }
    try rethrowing(missed.write(held))
    return .waiting(.old, unseenVersion: nil)
  }

  /// Completes or undoes a change; if that is not possible now, closes it and keeps the file.
  private func finishOrKeep(
    _ held: HeldEntry, _ live: LiveFile, _ warnings: inout [String]
  ) throws(SafeEditError) -> Recovery.Result {
    let isVerifiable = cluster != nil || !held.entry.concernsCluster
    var reasons: [String] = []
    if isVerifiable {
      let result = try finishOrUndo(held, live, &warnings)
      if result.isFinal { return result }
      reasons = result.reasons
    }
    held.record(.abandoned, note: "closed without verification", &warnings)
    return .kept(reasons: reasons)
  }

  /// Completes or undoes a change, depending on the content that the file has now.
  private func finishOrUndo(
    _ held: HeldEntry, _ live: LiveFile, _ warnings: inout [String]
  ) throws(SafeEditError) -> Recovery.Result {
    if live.content == .new { return try finish(held, live.file, &warnings) }
    let entries = try rethrowing(store.journal.list()).entries
    let undos = entries.filter { $0.change.undoes == held.entry.id }
    if undos.contains(where: \.isOpen) {
      if cluster == nil { return .waiting(.old, unseenVersion: nil) }
      return .failed(reasons: ["its rollback is not verified yet"])
    }
    if undos.contains(where: { $0.stage == .verified || $0.stage == .completed }) {
      held.record(.rolledBack, note: "found with different content", &warnings)
      return .rolledBack(reasons: [])
    }
    guard live.content == .old else {
      held.record(.abandoned, note: "found with different content", &warnings)
      return .overtaken
    }
    if held.entry.mayBeLoaded { return try loadRestoredContent(held, live.file, &warnings) }
    held.record(.abandoned, note: "found without its new content", &warnings)
    return .notWritten
  }
}

// MARK: With a daemon

extension ChangeRecovery {
  /// Makes the cluster run the new content, which is in the file, or restores the old one.
  ///
  /// If the change is itself a rollback, the content that it has undone is never restored.
  private func finish(
    _ held: HeldEntry, _ snapshot: Snapshot, _ warnings: inout [String]
  ) throws(SafeEditError) -> Recovery.Result {
    guard held.entry.concernsCluster else {
      held.record(.completed, &warnings)
      return .completed
    }
    let unverified: ChangeToRecover
    do throws(SafeEditError) {
      unverified = try ChangeToRecover(held, snapshot, in: self)
    } catch {
      // Without the record of the old content, the change can't be undone.
      return .failed(reasons: [error.problem])
    }
    guard let cluster else { return waitForStart(unverified, &warnings) }
    if try isQuorumForced(with: [unverified.live, unverified.beforeThisChange]) {
      return .failed(reasons: ["a reload would end the quorum that was forced on the members"])
    }
    let before = try expectedState(held.entry)
    // Verification excuses the links that are down in this state. The user's change gets no such
    // excuse, because it may be why they are down; a rollback does.
    let baseline = unverified.isRollback ? before : before?.with(links: [])
    let contents = OneFileRollback.Contents(
      old: unverified.beforeThisChange, new: unverified.live, before: baseline)
    let loader = context.loader(cluster: cluster)
    let load = loader.loadAndVerify(
      contents.new, over: contents.old, before: contents.before?.withoutJoinCounts,
      recordingIn: held, &warnings)
    if load.reasons.isEmpty {
      if unverified.isRollback { reloadIfPingTimersChange(contents, by: loader, &warnings) }
      held.record(.verified, &warnings)
      return .verified
    }
    // The verification has failed, so the content is replaced.
    let back: OneFileRollback.Outcome
    if unverified.isRollback {
      // The content that was undone has failed before, so it is not restored. Only the exact old
      // bytes are left to try, and only while no other node has a higher `config_version`.
      if unverified.hasExactOldBytes || hasReachedOthers(unverified) {
        return .failed(reasons: load.reasons)
      }
      back = rollback.replaceWithExact(
        held, .init(old: unverified.beforeUserChange, new: contents.new, before: contents.before),
        undoing: unverified.userChange, .now(cluster), &warnings)
    } else {
      observer.report(.rollingBack(load.reasons, isInterruption: load.wasInterrupted))
      back = rollback.restore(contents, held, on: cluster, above: load.keptVersions, &warnings)
    }
    guard back.reasons.isEmpty else { return .failed(reasons: load.reasons + back.reasons) }
    return .rolledBack(reasons: load.reasons)
  }

  /// True if the members owe their quorum to lowered expected votes, which each content resets.
  private func isQuorumForced(with contents: [Configuration]) throws(SafeEditError) -> Bool {
    guard let state = try clusterState(), let quorum = state.quorum, quorum.isQuorate else {
      return false
    }
    return contents.map { QuorumSettings($0) }.allSatisfy { settings in
      let allVotes = UInt64(settings.votes(of: settings.ids)) + UInt64(settings.votesOfDevice ?? 0)
      return quorum.expectedVotes < allVotes
        && !settings.canBeQuorate(state.joinedIDs, withDevice: quorum.device == .cast)
    }
  }

  /// True if other nodes are known to have the content of a change, or of the one that it undoes.
  private func hasReachedOthers(_ change: ChangeToRecover) -> Bool {
    rollback.hasReachedOthers(change.held.entry) || rollback.hasReachedOthers(change.userChange)
  }

  /// Reloads again if a rollback changes the ping timers.
  ///
  /// The other nodes load the old content for the first time, and keep the previous timers. This
  /// node may have started with the old content, so its timers can be right while theirs are wrong.
  private func reloadIfPingTimersChange(
    _ contents: OneFileRollback.Contents, by loader: ContentLoader, _ warnings: inout [String]
  ) {
    let old = contents.old.timers.pings
    let new = contents.new.timers.pings
    let isSame = new.allSatisfy { link, ping in
      old[link]?.interval == ping.interval && old[link]?.timeout == ping.timeout
    }
    guard contents.new.totem.transport == .knet, !isSame else { return }
    if let failure = loader.reload(as: .reloadingAgain) { warnings.append(failure.reason) }
  }

  /// Makes the cluster run an old content that someone else restored.
  private func loadRestoredContent(
    _ held: HeldEntry, _ snapshot: Snapshot, _ warnings: inout [String]
  ) throws(SafeEditError) -> Recovery.Result {
    guard let cluster else { return .waiting(.old, unseenVersion: held.entry.unseenVersion) }
    let new = try rethrowing(store.journal.newBytes(of: held.entry.id))
    let load = context.loader(cluster: cluster).loadAndVerify(
      configuration(snapshot.bytes), over: configuration(new),
      before: try expectedState(held.entry)?.withoutJoinCounts)
    warnings += load.warnings
    guard load.reasons.isEmpty else { return .failed(reasons: load.reasons) }
    held.record(.rolledBack, note: "someone else restored the old content", &warnings)
    return .rolledBack(reasons: [])
  }

  /// Returns the state of the cluster, with all nodes as members that were members before the
  /// change.
  ///
  /// If the user has overridden the check of the members, it is the state as it is.
  private func expectedState(_ entry: JournalEntry) throws(SafeEditError) -> ClusterState? {
    let state = try clusterState()
    if perChange.forced.contains(.members) { return state }
    return state?.expecting(entry.change.members ?? [])
  }
}

// MARK: Without a daemon

extension ChangeRecovery {
  /// Writes the old content for the next start of a daemon that does not run now.
  ///
  /// If no other member was seen with the new content, the exact old bytes are written, which the
  /// others have too or will read when they start. On pmxcfs the file stays as it is, because all
  /// nodes have it.
  private func waitForStart(
    _ unverified: ChangeToRecover, _ warnings: inout [String]
  ) -> Recovery.Result {
    if store.backend.distributes {
      return .waiting(unverified.isRollback ? .old : .new, unseenVersion: nil)
    }
    let userChange = unverified.userChange
    let othersHaveNewContent = hasReachedOthers(unverified)
    let contents = OneFileRollback.Contents(
      old: unverified.beforeUserChange, new: unverified.live, before: nil)

    guard unverified.isRollback else {
      // The first recovery reports no `unseenVersion`, because corosync has not started with the old
      // content yet.
      let waiting = Recovery.Result.waiting(.old, unseenVersion: nil)
      if unverified.hasExactOldBytes { return waiting }
      let content = rollback.content(
        of: contents, after: othersHaveNewContent ? .others : .unseen, in: nil)
      let back = rollback.write(content, contents, undoing: userChange, .atStart, &warnings)
      return back.isWritten ? waiting : .failed(reasons: back.reasons)
    }

    // The file has a rollback content, which stays if other nodes need its `config_version`.
    if othersHaveNewContent { return .waiting(.old, unseenVersion: nil) }
    let waiting = Recovery.Result.waiting(.old, unseenVersion: userChange.unseenVersion)
    if unverified.hasExactOldBytes { return waiting }
    let back = rollback.replaceWithExact(
      unverified.held, contents, undoing: userChange, .atStart, &warnings)
    return back.isWritten ? waiting : .failed(reasons: back.reasons)
  }
}

/// A change whose content is in the file, but which the cluster was not seen to run.
private struct ChangeToRecover {
  let held: HeldEntry

  /// The user's change: the one that this change undoes, or this change itself.
  let userChange: JournalEntry

  /// The content before the user's change.
  let beforeUserChange: Configuration

  /// The content before this change.
  let beforeThisChange: Configuration

  /// The content that the file has now.
  let live: Configuration

  var isRollback: Bool { held.entry.change.undoes != nil }

  /// True if the file has exactly the bytes from before the user's change.
  var hasExactOldBytes: Bool { live.document.bytes == beforeUserChange.document.bytes }

  init(_ held: HeldEntry, _ snapshot: Snapshot, in part: some ReadsLocalNode) throws(SafeEditError)
  {
    let journal = part.store.journal
    self.held = held
    userChange = try rethrowing(held.entry.change.undoes.map(journal.entry)) ?? held.entry
    beforeUserChange = part.configuration(try rethrowing(journal.oldBytes(of: userChange.id)))
    beforeThisChange = part.configuration(try rethrowing(journal.oldBytes(of: held.entry.id)))
    live = part.configuration(snapshot.bytes)
  }
}

extension JournalEntry {
  /// True if a daemon may have loaded the new content.
  var mayBeLoaded: Bool {
    guard concernsCluster else { return false }
    return stage == .reloaded || stage == .followed
  }

  /// The new content's `config_version` if other members may run it without this node knowing; else
  /// nil.
  fileprivate var unseenVersion: UInt64? {
    let wasOnlyMember = change.members?.count == 1
    guard mayBeLoaded, !wasOnlyMember else { return nil }
    return change.newVersion.flatMap { UInt64($0) }
  }

  /// The result of a change that another program completed.
  fileprivate var result: Recovery.Result {
    switch stage {
    case .verified, .stands: .verified
    case .completed: .completed
    case .rolledBack:
      .rolledBack(reasons: isOfAllNodes ? [ChangeGuard.reasonForRollback(of: self)] : [])
    case .abandoned, .failed: .notWritten
    case .staged, .prepared, .written, .reloaded, .followed, .confirmed: .inProgress
    }
  }
}
