import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import SystemPackage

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
  private var marginAfterCommit: Duration { localNode.timeLimit + .seconds(45) }

  /// The guard's name in the journal.
  static let command = "corosync-edit guard"

  /// The name in the journal of the agent, which has a change before the guard.
  static let agentCommand = "corosync-edit agent"

  let localNode: LocalNode
  let members: OtherMemberReader
  let machine: (any MachineEnvironment)?
  let lockLimit: Duration
  let held: HeldEntry
  let cluster: any ClusterRuntime
  let barrier: RollbackBarrier
  let hold: RollbackHold
  let inquiry: MissedDecisionInquiry

  var journal: Journal { store.journal }
  var entry: JournalEntry { held.entry }

  /// Works until all nodes run the same content and nothing is left to do, or corosync stops.
  ///
  /// `limit` is the longest wait for other nodes. A guard has none; a command that does a guard's
  /// work, such as `recover`, sets one.
  func run(within limit: Duration? = nil) -> Recovery.Result {
    var wait = WaitForNodes(
      deadline: limit.map { clock.uptime() + $0 },
      search: UnheardRollbackSearch(localNode: localNode, reach: members.reach))
    // The uptime since which all nodes have run this node's file; nil while they don't.
    var settledSince: Duration?
    var hasRestartedDevice = false
    var clockWatch = ClockWatch(clock)
    var removedVotes = RemovedVotesWatch(of: entry, on: localNode)
    defer { hold.signal.withdraw() }
    while true {
      let state = nextState(&clockWatch)
      if !hasRestartedDevice, state.runsRollback {
        hasRestartedDevice = true
        restartDevice()
      }
      if !state.isSettled { settledSince = nil }
      switch state {
      case .overtaken(let reason): return close(.abandoned, reason, .overtaken)
      case .finalOnAllNodes(let file):
        journal.forgetDecision(for: entry.id)
        return end(file)
      case .decided(let decision, let node): follow(decision, node)
      case .daemonStopped: return .waitingForOthers
      case .daemonSilent: clock.sleep(for: .seconds(1))
      case .mayHaveMissedDecision(let rule, let cluster):
        if let result = catchUp(rule, in: cluster) { return result }
      case .awaitingConfirmation, .awaitingOtherGuards: pause()
      case .rollbackHeld where limit != nil:
        // A hold has no end that a command could wait for.
        let reasons = entry.holdReasons ?? []
        return .failed(reasons: reasons.map { "the rollback is held, because \($0)" })
      case .rollbackHeld:
        // The change may have failed before it reached the shared file, and the hold may last days.
        _ = updateSharedFile(to: .new)
        pause()
      case .mustRollBack: writeRollback()
      case .mustReload(let cluster): reloadIfMembersHaveWritten(in: cluster)
      case .waitingForNodes(let rule, let cluster):
        if let result = waitForNodes(rule, in: cluster, &wait) { return result }
      case .settled(let rule):
        if rule.file != .old { removedVotes.reloadIfNeeded(cluster) }
        if let result = finish(rule, &settledSince) { return result }
      }
    }
  }
}

// MARK: The states

extension ChangeGuard {
  /// The situation of the change on this node, which the guard determines anew in each round.
  private enum State {
    /// The change has no meaning any more.
    case overtaken(reason: String)
    /// Every node knows the result, so no guard has to watch any longer.
    case finalOnAllNodes(RecordedContent)
    /// An agent has passed on a decision of the user.
    case decided(UserDecision, Observation)
    case daemonStopped
    /// corosync runs, but does not answer.
    case daemonSilent
    /// This node was away or paused while the change was waiting for a confirmation.
    case mayHaveMissedDecision(GuardRule, ClusterState)
    case awaitingConfirmation
    /// Another guard may be about to signal that the rollback is unsafe.
    case awaitingOtherGuards
    /// A rollback is unsafe now, or has no purpose.
    case rollbackHeld
    case mustRollBack
    /// This node's file has the rollback content, which its daemon does not run yet.
    case mustReload(ClusterState)
    /// This node has done its part, but another one is offline or runs another content.
    case waitingForNodes(GuardRule, ClusterState)
    /// All nodes run this node's file.
    case settled(GuardRule)

    var isSettled: Bool { if case .settled = self { true } else { false } }

    /// True if this node's daemon has loaded the rollback content.
    var runsRollback: Bool {
      switch self {
      case .finalOnAllNodes(let file): file == .rollback
      case .waitingForNodes(let rule, _), .settled(let rule): rule.own == .rollback
      default: false
      }
    }
  }

  /// This node's file and the view of its daemon, at one moment.
  struct Observation {
    let file: RecordedContent

    /// Nil if corosync does not answer, as is ``rule``.
    let cluster: ClusterState?
    let rule: GuardRule?

    /// True unless corosync reports a lack of quorum.
    var isQuorate: Bool { cluster?.quorum?.isQuorate ?? true }
  }

  private func nextState(_ clockWatch: inout ClockWatch) -> State {
    // Recording the same stage again names this guard as the holder of the change. If the disk
    // refuses that, the next round tries again.
    if entry.process != journal.process { try? held.advance(to: entry.stage) }
    guard let file = readContent() else {
      return .overtaken(reason: "someone else changed the file")
    }
    let decision = journal.decision(for: entry.id)
    if decision == .told { return stateOnDismissal(with: file) }
    if daemonUsesOtherFile { return .overtaken(reason: "corosync was started with another file") }

    let node = observe(file)
    if let seconds = clockWatch.skippedSeconds() { postponeDeadline(by: seconds) }
    if let decision { return .decided(decision, node) }
    guard let rule = node.rule, let cluster = node.cluster else {
      return machine?.isCorosyncStopped == true ? .daemonStopped : .daemonSilent
    }
    // The other guards need this one's signal, and an inquiry can take long.
    let isHeld = hold.update(rule, in: cluster)
    if rule.mayHoldRollback, inquiry.isDue(about: entry, in: cluster) {
      return .mayHaveMissedDecision(rule, cluster)
    }
    if isHeld { return .rollbackHeld }
    if hold.awaitsOtherGuards(rule, in: cluster) { return .awaitingOtherGuards }
    rejectIfFencingThreatens(node)
    if isAwaitingConfirmation, !rule.hasRollbackBegun { return .awaitingConfirmation }
    return switch rule.action {
    case .rollBack where hold.skipsWaitForAll(in: cluster),
      .reload where hold.skipsWaitForAll(in: cluster):
      .waitingForNodes(rule, cluster)
    case .rollBack: .mustRollBack
    case .reload: .mustReload(cluster)
    case .wait: .waitingForNodes(rule, cluster)
    case .commit, .end: .settled(rule)
    }
  }

  /// Returns the state of a guard that was told to end.
  ///
  /// It may have written the rollback content since the sender looked, and must load that first.
  private func stateOnDismissal(with file: RecordedContent) -> State {
    guard file == .rollback else { return .finalOnAllNodes(file) }
    let node = observe(file)
    guard node.rule?.action == .reload, let cluster = node.cluster else {
      return .finalOnAllNodes(file)
    }
    return .mustReload(cluster)
  }

  private func observe(_ file: RecordedContent) -> Observation {
    guard let state = try? cluster.state(within: .seconds(5)) else {
      return Observation(file: file, cluster: nil, rule: nil)
    }
    if file == .rollback { barrier.arrive(as: state.localNode) }
    let isSignaled = file != .rollback && barrier.isSignaled
    return Observation(
      file: file, cluster: state,
      rule: GuardRule(entry, file: file, state, isRollbackSignaled: isSignaled))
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
  private var daemonUsesOtherFile: Bool {
    guard let path = machine?.fileOfRunningDaemon else { return false }
    return path != entry.file
  }
}

// MARK: Rolling back

extension ChangeGuard {
  /// The pause before a failed write or reload is repeated.
  private static let pauseAfterFailure = Duration.seconds(3)

  /// Writes the rollback content; the next round tells the members.
  private func writeRollback() {
    do {
      try store.writeRollback(of: held, waiting: lockLimit)
    } catch {
      cluster.rest(for: Self.pauseAfterFailure)
    }
  }

  /// Starts corosync-qdevice again if the change has ended it; `doctor` reports a failure.
  private func restartDevice() {
    guard let state = try? cluster.state(within: .seconds(5)) else { return }
    try? machine?.restartDevice(afterRollbackOf: entry, in: state, journal)
  }

  /// Makes all members load their files, unless some may still have the abandoned content.
  private func reloadIfMembersHaveWritten(in state: ClusterState) {
    guard barrier.isOpen(in: state) else { return cluster.rest(for: RollbackBarrier.interval) }
    let isAccepted = (try? cluster.reload(within: .seconds(10))) == .accepted
    // The other nodes need a moment to load their files, and this node to see it.
    cluster.rest(for: isAccepted ? .seconds(1) : Self.pauseAfterFailure)
  }
}

// MARK: Returning to the cluster

extension ChangeGuard {
  /// Does what the other nodes have done meanwhile; returns the result if that closes the change.
  private func catchUp(_ rule: GuardRule, in state: ClusterState) -> Recovery.Result? {
    switch inquiry.ask(about: entry, in: state) {
    case .confirmedByForce:
      try? journal.markClosedWithoutOfflineNodes(entry.id)
      try? journal.markConfirmedByForce(entry.id)
      guard rule.file == .new else {
        return close(.abandoned, "the other nodes have kept the change", .overtaken)
      }
      return end(.new)
    case .rolledBack where rule.file == .new && hold.isSafe(in: state): writeRollback()
    case .committed where rule.file == .new: try? held.advance(to: .stands)
    case .waiting(let seconds) where rule.file == .new:
      // Without the tolerance, two nodes would push each other's deadline by the time of the answer.
      let tolerance = 5
      let isLater = seconds > (entry.secondsToConfirm(at: clock.now()) ?? 0) + tolerance
      if isLater { try? held.set(deadline: clock.now().adding(seconds: seconds)) }
    case .rolledBack, .committed, .waiting, nil: break
    }
    return nil
  }
}

// MARK: Waiting for other nodes

extension ChangeGuard {
  private struct WaitForNodes {
    /// The uptime at which to give up; nil to wait without a limit.
    let deadline: Duration?
    var search: UnheardRollbackSearch

    /// The rounds in a row, one a second, in which a member has not followed the rollback.
    var roundsWithLaggingMember = 0

    /// True if it is time to tell those members over ssh: after about 32, 64, 128, … seconds.
    ///
    /// The intervals grow because a login that needs a password may fail every time.
    var isRecallDue: Bool { isDue(from: 32) }

    /// True if it is time to ask them whether they keep the change for good.
    var isInquiryDue: Bool { isDue(from: 4) }

    private func isDue(from firstRound: Int) -> Bool {
      let isPowerOfTwo = roundsWithLaggingMember.nonzeroBitCount == 1
      return isPowerOfTwo && roundsWithLaggingMember >= firstRound
    }
  }

  /// Waits for one round; returns the result if the wait is over.
  private func waitForNodes(
    _ rule: GuardRule, in state: ClusterState, _ wait: inout WaitForNodes
  ) -> Recovery.Result? {
    if entry.isSuperseded(in: state) {
      return close(.abandoned, "the other nodes have made a later change", .overtaken)
    }
    if let deadline = wait.deadline, clock.uptime() > deadline {
      return .failed(reasons: ["not all nodes of the change are members and run this file"])
    }
    // A node may be offline for days, and the others need the shared file meanwhile.
    let hasLostQuorum = state.quorum?.isQuorate == false
    if rule.waitsOnlyForOfflineNodes, !hasLostQuorum { _ = updateSharedFile(to: rule.file) }
    wait.roundsWithLaggingMember = rule.isAheadOfMembers ? wait.roundsWithLaggingMember + 1 : 0
    let hasRolledBackAlone = rule.own == .rollback && !rule.isWhole
    if wait.isInquiryDue || hasRolledBackAlone && inquiry.isDueAfterRollback(in: state) {
      if let result = catchUp(rule, in: state) { return result }
    }
    if wait.isRecallDue { recallMembers() }
    let mayHaveMissedRollback = rule.file == .new && !rule.isWhole
    if mayHaveMissedRollback, wait.search.findsRollback(of: entry, in: state),
      hold.isSafe(in: state)
    {
      writeRollback()
    } else {
      pause()
    }
    return nil
  }

  /// Tells the other members to undo the change, because they may have closed it as complete.
  private func recallMembers() {
    guard let state = try? cluster.state(within: .seconds(5)),
      let others = try? members.connect(
        in: state, besides: state.localNode)
    else { return }
    _ = others.group.refusals(of: .back, about: entry.id.description)
  }
}

// MARK: Finishing

extension ChangeGuard {
  /// Commits or closes the change once it has been settled for long enough.
  ///
  /// Returns the result if the change is closed.
  private func finish(_ rule: GuardRule, _ settledSince: inout Duration?) -> Recovery.Result? {
    let hasJustSettled = settledSince == nil
    if hasJustSettled {
      refreshPingTimers(rule.file)
      guard updateSharedFile(to: rule.file) else {
        pause()
        return nil
      }
    }
    let start = settledSince ?? clock.uptime()
    settledSince = start
    let isCommitted = rule.action == .end && rule.file == .new
    let quietTime = isCommitted ? marginAfterCommit : Self.margin
    guard clock.uptime() - start >= quietTime else {
      pause()
      return nil
    }
    if isCommitted {
      try? held.closeAlone()
      return .verified
    }
    if rule.action == .end { return end(rule.file) }
    // The action is `commit`. Once that is recorded, the quiet time begins again, for `end`.
    try? held.advance(to: .stands)
    settledSince = nil
    return nil
  }

  /// Makes all nodes load their files again if links still use the ping timers of the previous
  /// token timeout.
  private func refreshPingTimers(_ content: RecordedContent) {
    guard content != .old, let bytes = try? store.ownCopy().read().bytes else { return }
    let failures = try? PingTimerVerifier.failures(
      of: configuration(bytes), on: cluster, within: .seconds(5))
    if failures?.isEmpty == false { _ = try? cluster.reload(within: .seconds(10)) }
  }

  /// Gives the shared file of Proxmox VE a content that the members run; returns false if that has
  /// to be repeated.
  private func updateSharedFile(to content: RecordedContent) -> Bool {
    (try? SharedFileUpdate(store: store).write(content, of: entry, waiting: .seconds(2))) != nil
  }

  /// Closes the change with the result that the content of the file stands for.
  private func end(_ content: RecordedContent) -> Recovery.Result {
    switch content {
    case .new: close(.verified, nil, .verified)
    case .rollback:
      close(
        .rolledBack, "rolled back on all nodes",
        .rolledBack(reasons: [Self.reasonForRollback(of: entry)]))
    case .old: close(.abandoned, "it was not started on all nodes", .notWritten)
    }
  }

  static func reasonForRollback(of entry: JournalEntry) -> String {
    if entry.hasWaitedForConfirmation { return "the change was not confirmed on all nodes" }
    return "the command exited before the change was verified on all nodes"
  }

  /// Records a final stage, and returns `result`.
  private func close(
    _ stage: Stage, _ note: String?, _ result: Recovery.Result
  ) -> Recovery.Result {
    try? held.advance(to: stage, note: note)
    return result
  }
}
