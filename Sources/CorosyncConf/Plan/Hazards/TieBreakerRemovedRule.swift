/// The removal of the last node that decides which half of a split cluster goes on.
///
/// The daemons accept it. votequorum and corosync-qdevice keep the tie breaker that they read at
/// their start, so that no half goes on when the cluster is split evenly. In a list of nodes,
/// votequorum skips those that were absent before the split. Source: votequorum.c
/// `votequorum_readconfig`, `check_auto_tie_breaker`; corosync-qdevice(8).
enum TieBreakerRemovedRule: HazardRule {
  static let ids: [Hazard.ID] = ["tie-breaker-removed"]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let staying = Set(subject.new.nodes.compactMap(\.id?.value))
    let keys = namingKeys(in: subject.old).filter { $0.nodes.isDisjoint(with: staying) }
    guard !keys.isEmpty else { return [] }
    return subject.removedNodes.flatMap { node -> [Hazard] in
      guard let id = node.id?.value else { return [] }
      return keys.filter { $0.nodes.contains(id) }.map { hazard(of: node, $0) }
    }
  }

  private struct TieBreakerKey {
    let name: String
    let program: String
    let nodes: Set<NodeID>
  }

  private static func namingKeys(in configuration: Configuration) -> [TieBreakerKey] {
    let settings = QuorumSettings(configuration)
    var keys: [TieBreakerKey] = []
    if case .nodes(let ids) = settings.tieBreaker {
      keys.append(
        TieBreakerKey(name: "quorum.auto_tie_breaker_node", program: "corosync", nodes: Set(ids)))
    }
    if case .node(let id) = settings.device?.tieBreaker {
      keys.append(
        TieBreakerKey(
          name: "quorum.device.net.tie_breaker", program: "corosync-qdevice", nodes: [id]))
    }
    return keys
  }

  private static func hazard(of node: Node, _ key: TieBreakerKey) -> Hazard {
    hazard(
      "node '\(escaped(node.label))' is the tie breaker (\(key.name)); without it no half of a split "
        + "cluster goes on",
      advice: "name another node in \(key.name) and restart \(key.program) on all nodes, one after "
        + "the other, then remove the node")
  }
}
