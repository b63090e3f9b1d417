import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// The part of an ``Agent`` that takes part in a change of all nodes, as a member of the cluster.
///
/// When the program that makes the change is gone or sends no more requests, the ``ChangeGuard`` of
/// the node takes over.
final class ChangeMember {
  /// The node's record of the change, with what is needed to carry it out.
  struct RecordedChange {
    let held: HeldEntry
    let loader: ContentLoader
    let options: EditOptions
    let watcher: any GuardProcessHandle
    let barrier: RollbackBarrier
    let old: Configuration
    let new: Configuration
    let rollback: Configuration

    /// The state of the cluster when the change was recorded.
    let before: ClusterState

    /// The node on which the program that makes the change runs.
    let starter: NodeID

    /// Lists the errors that the daemon has logged since the change was recorded.
    let log: @Sendable () -> [String]

    /// The problems of recording the change that don't stop it.
    let warnings: [String]
  }

  let live: StoreAndDaemon

  /// The file that this node's daemon reads; on Proxmox VE its local copy.
  let store: ConfigurationStore
  let cluster: any ClusterRuntime
  let channel: JSONLineChannel
  var clock: any StoreClock { live.store.clock }
  let reader: NodeReader
  let advice: Agent.MessageAdvice

  /// True if this agent has recorded a series of changes.
  ///
  /// The program that runs the series may be cut off before it asks to close that record. So before
  /// the agent exits, it closes the record itself if the series has ended.
  var hasKeptSeries = false

  /// The checks of the change that this node has checked last; nil if there is none.
  var recheck: Recheck?

  /// The change in progress; nil before it is recorded, and after it is closed.
  var staged: RecordedChange?
  var rehearsal: (any RunningRehearsal)?

  /// Nil unless the change in progress is being rolled back.
  var rollbackCause: RollbackCause?

  /// True if this node was seen without quorum since the change was recorded.
  var hasLackedQuorum = false

  /// True once the guard has to take over, to wait for the user's confirmation.
  var isLeftToGuard = false

  /// Throws if no corosync runs on this node.
  init(
    _ live: StoreAndDaemon, _ reader: NodeReader, _ channel: JSONLineChannel,
    _ advice: @escaping Agent.MessageAdvice
  ) throws {
    guard let cluster = live.cluster else {
      throw NodeRefusal(live.reasonForNoCluster ?? "no cluster")
    }
    store = try live.store.ownCopy()
    self.live = live
    self.cluster = cluster
    self.reader = reader
    self.channel = channel
    self.advice = advice
  }

  /// Ends the work of this agent, after its last request.
  func end() {
    endRehearsal()
    if let staged { handOver(staged) }
    if hasKeptSeries { live.closeEndedSeries() }
  }

  /// Leaves the change to the guard, which is restarted until it has taken over.
  ///
  /// From then on the guard has a second guard of its own.
  private func handOver(_ staged: RecordedChange) {
    staged.held.release()
    // The poll ends as soon as the closure returns a value; its result is nil after the time limit.
    let takeover = clock.poll(every: .milliseconds(200), within: .seconds(5)) { () -> Bool? in
      guard let entry = try? live.store.journal.entry(staged.held.entry.id) else { return true }
      let isStillOurs = entry.isOpen && entry.process.command == Agent.command
      return isStillOurs ? nil : true
    }
    staged.watcher.dismiss()
    // If the guard has not taken over, it may be suspended. Another guard is started then, because
    // a watchdog could reset the node before the first one continues.
    if takeover == nil { try? watch(over: staged.held.entry.id) }
  }

  /// Waits for the next request; returns false if the program that makes the change is gone or has
  /// been silent for longer than any step takes.
  ///
  /// During a change, it is also false once this node has lost its quorum for too long.
  func awaitsRequest(idleLimit: Duration) -> Bool {
    if isLeftToGuard { return false }
    let limit = staged.map { $0.options.verificationLimit + .seconds(15) } ?? idleLimit
    let deadline = clock.uptime() + limit
    // After a split, the last vote of a quorum device still counts for a while. So the time without
    // quorum is counted from the last moment at which all members were there.
    var lastTimeWithAllMembers = clock.uptime()
    while clock.uptime() < deadline {
      // During a change, the state of the cluster is checked every second.
      guard let hasInput = try? channel.hasInput(within: .seconds(staged == nil ? 60 : 1)) else {
        return false
      }
      if hasInput { return true }
      guard let staged else { continue }
      followRollback(staged)
      guard let state = try? cluster.state(within: .seconds(2)) else { continue }
      noteQuorum(in: state)
      // A machine that loses power does not close its connections, and may be back before the time
      // limit is over. So check if the node that started the change has left or rejoined.
      guard state.joining(of: staged.starter) == staged.before.joining(of: staged.starter) else {
        return false
      }
      let lackedQuorum = staged.before.quorum?.isQuorate == false
      let lacksQuorum = state.quorum?.isQuorate == false
      let hasLostQuorum = lacksQuorum && !lackedQuorum
      if hasLostQuorum {
        if clock.uptime() - lastTimeWithAllMembers >= TimeBudget.patienceWithoutQuorum {
          return false
        }
      } else if staged.before.joinedIDs.isSubset(of: state.joinedIDs) {
        lastTimeWithAllMembers = clock.uptime()
      }
    }
    return false
  }

  func noteQuorum(in state: ClusterState) {
    if state.quorum?.isQuorate == false { hasLackedQuorum = true }
  }

  /// Returns the recorded change; throws if there is none.
  func change() throws -> RecordedChange {
    guard let staged else { throw NodeRefusal("no change is in progress there") }
    return staged
  }

  /// Returns the recorded change, unless another node has begun its rollback.
  func continuedChange() throws -> RecordedChange {
    if rollbackCause == .signal { throw NodeRefusal(Self.rollbackHasBegun) }
    return try change()
  }

  func editor(forcing forced: [String] = [], timeLimit: Duration = LocalDaemonProcess.askLimit)
    -> SafeEditor
  {
    var options = EditOptions()
    options.checks.add(encodedNames: Set(forced))
    options.verificationLimit = timeLimit
    return live.editor(options)
  }
}
