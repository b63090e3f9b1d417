import CorosyncStore

/// The user's part in a change with `--confirm-within`.
extension ChangeGuard {
  /// True if the user still has time to decide.
  ///
  /// During this time the guard does not act by itself, even if it knows that the change is
  /// confirmed. The guards of other nodes may not know of the confirmation, and would then undo the
  /// change when the time is over.
  var isAwaitingConfirmation: Bool { entry.awaitsConfirmation(at: clock.now()) }

  /// Gives back the time to decide that a step of the clock has skipped.
  ///
  /// An early rollback would surprise the user, and could expel a node that a job is just starting.
  func postponeDeadline(by skippedSeconds: Int) {
    let timeWithoutStep = clock.now().adding(seconds: -skippedSeconds)
    guard entry.awaitsConfirmation(at: timeWithoutStep) else { return }
    // If the disk refuses this, the recorded deadline counts.
    try? held.set(deadline: entry.deadline?.adding(seconds: skippedSeconds))
  }

  /// Stops waiting for a confirmation on Proxmox VE if quorum or a member is lost.
  ///
  /// The watchdog would reset a node without quorum before the user's time is over. A node that has
  /// just started has no watchdog running yet, and waits for as long as the others do.
  func rejectIfFencingThreatens(_ node: Observation) {
    let isDegraded = !node.isQuorate || node.rule?.isWhole == false
    guard isDegraded, isAwaitingConfirmation, store.forNextStart.isOfProxmox else { return }
    // This rollback has no deadline that would bridge the gap in the signal of a killed guard.
    if let state = node.cluster, hold.signal.mayReturn(in: state) { return }
    if !inquiry.waitsWithOthers { record(.back, node) }
  }

  /// Records a decision that an agent has left for the guard, and deletes the message.
  func follow(_ decision: UserDecision, _ node: Observation) {
    record(decision, node)
    journal.forgetDecision(for: entry.id)
    // On a read-only disk the decision can't be deleted; the pause prevents a busy loop.
    if journal.decision(for: entry.id) != nil { clock.sleep(for: .seconds(1)) }
  }

  /// Waits for a second, or until the user decides, or another node begins a rollback.
  func pause() {
    _ = clock.poll(every: .milliseconds(200), within: .seconds(1)) { () -> Bool? in
      if journal.decision(for: entry.id) != nil { return true }
      let mustFollowRollback = !barrier.hasArrived && barrier.isSignaled
      return mustFollowRollback ? true : nil
    }
  }

  /// Records the user's decision, unless the change was already decided in another way.
  ///
  /// The agent that passed the decision on reads the record to see if the guard followed it.
  private func record(_ decision: UserDecision, _ node: Observation) {
    let canStillDecide = isAwaitingConfirmation && node.file == .new && entry.stage != .stands
    let isConfirmed = entry.stage == .confirmed || entry.stage == .stands
    do throws(StoreError) {
      switch decision {
      case .confirmed where canStillDecide: try held.advance(to: .confirmed)
      case .stands where node.rule?.canCommit == true: try held.advance(to: .stands)
      case .back where canStillDecide || !isConfirmed:
        try held.advance(to: .prepared, note: "rolling back")
      case .wait(let seconds) where canStillDecide:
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
      let newDeadline = start.adding(seconds: seconds)
      let recordedDeadline = entry.deadline ?? start
      guard recordedDeadline >= newDeadline else { return false }
      let isStillWaiting = entry.stage == .reloaded
      // Once the new deadline has passed, the guard may have rolled the change back, as it should.
      let hasExpired = end >= newDeadline
      return isStillWaiting || hasExpired
    }
  }
}
