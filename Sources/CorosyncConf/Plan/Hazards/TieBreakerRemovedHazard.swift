/// The removal of the last node that decides which half of a split cluster goes on.
///
/// The daemons accept it. votequorum and corosync-qdevice keep the tie breaker that they read at
/// their start, so that no half goes on when the cluster is split evenly. In a list of nodes,
/// votequorum skips those that were absent before the split. Source: votequorum.c
/// `votequorum_readconfig`, `check_auto_tie_breaker`; corosync-qdevice(8).
enum TieBreakerRemovedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.tieBreakerRemoved]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let settings = QuorumSettings(subject.old)
    var tieBreakers: [(key: String, nodes: Set<NodeID>)] = []
    if case .nodes(let ids) = settings.tieBreaker {
      tieBreakers.append(("quorum.auto_tie_breaker_node", Set(ids)))
    }
    if case .node(let id) = settings.device?.tieBreaker {
      tieBreakers.append(("quorum.device.net.tie_breaker", [id]))
    }
    let lost = tieBreakers.filter { $0.nodes.isDisjoint(with: subject.new.nodeIDs) }
    guard !lost.isEmpty else { return [] }
    return subject.removedNodes.flatMap { node -> [Hazard] in
      guard let id = node.id?.value else { return [] }
      return lost.filter { $0.nodes.contains(id) }.map { key, _ in
        hazard(
          "\(node.quotedMention) is the tie breaker (\(key)), and without it neither "
            + "partition of an even split stays quorate",
          advice: "set \(key) to another node with --restart, then remove the node")
      }
    }
  }
}
