import CorosyncConf
import CorosyncRuntime
package import CorosyncStore
import Glibc
package import SystemPackage

/// Completes or undoes a change of all nodes on this node, after the program that made it is gone.
package struct ChangeGuard: ReadsLocalNode {
  /// The time without further work after which a change counts as complete.
  ///
  /// By then the other nodes have also noticed that the program is gone, and have done their part.
  static let margin = Duration.seconds(15)

  /// The time without further work after which the guard ends if the file has the new content.
  ///
  /// The program that makes the change may have lost only this node. Then it still waits for the
  /// others, and undoes the change when its time is over.
  static let lastMargin = Duration.seconds(75)

  /// The number of checks in a row, one a second, that must find a program stopped before the guard
  /// takes over its change.
  private static let patience = 10

  /// The guard's name in the journal.
  static let command = "corosync-edit guard"

  /// The name in the journal of the agent, which has a change before the guard.
  static let agentCommand = "corosync-edit agent"

  let localNode: LocalNode
  let members: OtherMemberReader
  let lockLimit: Duration
  let held: HeldEntry
  let cluster: any ClusterRuntime

  private var journal: Journal { store.journal }
  private var entry: JournalEntry { held.entry }

  /// Waits until no other program works on a change, and completes it if necessary.
  ///
  /// A program that is alive but stopped is killed, because the other nodes can't wait for it.
  /// Throws if the change is no longer recorded.
  package static func watch(over id: EntryID, state: FilePath?) throws {
    try watch(over: id, in: StoreAndDaemon(path: nil, state: state, command: command))
  }

  static func watch(over id: EntryID, in live: StoreAndDaemon) throws {
    let journal = live.store.journal
    var timesStopped = 0
    while true {
      guard try !journal.isHeldByLivingProcess(id), let held = try journal.hold(id) else {
        let holder = live.stoppedHolder(of: id)
        timesStopped = holder == nil ? 0 : timesStopped + 1
        if timesStopped >= Self.patience, let holder { live.machine.end(holder) }
        live.store.clock.sleep(for: .seconds(1))
        continue
      }
      defer { held.release() }
      guard held.entry.isOpen else { return }
      #if Runtime
      // The daemon may be down at the moment, but this is still its file.
      let cluster = live.cluster ?? LocalCluster()
      #else
      guard let cluster = live.cluster else { return }
      #endif
      // If the guard before this one crashed, this one may crash in the same way.
      if held.entry.process.command == Self.command { live.store.clock.sleep(for: .seconds(1)) }
      let editor = SafeEditor(
        store: live.store, cluster: cluster, options: EditOptions(reachingFrom: live.machine),
        observer: SilentObserver())
      // A second guard takes over if this one is killed, which the other nodes would not notice.
      let next = live.machine.startGuard(of: id, state: journal.directory.path)
      _ = next.isRunning(within: .seconds(5))
      let result = editor.context.changeGuard(of: held, cluster: cluster).run()
      next.dismiss()
      held.release()
      UnconfirmedSeriesUndo(after: held.entry, result, in: live)?.undo()
      return
    }
  }

  /// Returns the change of all nodes that is not complete on this node, for example after a restart
  /// of the machine; nil if there is none.
  package static func openChange(state: FilePath?) throws -> EntryID? {
    try openChange(in: StoreAndDaemon(path: nil, state: state, command: command))
  }

  static func openChange(in live: StoreAndDaemon) throws -> EntryID? {
    try live.store.openEntries().first(where: \.isOfAllNodes)?.id
  }

  /// Works until all nodes run the same content and nothing is left to do.
  ///
  /// A guard waits for offline nodes without a limit. A command that does its work gives one.
  func run(within limit: Duration? = nil) -> Recovery.Result {
    let deadline = limit.map { clock.uptime() + $0 }
    var idleSince: Duration?
    var checksAlone = 0
    var search = UnheardRollbackSearch(localNode: localNode, reach: members.reach)
    while true {
      // This shows other programs who holds the change now; a disk may refuse it for a while.
      if entry.process != journal.process { try? held.advance(to: entry.stage) }
      guard let content = readContent() else {
        return close(.abandoned, "someone else changed the file", .overtaken)
      }
      let decision = journal.decision(for: entry.id)
      if decision == .told {
        journal.forgetDecision(for: entry.id)
        return end(content)
      }
      if isOfNoDaemon {
        return close(.abandoned, "corosync was started with another file", .overtaken)
      }
      let state = try? cluster.state(within: .seconds(5))
      let rule = state.map { GuardRule(entry, file: content, $0) }
      let isQuorate = state?.quorum?.isQuorate ?? true
      if let decision {
        follow(decision, content, rule)
        journal.forgetDecision(for: entry.id)
        // On a read-only disk the decision can't be deleted; the pause prevents a busy loop.
        if journal.decision(for: entry.id) != nil { clock.sleep(for: .seconds(1)) }
        idleSince = nil
        continue
      }
      // A watchdog of Proxmox VE would reset a node without quorum before the user's time is over.
      if !isQuorate || rule?.isWhole == false, isWaitingForUser, store.forNextStart.isOfProxmox {
        follow(.back, content, rule)
      }
      guard let rule, !isWaitingForUser || rule.isGivenUp else {
        idleSince = nil
        rest(for: .seconds(1))
        continue
      }
      switch rule.action {
      case .goBack, .reload:
        idleSince = nil
        // The other nodes need a moment to load their files, and this node to see it.
        cluster.rest(for: act(rule.action) ? .seconds(1) : .seconds(3))
      case .wait:
        if let state, entry.isSuperseded(in: state) {
          return close(.abandoned, "the other nodes have made a later change", .overtaken)
        }
        if let deadline, clock.uptime() > deadline {
          return .failed(reasons: ["not all nodes of the change are members and run this file"])
        }
        idleSince = nil
        // A node may be offline for days, and the others need the shared file meanwhile.
        if isQuorate, rule.waitsOnlyForOfflineNodes { _ = share(content) }
        checksAlone = rule.isAheadOfMembers ? checksAlone + 1 : 0
        // Only after about 32, 64, 128, … seconds, because ssh may fail every time without the
        // user.
        if checksAlone >= 32, checksAlone.nonzeroBitCount == 1 { recallMembers() }
        if content == .new, !rule.isWhole, let state, search.findsRollback(of: entry, in: state) {
          _ = act(.goBack)
        }
        rest(for: .seconds(1))
      case .stand, .end:
        if idleSince == nil {
          setPings(content)
          guard share(content) else {
            rest(for: .seconds(1))
            continue
          }
        }
        let start = idleSince ?? clock.uptime()
        idleSince = start
        let isLast = rule.action == .end && content == .new
        guard clock.uptime() - start >= (isLast ? Self.lastMargin : Self.margin) else {
          rest(for: .seconds(1))
          continue
        }
        if isLast {
          try? held.closeAlone()
          return .verified
        }
        if rule.action == .end { return end(content) }
        try? held.advance(to: .stands)
        idleSince = nil
      }
    }
  }

  /// Gives the shared file of Proxmox VE a content that the members run; returns false if that has
  /// to be repeated.
  private func share(_ content: RecordedContent) -> Bool {
    (try? SharedFileUpdate(store: store).write(content, of: entry, waiting: .seconds(2))) != nil
  }

  /// Tells the other members to undo the change, because they may have closed it as complete.
  private func recallMembers() {
    guard let state = try? cluster.state(within: .seconds(5)),
      let others = try? members.connect(
        in: state, besides: state.localNode)
    else { return }
    _ = others.group.refusals(of: .back, about: entry.id.description)
  }

  /// Waits until the user decides or the time is over.
  private func rest(for limit: Duration) {
    _ = clock.poll(every: .milliseconds(200), within: limit) { journal.decision(for: entry.id) }
  }

  /// Returns which of the change's contents the file has.
  ///
  /// Nil if another program changed the file, or if the file can't be read for a minute.
  ///
  /// The guard keeps trying if the file is missing for a moment, because the other nodes depend on
  /// the guard.
  private func readContent() -> RecordedContent? {
    let live = clock.poll(every: .milliseconds(200), within: .seconds(60)) {
      try? store.liveContent(of: entry)
    }
    return live?.content
  }

  /// True if corosync now runs with another file, and so will never load this one.
  private var isOfNoDaemon: Bool {
    #if Runtime
    guard cluster is LocalCluster, let path = LocalDaemonProcess.find()?.realPath else {
      return false
    }
    return path != entry.file
    #else
    return false
    #endif
  }

  private func end(_ content: RecordedContent) -> Recovery.Result {
    switch content {
    case .new: close(.verified, nil, .verified)
    case .wayBack:
      close(
        .rolledBack, "rolled back on all nodes",
        .rolledBack(reasons: [Self.reasonForRollback(of: entry)]))
    case .old: close(.abandoned, "it was not started on all nodes", .notWritten)
    }
  }

  static func reasonForRollback(of entry: JournalEntry) -> String {
    // The deadline is 0 until the user is asked.
    if let deadline = entry.deadline, deadline.secondsSince1970 > 0 {
      return "the change was not confirmed on all nodes"
    }
    return "the command exited before the change was verified on all nodes"
  }

  private func close(
    _ stage: Stage, _ note: String?, _ result: Recovery.Result
  ) -> Recovery.Result {
    try? held.advance(to: stage, note: note)
    return result
  }

  /// Makes all nodes load their files again if links still use the ping timers of the previous
  /// token timeout.
  private func setPings(_ content: RecordedContent) {
    guard content != .old, let bytes = try? store.ownCopy().read().bytes else { return }
    let failures = try? PingTimerVerifier.failures(
      of: configuration(bytes), on: cluster, within: .seconds(5))
    if failures?.isEmpty == false { _ = try? cluster.reload(within: .seconds(10)) }
  }

  /// Writes the rollback content if the action asks for it, and reloads; returns false if that
  /// failed and has to be repeated.
  private func act(_ action: GuardRule.Action) -> Bool {
    do {
      if action == .goBack {
        try? held.advance(to: .prepared, note: "rolling back")
        let file = try store.ownCopy()
        let lock = try file.lock(waiting: lockLimit)
        defer { lock.release() }
        _ = try file.place(.wayBack, of: held, under: lock)
      }
      return try cluster.reload(within: .seconds(10)) == .accepted
    } catch {
      return false
    }
  }

  /// True if the user still has time to decide.
  ///
  /// During this time the guard does not act by itself, even if it knows that the change is
  /// confirmed. The guards of other nodes may not know of the confirmation, and would then undo the
  /// change when the time is over.
  private var isWaitingForUser: Bool { entry.secondsForWord(at: clock.now()) ?? 0 > 0 }

  /// Records the user's decision, unless the change was already decided in another way.
  ///
  /// The agent that passed the decision on reads the record to see if the guard followed it.
  private func follow(_ decision: UserDecision, _ content: RecordedContent, _ rule: GuardRule?) {
    let isOpen = isWaitingForUser && content == .new && entry.stage != .stands
    do throws(StoreError) {
      switch decision {
      case .confirmed where isOpen: try held.advance(to: .confirmed)
      case .stands where rule?.canStand == true: try held.advance(to: .stands)
      case .back where isOpen || ![.confirmed, .stands].contains(entry.stage):
        try held.advance(to: .prepared, note: "rolling back")
      case .wait(let seconds) where isOpen:
        try held.set(deadline: clock.now().adding(seconds: seconds))
        // From now on the change is not confirmed, even if it was.
        try held.advance(to: .reloaded)
      case .confirmed, .stands, .told, .back, .wait: break
      }
    } catch {
      // A decision that can't be recorded does not count.
    }
  }
}

extension UserDecision {
  /// True if a node's record of the change shows that the node follows this decision.
  ///
  /// The decision was made after `start`, and the record was read at `end`.
  func isFollowed(by entry: JournalEntry, from start: UTCTime, to end: UTCTime) -> Bool {
    switch self {
    case .confirmed: return [.confirmed, .stands, .verified].contains(entry.stage)
    case .stands: return [.stands, .verified].contains(entry.stage)
    case .told: return true
    case .back: return [.prepared, .rolledBack].contains(entry.stage)
    case .wait(let seconds):
      let deadline = start.adding(seconds: seconds)
      // If the new deadline has already passed, the change may be undone by now.
      return entry.deadline ?? start >= deadline && (entry.stage == .reloaded || end >= deadline)
    }
  }
}

extension StoreAndDaemon {
  /// The seconds that must pass after the file was replaced before an agent can count as hanging.
  private static let usualTime = 10

  /// Returns the process that holds a change but is stopped or hangs; nil if there is none.
  func stoppedHolder(of id: EntryID) -> Int32? {
    machine.stoppedHolder(of: id, in: store.journal) { Self.isLeftBehind($0, in: store.journal) }
  }

  /// True if an agent still has the new content in the file while a member runs the rollback
  /// content.
  ///
  /// The state of the process does not show this: an agent that hangs sleeps just like one that
  /// waits for work.
  private static func isLeftBehind(_ entry: JournalEntry, in journal: Journal) -> Bool {
    #if Runtime
    var facts = stat()
    guard entry.process.command == ChangeGuard.agentCommand, stat(entry.file.string, &facts) == 0,
      time(nil) - facts.st_mtim.tv_sec >= usualTime,
      let bytes = try? FileReader.read(entry.file.string),
      bytes == (try? journal.newBytes(of: entry.id)),
      let state = try? LocalCluster().state(within: .seconds(2))
    else { return false }
    return GuardRule(entry, file: .new, state).isGivenUp
    #else
    return false
    #endif
  }
}
