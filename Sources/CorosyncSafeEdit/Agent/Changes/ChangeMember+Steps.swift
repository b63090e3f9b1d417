import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials

/// The steps of a change on this node.
extension ChangeMember {
  /// Records a change and its rollback in the journal, and starts its guard; the file stays as it
  /// is.
  func stage(_ staging: StageChange) throws {
    guard staged == nil else { throw NodeRefusal("a change is already in progress") }
    guard let snapshot = reader.snapshot, let id = EntryID(staging.entry) else {
      throw NodeRefusal("it received an unexpected request")
    }
    let editor = editor(timeLimit: .seconds(staging.verificationSeconds))
    let old = editor.configuration(snapshot.bytes)
    let new = editor.configuration(Array(staging.bytes))
    // The rollback has addresses in place of the host names that the sender has pinned.
    let loadable = old.replacingHostNames(with: staging.pinnedNames ?? [:])
    let rollback = Configuration(
      try Self.rollbackContent(from: new, to: loadable, version: staging.rollbackVersion))
    let before = try cluster.state(within: LocalDaemonProcess.askLimit)
    if store.isOfProxmox { PmxcfsWait.allowForStall(of: cluster, whileAs: before) }
    let change = Change(
      command: staging.command, oldVersion: old.versionText, newVersion: new.versionText,
      rollbackVersion: rollback.versionText, user: staging.user, login: staging.login,
      members: staging.members
    ).inJob(staging.job, step: staging.step)
    let lock = try store.lock(waiting: editor.options.lockLimit)
    defer { lock.release() }
    if let open = try editor.openEntries().first { throw SafeEditError.busy(open) }
    try keep(staging.series, under: lock)
    let perChange = PerChangeOptions(checks: CheckPolicy(sent: staging.forced))
    let held = try store.stage(
      new.document.bytes, rollback: rollback.document.bytes, over: snapshot, as: change, id: id,
      under: lock, allowingHardLinks: perChange.forced.contains(.hardLinks))
    // If the change needs the user's confirmation, its deadline is in the past until the user is
    // asked. So the guards undo a change that the user has not seen.
    if staging.needsConfirmation { try held.set(deadline: UTCTime(secondsSince1970: 0)) }
    let runsDevice = old.quorum.device != nil && before.quorum?.device ?? .missing != .missing
    if runsDevice { try store.journal.markDeviceRunning(before: id) }
    let warnings = installGuardUnit()
    let watcher = live.machine.startGuard(of: id, state: store.journal.directory.path)
    let loader = editor.context.with(perChange).loader(cluster: cluster)
    staged = RecordedChange(
      held: held, loader: loader, options: editor.options, watcher: watcher,
      barrier: RollbackBarrier(for: held.entry, on: editor.localNode), old: old, new: new,
      rollback: rollback, before: before, starter: NodeID(rawValue: staging.starter),
      log: live.machine.faultLog(old.logging.settings), warnings: warnings)
    guard watcher.isRunning(within: .seconds(5)) else {
      throw NodeRefusal("cannot start the guard process there")
    }
    live.machine.network.awaitEndOfRehearsal()
  }

  /// Makes a guard start at boot, under the lock of the caller; returns a warning if that fails.
  private func installGuardUnit() -> [String] {
    do {
      try live.machine.guardUnit?.install(for: store.journal.directory.path)
      return []
    } catch {
      return ["a reboot during this change starts no guard: \(error)"]
    }
  }

  /// Returns the content that undoes a change.
  private static func rollbackContent(
    from new: Configuration, to old: Configuration, version: UInt64
  ) throws(EditError) -> Document {
    // A rollback changes the encryption again, and so needs the short timers, too.
    let needsTimers = ShortTimers.isAdded(from: old, to: new)
    let timers = needsTimers ? ShortTimers(insteadOf: old).beginning : []
    let document = try SetConfigVersion(version).apply(to: old.document.applying(timers))
    // If corosync can't parse the old content, setting `config_version` may not change it. The
    // guard must still tell the rollback content from the old content, so a line end is added.
    guard document.bytes == old.document.bytes else { return document }
    return Document(document.bytes + [UInt8(ascii: "\n")], release: document.release)
  }

  /// Writes one of the recorded contents to the file; returns warnings.
  func place(_ content: RecordedContent) throws -> [String] {
    let staged = try change()
    let lock = try store.lock(waiting: staged.options.lockLimit)
    defer { lock.release() }
    do {
      return try store.place(content, of: staged.held, under: lock).map(\.description)
    } catch {
      guard case .changedMeanwhile(let now) = error else { throw error }
      throw NodeRefusal(staged.loader.configuration(now.bytes).noteOfReplacement)
    }
  }

  /// Restores the exact old content; throws if this node's daemon has loaded the new one.
  func restoreExactContent(_ staged: RecordedChange) throws -> [String] {
    let isNothingWritten = staged.held.entry.stage == .staged
    if isNothingWritten { return [] }
    let warnings = try place(.old)
    // Anybody can reload at any time, and the other nodes don't see it if this one is cut off.
    let running = try cluster.state(within: LocalDaemonProcess.askLimit).loadedVersion
    guard running != staged.new.configVersion else {
      throw NodeRefusal("it has already loaded the new configuration")
    }
    try staged.held.advance(to: .staged, note: "nothing was loaded")
    return warnings
  }

  /// Waits until the cluster runs the content of this node's file: the new one, or the rollback.
  func verify(_ staged: RecordedChange, acceptingDeadLinks: Bool) throws -> VerifyLoad.Reply {
    let isRollback = try store.liveContent(of: staged.held.entry).content == .rollback
    let (content, former) = isRollback ? (staged.rollback, staged.new) : (staged.new, staged.old)
    let start = clock.uptime()
    // The log is first read after 5 s, when the daemon has logged its errors, and then every 3 s.
    var nextLook = start + .seconds(5)
    // A daemon does not answer while its reload looks up host names.
    let pause = ReloadPause.longestHarmless(
      for: content, on: staged.options.host?.resolver?.localHost?.name)
    let patience = min(pause, staged.options.verificationLimit)
    let current = try cluster.state(within: max(LocalDaemonProcess.askLimit, patience))
    // A rollback need not bring back lost members or dead links, and members may have rejoined.
    let before =
      isRollback ? staged.before.keepingMembers(of: current).withoutJoinCounts : staged.before
    var loader = isRollback || acceptingDeadLinks ? staged.loader.acceptingDeadLinks : staged.loader
    if isRollback { loader.undoneChange = staged.held.entry }
    // The closure gets each new state, and returns a reason to stop waiting, or nil to go on. If it
    // stops because of `losses`, these are reported in place of the loader's own failures.
    var losses: [LoadProblem] = []
    let load = try loader.verify(content, over: former, before: before) { state in
      // A new request, or a broken connection, means that nobody waits for this answer any more.
      let isAbandoned = (try? self.channel.hasInput()) ?? true
      if isAbandoned { return "given up" }
      self.noteQuorum(in: state)
      self.followRollback(staged)
      if isRollback { return nil }
      switch self.rollbackCause {
      case .signal: return Self.rollbackHasBegun
      case .request: return "it has not written the rollback file in time"
      case nil: break
      }
      if clock.uptime() > nextLook {
        if let fault = self.loggedFault(staged) { return fault }
        nextLook = clock.uptime() + .seconds(3)
      }
      losses = self.losses(in: state, staged, since: start)
      return losses.first?.message
    }
    // Links that still use their former ping timers need one more reload.
    let isVerified = load.reasons.isEmpty
    let oldPings = isVerified ? try staged.loader.oldPings(content) : []
    let ofDevice = isRollback ? restartDevice(staged, in: load.state) : []
    return VerifyLoad.Reply(
      failures: losses.isEmpty ? load.facts.failures : losses,
      warnings: load.facts.warnings + (oldPings + ofDevice).map { LoadProblem($0) },
      needsReload: !oldPings.isEmpty || load.expectsRemovedVotes,
      hasLackedQuorum: hasLackedQuorum || load.state?.quorum?.isQuorate == false)
  }

  /// Returns the reasons to undo the change at once, because waiting does not help.
  private func losses(
    in state: ClusterState, _ staged: RecordedChange, since start: Duration
  ) -> [LoadProblem] {
    let idsInNewFile = Set(staged.new.nodes.compactMap(\.id?.value))
    let members = staged.before.joinedIDs.intersection(idsInNewFile)
    let lost = members.subtracting(state.joinedIDs)
    if !lost.isEmpty { return lost.sorted().map { LoadProblem(.memberLost($0), in: staged.new) } }
    let rejoined = members.filter { state.joining(of: $0) != staged.before.joining(of: $0) }
    if let node = rejoined.min() { return [LoadProblem(.memberRejoined(node), in: staged.new)] }
    let isLoaded = state.loadedVersion == staged.new.configVersion
    let timeToLoad = Duration.seconds(8)
    if isLoaded || clock.uptime() - start < timeToLoad { return [] }
    return [LoadProblem("its corosync rejected the new file; see its log for the reason")]
  }

  /// Returns a known error from the daemon's log, with its solution; nil if there is none.
  private func loggedFault(_ staged: RecordedChange) -> String? {
    // While the encryption changes, a slow node can't read some packets of the others.
    let encryptsAnew = staged.old.encryptsDifferently(than: staged.new)
    for text in staged.log() {
      if encryptsAnew, text.contains("crypto") { continue }
      if let hint = advice(text) {
        return "its corosync reports \"\(redacted(text))\"; hint: \(hint)"
      }
    }
    return nil
  }

  /// Records the change as final; throws unless this node has the new content and runs it.
  func commit(_ staged: RecordedChange) throws {
    let version = staged.new.configVersion
    let (content, file) = try store.liveContent(of: staged.held.entry)
    let isReplacedByOthers = content == nil
    if isReplacedByOthers {
      throw NodeRefusal(staged.loader.configuration(file.bytes).noteOfReplacement)
    }
    guard content == .new,
      try cluster.state(within: LocalDaemonProcess.askLimit).loadedVersion == version
    else {
      throw NodeRefusal("it has not loaded the new configuration")
    }
    try staged.held.advance(to: .stands)
  }

  /// Closes the change; returns a warning if the file is not one of its contents.
  func close(_ staged: RecordedChange) throws -> [String] {
    let (content, file) = try store.liveContent(of: staged.held.entry)
    switch content {
    case .new: try staged.held.advance(to: .verified)
    case .rollback: try staged.held.advance(to: .rolledBack)
    case .old:
      try staged.held.advance(to: .abandoned, note: "it was cancelled before it was written")
    case nil: try staged.held.advance(to: .abandoned, note: "someone else changed the file")
    }
    // Removes the oldest changes; failures don't matter.
    if let lock = try? store.lock(waiting: .seconds(1)) {
      defer { lock.release() }
      let length = staged.options.historyLength
      _ = try? store.journal.prune(keeping: length, under: lock)
    }
    live.machine.guardUnit?.removeIfUnused(by: store.journal)
    staged.watcher.dismiss()
    staged.held.release()
    self.staged = nil
    rollbackCause = nil
    hasLackedQuorum = false
    reader.snapshot = nil
    return content == nil ? [staged.loader.configuration(file.bytes).noteOfReplacement] : []
  }

  /// Leaves the user's decision for the guard, and waits until the guard has read it.
  ///
  /// Throws if the guard does not follow the decision.
  func pass(_ decision: UserDecision, _ id: String) throws {
    let journal = store.journal
    guard let id = EntryID(id), let entry = try? journal.entry(id) else {
      throw NodeRefusal("it has no change \(id)")
    }
    let start = clock.now()
    var isOpen = entry.isOpen
    if !isOpen, decision == .back { isOpen = try reopen(entry) }
    if isOpen {
      try watch(over: id)
      try journal.leave(decision, for: id)
      // The guard removes the decision once it has carried it out.
      let removal = clock.poll(every: .milliseconds(50), within: .seconds(10)) {
        journal.decision(for: id) == nil ? true : nil
      }
      let hasTimedOut = removal == nil
      if hasTimedOut { journal.forgetDecision(for: id) }
    }
    // The guard may have completed the change just now.
    let latest = try journal.entry(id)
    if decision.isFollowed(by: latest, from: start, to: clock.now()) { return }
    switch decision {
    case .stands: throw NodeRefusal("it has not loaded the new configuration")
    // A rollback, or more time to decide, comes too late for a change that is final.
    case .back where latest.stage != .abandoned, .wait where latest.stage == .stands:
      throw NodeRefusal("the change is already confirmed")
    default: throw NodeRefusal("the confirmation deadline has passed")
    }
  }

  /// Opens a closed change again if a member has undone it since; returns true if it did.
  private func reopen(_ entry: JournalEntry) throws -> Bool {
    let journal = store.journal
    // If all nodes were known to keep the change, none has undone it. A member that has the
    // rollback's `config_version` then got it from an edit by hand.
    let wasKeptByAllNodes =
      entry.stage == .verified && !entry.isClosedAlone
      && !journal.wasClosedWithoutOfflineNodes(entry.id)
    if wasKeptByAllNodes || journal.wasConfirmedByForce(entry.id) { return false }
    let state = try cluster.state(within: LocalDaemonProcess.askLimit)
    guard let content = try store.liveContent(of: entry).content else { return false }
    let rule = GuardRule(entry, file: content, state)
    // pmxcfs can bring the rollback content to a node without a reload. So besides the file,
    // `rule.own`, which is what this node's daemon runs, must be the rollback too.
    let isRolledBackHere = content == .rollback && rule.own == .rollback
    guard rule.doesMemberRunRollback, !isRolledBackHere else { return false }
    let lock = try store.lock(waiting: .seconds(5))
    defer { lock.release() }
    // After a later change, the same `config_version` can mean another content.
    let lastChange = try journal.list().entries.first { $0.file == entry.file }
    guard lastChange?.id == entry.id, let held = try journal.hold(entry.id) else { return false }
    defer { held.release() }
    // The rollback is due even if it would not survive a reboot.
    _ = installGuardUnit()
    try held.advance(to: .prepared, note: "rolling back")
    return true
  }
}
