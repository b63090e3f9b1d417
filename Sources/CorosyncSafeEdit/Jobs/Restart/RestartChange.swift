import CorosyncConf

/// The configurations before and after a restart of the members.
struct RestartChange {
  /// The file with the values that the daemons use.
  let old: Configuration

  /// The file with which they start.
  let new: Configuration

  /// True if the daemons have yet to reload ``new`` before the restart begins.
  var reloadsFirst = false

  /// The members that have started with ``new`` already.
  var restarted: [Participant] = []

  func quorum(in state: ClusterState) -> RollingRestartQuorum {
    RollingRestartQuorum(
      from: old, to: new, reloadsFirst: reloadsFirst, restarted: Set(restarted.map(\.nodeID)),
      seen: state)
  }
}

extension Participant {
  var nodeID: NodeID { NodeID(rawValue: id) }
}
