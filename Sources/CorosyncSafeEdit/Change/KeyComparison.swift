import CorosyncConf
import CorosyncStore

/// The comparison of the nodes' key files.
///
/// A reload makes each node read its own key file, and a node with another key loses contact with
/// the others. The nodes send only a checksum, which is never printed.
extension SafeEditor {
  /// True if another node has the same key file as this one, or if `options.host` is nil.
  private func hasSameKey(_ view: NodeView, as own: Configuration) -> Bool {
    guard let host = options.host else { return true }
    return view.keyFile == host.keyDigest(of: own)
  }

  /// Returns what a node reports, with a message if it has another key file.
  func sight(_ sight: NodeSight, _ view: NodeView, besides own: Configuration) -> NodeSight {
    hasSameKey(view, as: own) ? sight : NodeSight(sight, adding: Self.otherKey)
  }

  /// Throws if a reload would disconnect a member because it has another key file.
  ///
  /// - Parameter reach: The way to reach the other members.
  /// - Returns: The nodes that could not be asked.
  /// - Throws: ``SafeEditError/nodeRefused(_:reason:)`` for the first node with another key file,
  ///   and other cases if the local file or the daemon can't be read.
  public func requireSameKeys(by reach: NodeReach) throws(SafeEditError) -> [UnreachableNode] {
    guard let state = try clusterState() else { return [] }
    let live = configuration(try rethrowing(store.read()).bytes)
    return try requireSameKeys(for: live, in: state, by: reach)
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
    let (differing, missing) = compareKeys(of: nodes, for: configuration, by: reach)
    if let node = differing.first { throw .nodeRefused(node.label, reason: Self.otherKey) }
    return missing
  }

  /// Returns the nodes that have another key file than this one, and those that could not be asked.
  func compareKeys(
    of nodes: [Node], for configuration: Configuration, by reach: NodeReach
  ) -> (differing: [Node], missing: [UnreachableNode]) {
    guard let own = configuration.keyPath.map({ MachineReport.KeyFile($0) }), own.checksum != nil,
      let reports = options.copyReader.reports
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

extension NodeSight {
  fileprivate init(_ sight: NodeSight, adding message: String) {
    (version, isQuorate, members) = (sight.version, sight.isQuorate, sight.members)
    messages = sight.messages + [message]
  }
}
