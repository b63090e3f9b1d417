import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// Asks the other nodes with ssh what has become of a change while this node was away or paused.
///
/// corosync does not tell how long they will wait, or that the user has confirmed the change
/// without this node. Nor does it tell of a rollback, if this node can no longer decrypt their
/// packets.
final class MissedDecisionInquiry: ReadsLocalNode {
  enum Answer: Equatable {
    case rolledBack
    case confirmedByForce
    /// Another node has recorded the confirmed change as final.
    case committed
    /// The change waits for this many more seconds on the other nodes.
    case waiting(seconds: Int)
  }

  private static let shortestPause = Duration.seconds(15)

  let localNode: LocalNode
  private let reach: NodeReach?
  private let start: Duration

  /// True if this node may have missed a decision, and has not asked as a member since.
  private var wasAway: Bool

  private var absence = AbsenceWatch()

  /// The uptime at which a node that is still alone asks again.
  private var next = Duration.zero

  /// True while this node is alone since the start of its corosync, and the others were last seen
  /// to wait.
  private(set) var waitsWithOthers = false

  /// `entry` is the record as the guard has found it.
  init(about entry: JournalEntry, on node: LocalNode, reach: NodeReach?) {
    localNode = node
    self.reach = reach
    start = node.store.clock.uptime()
    // A guard follows another one after a reboot, and after corosync was stopped.
    wasAway = entry.process.command == ChangeGuard.command
  }

  /// Returns true if it is time to ask.
  ///
  /// A node that has lost quorum does not ask, because its watchdog may be running out.
  func isDue(about entry: JournalEntry, in state: ClusterState) -> Bool {
    let isQuorate = state.quorum?.isQuorate ?? true
    let members = state.joined.filter { entry.nodes.contains($0.id) }
    // An ordered rollback has no deadline any more, and a wait would outdate the check of its safety.
    let isOverdue = entry.hasWaitedForConfirmation && entry.secondsToConfirm(at: clock.now()) == 0
    let isSuspected = absence.isSuspected(seeing: members, at: clock.uptime(), isOverdue: isOverdue)
    if isSuspected || !isQuorate { wasAway = true }
    guard wasAway, entry.hasWaitedForConfirmation else { return false }
    guard state.hasMetNobody else {
      waitsWithOthers = false
      return isQuorate
    }
    let hasCommonDeadlinePassed = waitsWithOthers && !entry.awaitsConfirmation(at: clock.now())
    return hasCommonDeadlinePassed || clock.uptime() >= next
  }

  /// Returns true if it is time for a node to ask that has rolled back, and is still cut off.
  ///
  /// With another key or link it can never rejoin members that have kept the change.
  func isDueAfterRollback(in state: ClusterState) -> Bool {
    guard state.isCutOff else { return false }
    // Usually the others roll back too, and this node rejoins them meanwhile.
    if next == .zero { next = clock.uptime() + Self.shortestPause }
    return clock.uptime() >= next
  }

  /// Returns nil if no node answers, or if none knows more than this one.
  func ask(about entry: JournalEntry, in state: ClusterState) -> Answer? {
    // A record that can't be read is like a node that does not answer.
    let answer = try? answer(about: entry, in: state)
    wasAway = state.hasMetNobody
    absence.excuseWait(until: clock.uptime())
    if case .waiting = answer { waitsWithOthers = wasAway } else { waitsWithOthers = false }
    // The pauses grow, because ssh may fail without the user.
    next = clock.uptime() + max(Self.shortestPause, (clock.uptime() - start) / 4)
    return answer
  }

  private func answer(about entry: JournalEntry, in state: ClusterState) throws(StoreError)
    -> Answer?
  {
    guard let reach else { return nil }
    let new = configuration(try store.journal.content(.new, of: entry))
    let rollback = try store.journal.content(.rollback, of: entry)
    // A member asks only members, since it must not keep them waiting for a node that is off.
    let others = state.isCutOff ? entry.nodes : entry.nodes.intersection(state.joinedIDs)
    let reached = reach.connect(
      to: new.nodes(in: others.subtracting([state.localNode])), from: state.localNode,
      state: store.journal.directory.path)
    let views = reached.group.readFiles(within: .seconds(5))
      .compactMap(\.answer.reply)

    let id = entry.id.description
    if views.contains(where: { $0.confirmedByForce == id }) { return .confirmedByForce }
    if views.contains(where: { $0.file.elementsEqual(rollback) }) { return .rolledBack }
    let open = views.compactMap(\.open).filter { $0.entry == id }
    if entry.stage == .confirmed, open.contains(where: \.isCommitted) { return .committed }
    let secondsLeft = open.compactMap(\.secondsToConfirm)
    guard let seconds = secondsLeft.max(), seconds > 0 else { return nil }
    return .waiting(seconds: seconds)
  }
}

extension ClusterState {
  fileprivate var isCutOff: Bool { joined.count == 1 || quorum?.isQuorate == false }

  /// True if this node's corosync has been alone since it started.
  var hasMetNobody: Bool { members.allSatisfy { $0.id == localNode } }
}
