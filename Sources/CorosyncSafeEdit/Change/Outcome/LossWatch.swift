import CorosyncConf

/// The members and the quorum that were lost during a change or its rollback.
///
/// The final state of the cluster does not show them once they are back.
struct LossWatch {
  /// The cluster before the change; nil if it is unknown.
  private let before: ClusterState?

  private var nodesThatLostQuorum: Set<NodeID> = []

  init(since before: ClusterState?) { self.before = before }

  var hasLostQuorum: Bool { !nodesThatLostQuorum.isEmpty }

  mutating func note(_ state: ClusterState) {
    if state.quorum?.isQuorate == false { noteLackOfQuorum(on: state.localNode) }
  }

  mutating func noteLackOfQuorum(on node: NodeID) {
    let wasQuorate = before?.quorum?.isQuorate == true
    if wasQuorate { nodesThatLostQuorum.insert(node) }
  }

  /// Returns a warning for the members that have left and are back `now`, and one for quorum.
  func warnings(at now: ClusterState?, in configuration: Configuration) -> [String] {
    func names(_ nodes: Set<NodeID>) -> String {
      list(nodes.sorted().map(configuration.label(of:)))
    }
    var warnings: [String] = []
    let rejoined = rejoinedMembers(in: now)
    if !rejoined.isEmpty {
      let verb = rejoined.count == 1 ? "has" : "have"
      warnings.append("\(names(rejoined)) left the cluster meanwhile, and \(verb) rejoined")
    }
    let withoutQuorum = nodesThatLostQuorum.union(outvoted(rejoined, in: configuration))
    if !withoutQuorum.isEmpty { warnings.append("\(names(withoutQuorum)) lost quorum meanwhile") }
    return warnings
  }

  /// Returns nodes that have left if they can't have kept quorum, which nobody need have seen.
  private func outvoted(_ nodes: Set<NodeID>, in configuration: Configuration) -> Set<NodeID> {
    guard before?.quorum?.isQuorate == true, !nodes.isEmpty else { return [] }
    return QuorumSettings(configuration).canBeQuorate(nodes, withDevice: true) ? [] : nodes
  }

  private func rejoinedMembers(in now: ClusterState?) -> Set<NodeID> {
    guard let before, let now else { return [] }
    return before.joinedIDs.intersection(now.joinedIDs).filter { node in
      now.joining(of: node) != before.joining(of: node)
    }
  }
}
