/// Nodes that are equal for quorum, so that it does not matter which of them fails.
public struct QuorumRole: Sendable, Hashable {
  /// The nodes, sorted by id.
  public let nodes: [QuorumMember]

  /// True if the nodes break ties for votequorum or for the device.
  public let breaksTies: Bool

  /// The votes of each single node.
  public var votes: UInt32 { nodes.first?.votes ?? 0 }
}

extension QuorumSettings {
  /// The nodes grouped by role; each node that breaks ties has a role of its own.
  package var roles: [QuorumRole] { roles(among: ids) }

  /// The ``roles`` if only these nodes are running.
  func roles(among running: Set<NodeID>) -> [QuorumRole] {
    let members = members.filter { running.contains($0.id) }
    let tieBreakers = tieBreakers(among: members)
    var roles: [QuorumRole] = []
    for member in members where tieBreakers.contains(member.id) {
      roles.append(QuorumRole(nodes: [member], breaksTies: true))
    }
    let others = members.filter { !tieBreakers.contains($0.id) }
    for nodes in Dictionary(grouping: others, by: \.votes).values {
      roles.append(QuorumRole(nodes: nodes, breaksTies: false))
    }
    func firstID(of role: QuorumRole) -> NodeID { role.nodes.first?.id ?? 0 }
    return roles.sorted { firstID(of: $0) < firstID(of: $1) }
  }

  private func tieBreakers(among members: [QuorumMember]) -> Set<NodeID> {
    let lowest = members.prefix(1).map(\.id)
    let highest = members.suffix(1).map(\.id)
    let ids =
      switch effectiveTieBreaker {
      case .off: [] as [NodeID]
      case .lowest: lowest
      case .highest: highest
      case .nodes(let list): list
      }
    guard let device, deviceFault == nil, device.algorithm != .test else { return Set(ids) }
    return switch device.tieBreaker {
    case .lowest: Set(ids + lowest)
    case .highest: Set(ids + highest)
    case .node(let id): Set(ids + [id])
    }
  }
}
