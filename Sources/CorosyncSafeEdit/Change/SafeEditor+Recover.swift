import CorosyncConf
public import CorosyncStore
import SystemPackage

extension SafeEditor {
  /// Returns the unfinished changes of this file, newest first.
  public func openEntries() throws(StoreError) -> [JournalEntry] {
    try store.journal.list().openEntries.filter { $0.file == store.file.realPath }
  }

  /// Completes or undoes the changes that dead programs left unfinished, newest first.
  ///
  /// If the file has the new content, the cluster loads it; if that fails, the old content is
  /// restored. If the file does not have the new content, the change is closed. If the daemon does
  /// not run, the old content is written for its next start, and the change stays open. Temporary
  /// files are removed.
  ///
  /// If `isKeeping` is true, a change that can't be completed now is closed, and the file stays as
  /// it is.
  public func recover(isKeeping: Bool = false) throws(SafeEditError) -> [Recovery] {
    var results: [Recovery] = []
    for entry in try rethrowing(openEntries()) {
      results.append(try recover(entry, isKeeping: isKeeping))
    }
    for id in try rethrowing(discardPartialEntries()) { observer.report(.discarded(id)) }
    return results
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
    for entry in try rethrowing(openEntries()) {
      if let seconds = entry.secondsForWord(at: clock.now()), seconds > 0 {
        throw .awaitsWord(entry.id.description, secondsLeft: seconds)
      }
      // All nodes complete this change together once they are connected.
      if entry.isOfAllNodes, options.reach != nil, (try clusterState()?.joined.count ?? 0) > 1 {
        continue
      }
      try rethrowing(wait(for: entry))
      guard try rethrowing(store.journal.entry(entry.id)).isOpen else { continue }
      observer.report(.recovering(entry))
      let recovery = try recoveryEditor.recover(entry)
      switch recovery.result {
      case .failed, .waiting, .waitingForOthers: throw .unfinished(entry, recovery)
      case .inProgress: throw .busy(entry)
      case .notWritten, .verified, .completed, .rolledBack, .overtaken, .kept: continue
      }
    }
  }

  private func wait(for entry: JournalEntry) throws(StoreError) {
    let journal = store.journal
    guard try journal.isHeldByLivingProcess(entry.id) else { return }
    observer.report(.waitingForOther(entry))
    _ = try journal.waitUntilReleased(entry.id, within: options.lockLimit + options.proofLimit)
  }

  private func recover(
    _ entry: JournalEntry, isKeeping: Bool = false
  ) throws(SafeEditError) -> Recovery {
    if entry.concernsCluster { try refuseIfDaemonCannotBeAsked() }
    if entry.isOfAllNodes, !isKeeping, try recoverOnAllNodes() {
      return Recovery(entry: entry, result: try rethrowing(store.journal.entry(entry.id)).result)
    }
    guard let held = try rethrowing(store.journal.hold(entry.id)) else {
      return Recovery(entry: entry, result: .inProgress)
    }
    defer { held.release() }
    // Another program may have completed the change just now.
    guard held.entry.isOpen else { return Recovery(entry: entry, result: held.entry.result) }
    if held.entry.isOfAllNodes {
      return Recovery(entry: entry, result: finishByRule(held, isKeeping: isKeeping))
    }
    let (live, removed) = try rethrowing(removeLeftovers(of: held))
    var warnings: [String] = []
    let result = try finishOrUndo(held, live, isKeeping: isKeeping, &warnings)
    return Recovery(
      entry: entry, result: result, removedFiles: removed.map(\.string), warnings: warnings)
  }

  /// The file, and which of a change's contents it has; nil for any other content.
  private typealias LiveFile = (content: RecordedContent?, file: Snapshot)

  private func removeLeftovers(
    of held: HeldEntry
  ) throws(StoreError) -> (live: LiveFile, removed: [FilePath]) {
    let lock = try store.lock(waiting: options.lockLimit)
    defer { lock.release() }
    let removed = try store.removeLeftovers(of: held, under: lock)
    return (try store.liveContent(of: held.entry), removed)
  }

  /// Closes this node's records of unfinished changes of all nodes, before it gets another node's
  /// file.
  ///
  /// Throws ``SafeEditError/store(_:)``.
  public func leaveToOthers() throws(SafeEditError) {
    let journal = store.journal
    for entry in try rethrowing(openEntries()) where entry.isOfAllNodes {
      if let held = try rethrowing(journal.hold(entry.id)) {
        defer { held.release() }
        try rethrowing(
          held.advance(to: .abandoned, note: "it was replaced by the file of another node"))
      } else {
        // The guard of the change waits for a corosync that does not run.
        try rethrowing(journal.leave(.told, for: entry.id))
        _ = try rethrowing(journal.waitUntilReleased(entry.id, within: .seconds(15)))
      }
    }
  }

  /// Makes all nodes complete their unfinished changes; returns false if only this node can do it.
  private func recoverOnAllNodes() throws(SafeEditError) -> Bool {
    guard let (group, missing) = try reachMembers(in: clusterState()), missing.isEmpty else {
      return false
    }
    _ = try viewsAfterOpenChanges(of: group)
    return true
  }

  /// Completes a change of all nodes with ``GuardRule``, which every node follows.
  private func finishByRule(_ held: HeldEntry, isKeeping: Bool) -> Recovery.Result {
    if isKeeping {
      try? held.advance(to: .abandoned, note: "closed without verification")
      return .kept(reasons: [])
    }
    guard let cluster else { return .waitingForOthers }
    return ChangeGuard(editor: self, held: held, cluster: cluster).run()
  }

  /// Completes or undoes a change; if that is not possible now and `isKeeping` is true, closes it.
  private func finishOrUndo(
    _ held: HeldEntry, _ live: LiveFile, isKeeping: Bool, _ warnings: inout [String]
  ) throws(SafeEditError) -> Recovery.Result {
    let isProvable = cluster != nil || !held.entry.concernsCluster
    var reasons: [String] = []
    if isProvable || !isKeeping {
      let result = try finishOrUndo(held, live, &warnings)
      if result.isFinal || !isKeeping { return result }
      reasons = result.reasons
    }
    advance(held, to: .abandoned, note: "closed without verification", &warnings)
    return .kept(reasons: reasons)
  }

  private func finishOrUndo(
    _ held: HeldEntry, _ live: LiveFile, _ warnings: inout [String]
  ) throws(SafeEditError) -> Recovery.Result {
    if live.content == .new { return try finish(held, live.file, &warnings) }
    let entries = try rethrowing(store.journal.list()).entries
    let undos = entries.filter { $0.change.undoes == held.entry.id }
    if undos.contains(where: \.isOpen) {
      return cluster == nil
        ? .waiting(.old, unseenVersion: nil)
        : .failed(reasons: ["its rollback is not verified yet"])
    }
    if undos.contains(where: { $0.stage == .verified || $0.stage == .completed }) {
      advance(held, to: .rolledBack, note: "found with different content", &warnings)
      return .rolledBack(reasons: [])
    }
    guard live.content == .old else {
      advance(held, to: .abandoned, note: "found with different content", &warnings)
      return .overtaken
    }
    if held.entry.mayBeLoaded { return try finishBySomeoneElse(held, live.file, &warnings) }
    advance(held, to: .abandoned, note: "found without its new content", &warnings)
    return .notWritten
  }
}

// MARK: With a daemon

extension SafeEditor {
  /// Makes the cluster run the new content, which is in the file, or restores the old one.
  ///
  /// If the change is itself a rollback, the content that it has undone is never restored.
  private func finish(
    _ held: HeldEntry, _ snapshot: Snapshot, _ warnings: inout [String]
  ) throws(SafeEditError) -> Recovery.Result {
    guard held.entry.concernsCluster else {
      advance(held, to: .completed, &warnings)
      return .completed
    }
    let unverified: UnverifiedChange
    do throws(SafeEditError) {
      unverified = try UnverifiedChange(held, snapshot, in: self)
    } catch {
      // Without the record of the old content, the change can't be undone.
      return .failed(reasons: [error.description])
    }
    guard let cluster else { return waitForStart(unverified, &warnings) }
    let before = try expectedState(held.entry)
    let way = WayBack(
      old: unverified.former, new: unverified.live,
      // Links that are down now may be down because of the change. For a rollback that is no reason
      // to fail.
      before: unverified.isWayBack ? before : before?.with(links: []))
    let proof = bringIntoEffect(
      way.new, over: way.old, before: way.before?.withoutJoinCounts, on: cluster, held, &warnings)
    if proof.reasons.isEmpty {
      if unverified.isWayBack { setPings(way, on: cluster, &warnings) }
      advance(held, to: .verified, &warnings)
      return .verified
    }
    let back: Return
    if !unverified.isWayBack {
      observer.report(.rollingBack(proof.reasons))
      back = goBack(way, held, on: cluster, above: proof.keptVersions, &warnings)
    } else if unverified.isExact || isShared(held.entry) || isShared(unverified.root) {
      // The content that was undone has failed before, so it is not restored.
      return .failed(reasons: proof.reasons)
    } else {
      back = replaceWayBack(
        held, WayBack(old: unverified.original, new: way.new, before: way.before),
        undoing: unverified.root, .now(cluster), &warnings)
    }
    return back.reasons.isEmpty
      ? .rolledBack(reasons: proof.reasons) : .failed(reasons: proof.reasons + back.reasons)
  }

  /// Reloads again if a rollback changes the ping timers.
  ///
  /// The other nodes load the old content for the first time, and keep the previous timers. This
  /// node may have started with the old content, so its timers can be right while theirs are wrong.
  private func setPings(
    _ way: WayBack, on cluster: any ClusterRuntime, _ warnings: inout [String]
  ) {
    let (old, new) = (way.old.timers.pings, way.new.timers.pings)
    let isSame = new.allSatisfy { link, ping in
      old[link]?.interval == ping.interval && old[link]?.timeout == ping.timeout
    }
    guard way.new.totem.transport == .knet, !isSame else { return }
    if let failure = reload(cluster, as: .reloadingForPings) { warnings.append(failure.reason) }
  }

  /// Makes the cluster run an old content that someone else restored.
  private func finishBySomeoneElse(
    _ held: HeldEntry, _ snapshot: Snapshot, _ warnings: inout [String]
  ) throws(SafeEditError) -> Recovery.Result {
    guard let cluster else { return .waiting(.old, unseenVersion: held.entry.unseenVersion) }
    let new = try rethrowing(store.journal.newBytes(of: held.entry.id))
    let proof = loadAndProve(
      configuration(snapshot.bytes), over: configuration(new),
      before: try expectedState(held.entry)?.withoutJoinCounts, on: cluster)
    warnings += proof.doubts
    guard proof.reasons.isEmpty else { return .failed(reasons: proof.reasons) }
    advance(held, to: .rolledBack, note: "someone else put the old content back", &warnings)
    return .rolledBack(reasons: [])
  }

  /// Returns the state of the cluster, with all nodes as members that were members before the
  /// change.
  ///
  /// If the user has overridden the check of the members, it is the state as it is.
  private func expectedState(_ entry: JournalEntry) throws(SafeEditError) -> ClusterState? {
    let state = try clusterState()
    let isForced = options.forced.contains(Preflight.Check.members.rawValue)
    return isForced ? state : state?.expecting(entry.change.members ?? [])
  }
}

// MARK: Without a daemon

extension SafeEditor {
  /// Writes the old content for the next start of a daemon that does not run now.
  ///
  /// If no other member was seen with the new content, the exact old bytes are written, which the
  /// others have too or will read when they start. On pmxcfs the file stays as it is, because all
  /// nodes have it.
  private func waitForStart(
    _ unverified: UnverifiedChange, _ warnings: inout [String]
  ) -> Recovery.Result {
    let (held, root, isWayBack) = (unverified.held, unverified.root, unverified.isWayBack)
    if store.backend.distributes { return .waiting(isWayBack ? .old : .new, unseenVersion: nil) }
    let isFollowed = isShared(held.entry) || isShared(root)
    // The first recovery reports no `unseenVersion`, because corosync has not started with the old
    // content yet.
    let unseenVersion = isWayBack && !isFollowed ? root.unseenVersion : nil
    let waiting = Recovery.Result.waiting(.old, unseenVersion: unseenVersion)
    if unverified.isExact || isWayBack && isFollowed { return waiting }
    let way = WayBack(old: unverified.original, new: unverified.live, before: nil)
    let back =
      isWayBack
      ? replaceWayBack(held, way, undoing: root, .atStart, &warnings)
      : write(
        content(of: way, after: isFollowed ? .others : .unseen, in: nil), way, undoing: root,
        .atStart, &warnings)
    return back.undo == nil ? .failed(reasons: back.reasons) : waiting
  }
}

/// A change whose content is in the file, but which the cluster was not seen to run.
private struct UnverifiedChange {
  let held: HeldEntry

  /// The user's change: the one that this change undoes, or this change itself.
  let root: JournalEntry

  /// The content before the user's change.
  let original: Configuration

  let former: Configuration

  let live: Configuration

  var isWayBack: Bool { held.entry.change.undoes != nil }

  /// True if the file has exactly the bytes from before the user's change.
  var isExact: Bool { live.document.bytes == original.document.bytes }

  init(_ held: HeldEntry, _ snapshot: Snapshot, in editor: SafeEditor) throws(SafeEditError) {
    let journal = editor.store.journal
    self.held = held
    if let undone = held.entry.change.undoes {
      root = try rethrowing(journal.entry(undone))
    } else {
      root = held.entry
    }
    original = editor.configuration(try rethrowing(journal.oldBytes(of: root.id)))
    former = editor.configuration(try rethrowing(journal.oldBytes(of: held.entry.id)))
    live = editor.configuration(snapshot.bytes)
  }
}

extension JournalEntry {
  /// True if a daemon may have loaded the new content.
  var mayBeLoaded: Bool {
    concernsCluster && (stage == .reloaded || stage == .followed)
  }

  /// The new content's `config_version` if other members may run it without this node knowing; else
  /// nil.
  fileprivate var unseenVersion: UInt64? {
    mayBeLoaded && change.members?.count != 1 ? change.newVersion.flatMap { UInt64($0) } : nil
  }
}

extension JournalEntry {
  /// The result of a change that another program completed.
  fileprivate var result: Recovery.Result {
    switch stage {
    case .verified, .stands: .verified
    case .completed: .completed
    case .rolledBack: .rolledBack(reasons: isOfAllNodes ? [ChangeGuard.reason] : [])
    case .abandoned, .failed: .notWritten
    case .staged, .prepared, .written, .reloaded, .followed, .confirmed: .inProgress
    }
  }
}
