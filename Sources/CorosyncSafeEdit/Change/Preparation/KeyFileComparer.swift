import CorosyncConf
import CorosyncStore

/// The comparison of the nodes' key files.
///
/// A reload makes each node read its own key file, and a node with another key loses contact with
/// the others. The nodes send only a checksum, which is never printed.
struct KeyFileComparer: ReadsLocalNode {
  let localNode: LocalNode
  let reader: ProxmoxCopyReader

  static let otherKey =
    "its key file differs from this node's, so the next reload would cut it off; install the same "
    + "key on all nodes first"

  /// Throws if another member's key file differs from the one that the current file names.
  func requireSameKeys(by reach: NodeReach) throws(SafeEditError) -> [UnreachableNode] {
    guard let state = try clusterState() else { return [] }
    return try requireSameKeys(for: liveConfiguration(), in: state, by: reach)
  }

  /// Throws if another member's key file differs from the one that `configuration` names on this
  /// node.
  ///
  /// Nothing is compared if `configuration` uses no key file, or if this node can't read it.
  ///
  /// - Returns: The nodes that could not be asked.
  func requireSameKeys(
    for configuration: Configuration, in state: ClusterState, by reach: NodeReach
  ) throws(SafeEditError) -> [UnreachableNode] {
    let nodes = configuration.nodes(in: state.joinedIDs.subtracting([state.localNode]))
    let (differing, missing) = compare(of: nodes, for: configuration, by: reach)
    if let node = differing.first { throw .nodeRefused(node.label, reason: Self.otherKey) }
    return missing
  }

  /// Returns the nodes that have another key file than this one, and those that could not be asked.
  func compare(
    of nodes: [Node], for configuration: Configuration, by reach: NodeReach
  ) -> (differing: [Node], missing: [UnreachableNode]) {
    guard let own = configuration.keyPath.map({ KeyFileReport($0) }), own.checksum != nil,
      let reports = reader.reports
    else { return ([], []) }
    var differing: [Node] = []
    var missing: [UnreachableNode] = []
    for (node, answer) in zip(nodes, reports(nodes, reach)) {
      switch answer {
      case .failure(let node): missing.append(node)
      case .success(let report):
        // A node reports the key file that its present configuration names. A new shared
        // configuration can name another path, and then the two can't be compared.
        if store.backend.distributes, report.keyFile?.path != own.path { continue }
        if report.keyFile?.checksum != own.checksum { differing.append(node) }
      }
    }
    return (differing, missing)
  }
}
