import CorosyncConf

/// The path from one member to another, between addresses that no running link connects.
struct NewPath: Hashable, Sendable {
  let link: LinkNumber
  let from: NodeID
  let to: NodeID
  let local: IPAddress
  let remote: IPAddress

  /// True if the other node is not expected to answer, so that only a missing route counts.
  var leadsToOfflineNode = false

  var ends: PathProbe.Ends { PathProbe.Ends(local: "\(local)", remote: "\(remote)") }
  var pair: FaultyPairs.Pair { [from.rawValue, to.rawValue] }

  /// Returns the paths between all of some nodes, in both directions.
  static func all(on link: LinkNumber, between addresses: [NodeID: IPAddress]) -> [NewPath] {
    let ends = addresses.sorted { $0.key < $1.key }
    return ends.flatMap { near in
      ends.filter { $0.key != near.key }.map { far in
        NewPath(link: link, from: near.key, to: far.key, local: near.value, remote: far.value)
      }
    }
  }

  /// Returns the paths that a change brings into use, in both directions.
  ///
  /// Nodes that are not members are left out: a new node need not be up yet. Without `old`, all
  /// paths count as new.
  static func all(
    from old: Configuration?, to new: Configuration, in state: ClusterState, resolver: Resolver?
  ) -> [NewPath] {
    guard let old else {
      return new.links.flatMap { link in
        let written = new.addresses(on: link).filter { state.joinedIDs.contains($0.key) }
        let addresses = written.compactMapValues { new.address(of: $0, resolver)?.unmapped }
        return all(on: link, between: addresses)
      }
    }
    let links = PlannedLinks(from: old, through: [new], in: state, resolver: resolver)
    return links?.paths.filter(\.hasNewAddresses).map(\.addresses) ?? []
  }

  /// Returns the paths from some nodes to the new addresses of the others, which are offline.
  ///
  /// `locations` returns where the nodes of `new` are.
  static func toOfflineNodes(
    from online: Set<NodeID>, changing old: Configuration, to new: Configuration,
    at locations: () -> [NodeLocation]
  ) -> [NewPath] {
    if new.nodeIDs.isSubset(of: online) { return [] }
    return old.links(movedIn: new).flatMap { link in
      let ends = locations().filter { $0.link == link }.compactMap { location in
        location.agreedAddress.map { (id: location.node, address: $0) }
      }
      let moved = ends.filter { end in
        let former = old.node(end.id)?.addresses[link]?.value
        return !online.contains(end.id) && former != nil
          && former != new.node(end.id)?.addresses[link]?.value
      }
      return ends.filter { online.contains($0.id) }.flatMap { near in
        moved.map { far in
          NewPath(
            link: link, from: near.id, to: far.id, local: near.address, remote: far.address,
            leadsToOfflineNode: true)
        }
      }
    }
  }
}

extension AddressTable {
  /// Returns the links on which two nodes have these addresses; a path without any is new.
  func links(
    from near: NodeID, at local: IPAddress?, to far: NodeID, at remote: IPAddress?
  ) -> [LinkNumber] {
    (self[far] ?? [:]).filter { link, address in address == remote && self[near]?[link] == local }
      .map(\.key)
  }
}
