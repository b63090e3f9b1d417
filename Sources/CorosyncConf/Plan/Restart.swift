/// The restart of corosync that a change needs to take effect.
public struct Restart: Sendable {
  /// A way to restart the nodes.
  public enum Manner: String, Sendable, Hashable {
    /// A rolling restart: nodes with the old and the new value work together.
    case oneAtATime = "one-at-a-time"
    /// All nodes are stopped before the first one is started: nodes with the old and the new value
    /// don't work together.
    case allStopped = "all-stopped"
  }

  /// The way to restart the nodes.
  public let manner: Manner

  /// The nodes in the order in which to restart them: as in the file, but the local node last.
  ///
  /// The order is different if that keeps quorum while the nodes run different quorum options.
  /// New nodes are left out, and so are absent ones if the running cluster is known.
  public let nodes: [Node]

  /// The nodes in ``nodes`` whose restart leaves the others without quorum; all nodes if they must
  /// be stopped together.
  public let losingQuorum: [Node]

  /// True if the daemons expect more votes than the new file has, until all have stopped.
  package let lowersTrackedVotes: Bool

  /// The restart of ``Manner/allStopped`` as a task, with its reason.
  package var taskOfFullStop: String {
    let reason =
      if lowersTrackedVotes {
        "a node that restarts alone takes the expected votes over from the others"
      } else {
        "nodes with the old and the new value are incompatible"
      }
    return "stop corosync on all nodes, then start it: \(reason)"
  }

  init?(for steps: [Plan.Step], of subject: HazardSubject) {
    let (old, new, cluster) = (subject.old, subject.new, subject.cluster)
    let waiting = steps.filter { $0.effect.isRestart }
    lowersTrackedVotes = subject.leavesTrackedVotes
    guard lowersTrackedVotes || !waiting.isEmpty else { return nil }
    let needsFullStop =
      lowersTrackedVotes || waiting.contains { Self.dividesNodes($0.change, from: old, to: new) }
    manner = needsFullStop ? .allStopped : .oneAtATime
    let preferred = Self.runningNodes(from: old, to: new, cluster: cluster)
    if needsFullStop {
      nodes = preferred
      losingQuorum = preferred
      return
    }
    let quorum = RollingRestartQuorum(from: old, to: new, reloadsFirst: true, seen: cluster)
    nodes = quorum.ordered(preferred, id: QuorumSettings.id)
    let losers = Set(quorum.losers(in: nodes.map(QuorumSettings.id)))
    losingQuorum = nodes.filter { losers.contains(QuorumSettings.id(of: $0)) }
  }

  /// Returns the nodes that stay in the cluster and may be running, the local node last.
  private static func runningNodes(
    from old: Configuration, to new: Configuration, cluster: ClusterState?
  ) -> [Node] {
    var runningIDs = old.nodeIDs
    if let cluster { runningIDs.formIntersection(cluster.joinedIDs) }
    let running = new.nodes.filter { node in
      guard let id = node.id?.value else { return true }
      return runningIDs.contains(id)
    }
    guard let localID = cluster?.localNode else { return running }
    return running.filter { $0.id?.value != localID } + running.filter { $0.id?.value == localID }
  }

  /// Returns the changes for which a plan asks for ``Manner/allStopped``.
  package static func changesNeedingFullStop(
    in subject: HazardSubject
  ) -> [ConfigurationDifference.Change] {
    let predictor = ReloadEffectPredictor(subject)
    return ConfigurationDifference(from: subject.old, to: subject.new).changes.filter {
      dividesNodes($0, from: subject.old, to: subject.new) && predictor.effect(of: $0).isRestart
    }
  }

  /// Returns true if nodes with the old value and nodes with the new one can't form one cluster.
  private static func dividesNodes(
    _ change: ConfigurationDifference.Change, from old: Configuration, to new: Configuration
  ) -> Bool {
    let key = change.key.description
    switch key {
    case "totem.transport", "totem.version", "totem.crypto_model", "totem.crypto_cipher",
      "totem.crypto_hash", "totem.secauth", "totem.keyfile", "totem.key",
      "totem.clear_node_high_bit", "quorum.provider":
      return true
    case "totem.cluster_name":
      // The multicast address is made from the name.
      return old.totem.transport == .udp || new.totem.transport == .udp
    case "totem.ip_version":
      // The key only matters if host names have to be looked up.
      return new.hasHostNames
    default:
      return key.hasPrefix("totem.interface.")
        && [".mcastaddr", ".broadcast", ".mcastport"].contains { key.hasSuffix($0) }
    }
  }
}
