import CorosyncConf

/// Notices that this node may have been out of the cluster, although it never saw a loss of quorum.
///
/// That happens with `two_node`, and to a machine that was paused. If the clocks of such a machine
/// were stopped too, it only sees the other nodes join again. If they ran on, the deadline may have
/// passed, while corosync still shows the members from before the pause.
struct AbsenceWatch {
  /// The time between two looks that counts as a pause; a guard looks about once a second.
  static let shortestPause = Duration.seconds(10)

  private var last: (members: Set<ClusterState.Member>, time: Duration)?

  /// Returns true if the node may have been away since the last call; `time` is the uptime.
  ///
  /// The loss of a member is no such sign, since a rollback may be urgent then. A pause before the
  /// first call shows only in that the deadline has passed, which `isOverdue` says.
  mutating func isSuspected(
    seeing members: [ClusterState.Member], at time: Duration, isOverdue: Bool
  ) -> Bool {
    let members = Set(members)
    defer { self.last = (members, time) }
    guard let last else { return isOverdue }
    // A member that has left and joined again has another join count.
    let hasAnyJoined = !members.isSubset(of: last.members)
    let wasPaused = members == last.members && time - last.time >= Self.shortestPause
    return hasAnyJoined || wasPaused
  }

  /// Keeps a wait of the guard itself from counting as a pause.
  mutating func excuseWait(until time: Duration) { last?.time = time }
}
