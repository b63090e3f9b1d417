import CorosyncConf

/// Makes the nodes of a drawing from a configuration, with their states if a cluster is running.
struct DrawnNodeBuilder {
  let plan: DrawnLinkList
  let state: ClusterState?

  func nodes(_ configuration: Configuration) -> [DrawnNode] {
    configuration.nodes.isEmpty ? members(configuration) : configuration.nodes.map { node($0) }
  }

  private func node(_ node: Node) -> DrawnNode {
    let id = node.id?.value
    return DrawnNode(
      label: node.label, id: id, votes: node.voteCount,
      isLocal: id != nil && id == state?.localNode, presence: presence(of: id),
      stations: stations(node.addresses.mapValues(\.value), of: id))
  }

  /// Returns the peers of an old file without a node list; each of them is on a single link.
  private func members(_ configuration: Configuration) -> [DrawnNode] {
    plan.links.flatMap { link in
      (configuration.interfaces[link.number]?.members ?? []).reversed().map { member in
        DrawnNode(
          label: member.value, id: nil, votes: 1, isLocal: false, presence: presence(of: nil),
          stations: stations([link.number: member.value], of: nil))
      }
    }
  }

  private func presence(of id: NodeID?) -> DrawnNode.Presence {
    guard let state, let id else { return .unknown }
    return state.joined.contains { $0.id == id } ? .joined : .away
  }

  private func stations(_ addresses: [LinkNumber: String], of id: NodeID?) -> [DrawnNode.Station] {
    let connected = id.flatMap { state?.connections(to: $0) } ?? [:]
    let carrying = plan.links.filter { connected[$0.number] == true }.min { $0.rank < $1.rank }
    return plan.links.map { link in
      // The address in use is drawn: a file that is not loaded yet may have another address.
      let address = addresses[link.number].map { written in
        state?.address(of: id, on: link.number, besides: written).map { "\($0)" } ?? written
      }
      return DrawnNode.Station(
        address: address,
        state: address == nil ? .absent : linkState(of: link, id, connected, carrying?.number))
    }
  }

  private func linkState(
    of link: DrawnLink, _ id: NodeID?, _ connected: [LinkNumber: Bool], _ carrying: LinkNumber?
  ) -> LinkState {
    guard let state else { return link.isFirstChoice ? .first : .next }
    if id == state.localNode { return .own }
    switch connected[link.number] {
    case nil: return .unknown
    case false?: return .down
    case true?:
      let isStandby = plan.mode == .passive && link.number != carrying
      return isStandby ? .standby : .carrying
    }
  }
}
