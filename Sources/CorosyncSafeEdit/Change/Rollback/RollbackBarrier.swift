import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// Holds back the reload of a rollback until all members have written their rollback files.
///
/// A reload makes every member read its own file. A node that reloaded right after its own write
/// would make the others load the abandoned file, and with another key or link that splits the
/// cluster. So a node that has written raises the ``RollbackSignal``, and the others follow it.
final class RollbackBarrier {
  /// The longest wait for a member that does not write its file.
  static let limit = Duration.seconds(10)

  /// The longest wait without quorum, when a watchdog may be running out.
  static let limitWithoutQuorum = Duration.seconds(2)

  /// The time between two looks at the barrier.
  static let interval = Duration.milliseconds(100)

  /// The time limit of a call, which blocks while corosync synchronizes.
  private static let callLimit = Duration.milliseconds(500)

  private let change: JournalEntry
  private let clock: any StoreClock

  /// Nil if this program can't reach corosync's process groups; only the time limits apply then.
  private let signal: (any RollbackSignal)?

  /// The longest time that corosync gets to deliver this node's signal.
  private let deliveryLimit: Duration

  /// The uptime at which this node's file was first known to have the rollback content.
  private var writeTime: Duration?

  /// The uptime from which the other members could have known of the rollback.
  private var waitStart: Duration?

  /// The uptime at which quorum was first missed during the wait.
  private var lossTime: Duration?

  init(for change: JournalEntry, on node: LocalNode) {
    self.change = change
    clock = node.store.clock
    signal = node.setup.machine?.rollbackSignal(.written, of: change.id)
    deliveryLimit = node.timeLimit
  }

  /// True once this node has announced its rollback file.
  var hasArrived: Bool { writeTime != nil }

  /// True if a member was seen to have its rollback file.
  ///
  /// This is for callers that look again, and so take a failed read for a no.
  var isSignaled: Bool { (try? isSignaled(within: Self.callLimit)) ?? false }

  /// Returns true if a member has its rollback file; false also if the signal is not available.
  ///
  /// Throws if corosync does not answer in time.
  func isSignaled(within limit: Duration) throws(RuntimeError) -> Bool {
    do {
      return try signal?.signalingNodes(within: limit).isEmpty == false
    } catch {
      if case .deadlinePassed = error { throw error }
      return false
    }
  }

  /// Tells the members that this node has its rollback file.
  ///
  /// Callers repeat this while they wait, because the signal is lost if corosync restarts.
  func arrive(as node: NodeID) {
    let writeTime = writeTime ?? clock.uptime()
    self.writeTime = writeTime
    let isUnderWay = raiseSignal(as: node) == .underWay
    // Totem delivers nothing while it replaces a failed node. The members can't follow during that
    // time, and a reload would only wait in the same queue, so the time does not count.
    if isUnderWay, clock.uptime() - writeTime < deliveryLimit { return }
    if waitStart == nil { waitStart = clock.uptime() }
  }

  /// Returns true if this node may reload; `written` are nodes that are known to have the file.
  func isOpen(in state: ClusterState, written: Set<NodeID> = []) -> Bool {
    var awaited = change.nodes.intersection(state.joinedIDs).subtracting(written)
    if hasArrived { awaited.remove(state.localNode) }
    // A node that runs the rollback content has read it from its file, and may have no guard left.
    for member in state.joined
    where member.configVersion.flatMap(change.content(withVersion:)) == .rollback {
      awaited.remove(member.id)
    }
    if awaited.isEmpty { return true }
    let signaling = try? signal?.signalingNodes(within: Self.callLimit)
    if let signaling, awaited.isSubset(of: signaling) { return true }
    return isWaitOver(lacksQuorum: state.quorum?.isQuorate == false)
  }

  private func isWaitOver(lacksQuorum: Bool) -> Bool {
    let now = clock.uptime()
    // A node that could not write its own file has no signal whose delivery it could await.
    if waitStart == nil, !hasArrived { waitStart = now }
    guard let waitStart else { return false }
    if now - waitStart >= Self.limit { return true }
    guard lacksQuorum else { return false }
    let lossTime = lossTime ?? now
    self.lossTime = lossTime
    return now - lossTime >= Self.limitWithoutQuorum
  }

  private enum Delivery { case delivered, underWay, impossible }

  private func raiseSignal(as node: NodeID) -> Delivery {
    guard let signal else { return .impossible }
    do {
      try signal.raise(within: Self.callLimit)
      let isDelivered = try signal.signalingNodes(within: Self.callLimit).contains(node)
      return isDelivered ? .delivered : .underWay
    } catch {
      if case .deadlinePassed = error { return .underWay }
      return .impossible
    }
  }
}
