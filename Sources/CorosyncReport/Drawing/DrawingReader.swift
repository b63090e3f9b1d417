import CorosyncConf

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
    case true?: return plan.mode != .passive || link.number == carrying ? .carrying : .standby
    }
  }
}

/// The links of a configuration, and how they work together.
struct DrawnLinkList {
  let links: [DrawnLink]
  let mode: LinkMode?

  init(_ configuration: Configuration) {
    let isKnet = configuration.totem.transport == .knet
    let numbers = Self.numbers(configuration)
    let written = configuration.totem.linkMode?.value
    let mode: LinkMode? =
      if !isKnet || numbers.count <= 1 {
        nil
      } else if let written {
        LinkMode(rawValue: written)
      } else {
        .passive
      }
    let ranks = mode == .passive ? Self.ranks(of: numbers, configuration) : [:]
    links = numbers.map { number in
      DrawnLink(
        number: number, port: configuration.port(of: number),
        priority: isKnet ? configuration.priority(of: number) : nil,
        isSCTP: configuration.usesSCTP(on: number),
        rank: ranks[number] ?? 1)
    }
    self.mode = mode
  }

  /// Returns the links with an address; without a node list, those whose sections name peers.
  private static func numbers(_ configuration: Configuration) -> [LinkNumber] {
    if !configuration.links.isEmpty { return configuration.links }
    let named = configuration.interfaces.filter {
      !$0.value.members.isEmpty || $0.value.bindAddress != nil
    }
    return named.keys.filter { $0 <= .highest }.sorted()
  }

  /// Returns the positions of the links in the order of failover.
  ///
  /// The working link with the highest priority carries the traffic; with equal priorities, the one
  /// with the lowest number.
  private static func ranks(
    of numbers: [LinkNumber], _ configuration: Configuration
  ) -> [LinkNumber: Int] {
    let order = numbers.sorted {
      (configuration.priority(of: $1), $0) < (configuration.priority(of: $0), $1)
    }
    return Dictionary(uniqueKeysWithValues: zip(order, 1...))
  }

}
