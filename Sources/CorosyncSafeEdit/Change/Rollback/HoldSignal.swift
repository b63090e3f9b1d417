import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// Tells the other guards of a change that this one finds the rollback unsafe, and listens to them.
///
/// Each node sees only its own links, but all members follow the first one that rolls back. So a
/// guard must know of a dead path between two other nodes. The guard repeats its calls in every
/// round, which makes up for one that has failed, and for a restart of corosync.
final class HoldSignal {
  /// The time in which the successor of a killed guard starts, judges the rollback, and signals.
  static let timeToReturn = Duration.seconds(15)

  /// The time limit of a call, which blocks while corosync synchronizes.
  private static let callLimit = Duration.seconds(2)

  /// Nil if this program can't reach corosync's process groups; the guard decides alone then.
  private let signal: (any RollbackSignal)?
  private let clock: any StoreClock

  private var mayBeRaised = false

  /// The uptime at which the signal of each other node was last seen.
  private var lastSeen: [NodeID: Duration] = [:]

  init(_ signal: (any RollbackSignal)?, clock: any StoreClock) {
    self.signal = signal
    self.clock = clock
  }

  func raise() {
    // corosync may still carry out a call that has timed out.
    mayBeRaised = true
    try? signal?.raise(within: Self.callLimit)
  }

  func withdraw() {
    guard mayBeRaised, (try? signal?.withdraw(within: Self.callLimit)) != nil else { return }
    mayBeRaised = false
  }

  /// Returns the other members that find the rollback unsafe; none if corosync does not answer.
  func objectingMembers(in state: ClusterState) -> Set<NodeID> {
    let signaling = (try? signal?.signalingNodes(within: Self.callLimit)) ?? []
    let others = signaling.intersection(state.joinedIDs).subtracting([state.localNode])
    for node in others { lastSeen[node] = clock.uptime() }
    return others
  }

  /// True if a member has objected so recently that its guard may only have been killed.
  func mayReturn(in state: ClusterState) -> Bool {
    lastSeen.contains { node, time in
      state.joinedIDs.contains(node) && clock.uptime() - time < Self.timeToReturn
    }
  }
}
