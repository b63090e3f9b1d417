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

  /// The name that the restart gives the cluster; nil if it gets no new one.
  var newClusterName: String? {
    let name = new.totem.clusterName?.value
    return name == old.totem.clusterName?.value ? nil : name
  }

  func quorum(in state: ClusterState) -> RollingRestartQuorum {
    RollingRestartQuorum(
      from: old, to: new, reloadsFirst: reloadsFirst, restarted: Set(restarted.map(\.nodeID)),
      seen: state)
  }

  /// Returns those machines of a rolling restart without which another member has no quorum.
  func machinesCostingQuorum(among order: [Participant], in state: ClusterState) -> [Participant] {
    let ids = Set(quorum(in: state).losers(in: order.map(\.nodeID)))
    return order.filter { ids.contains($0.nodeID) }
  }

  /// Returns a warning if a rolling restart of some machines costs quorum.
  func warnings(restarting order: [Participant], in state: ClusterState) -> [String] {
    let names = machinesCostingQuorum(among: order, in: state).map { escaped($0.name) }
    return names.isEmpty ? [] : ["the others have no quorum while \(list(names, "or")) restarts"]
  }
}

extension Participant {
  var nodeID: NodeID { NodeID(rawValue: id) }
}
