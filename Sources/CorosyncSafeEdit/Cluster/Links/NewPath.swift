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

  /// Returns the paths that a change brings into use, in both directions.
  ///
  /// Nodes that are not members are left out: a new node need not be up yet. Without `old`, all
  /// paths count as new.
  static func all(
    from old: Configuration?, to new: Configuration, in state: ClusterState, resolver: Resolver?
  ) -> [NewPath] {
    let members = new.nodes(in: state.joinedIDs)
    return new.links.flatMap { link in
      let ends = members.compactMap { End(of: $0, on: link, old, state) }
      // A change that keeps its host names must not wait for their lookup.
      guard ends.contains(where: { end in ends.contains(where: end.isNewPartner) }) else {
        return [NewPath]()
      }
      let resolved = ends.compactMap { end in
        new.address(of: end.text, resolver).map { (end: end, address: $0.unmapped) }
      }
      return resolved.flatMap { near in
        resolved.filter { near.end.isNewPartner($0.end) }.map { far in
          NewPath(
            link: link, from: near.end.node, to: far.end.node, local: near.address,
            remote: far.address)
        }
      }
    }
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

  /// A member's address in the new file.
  private struct End {
    let node: NodeID

    /// The address or host name as it is written.
    let text: String

    /// The running links on which the member has this address already.
    let runningLinks: Set<LinkNumber>

    init?(of member: Node, on link: LinkNumber, _ old: Configuration?, _ state: ClusterState) {
      guard let node = member.id?.value, let text = member.addresses[link]?.value else {
        return nil
      }
      self.node = node
      self.text = text
      guard let old else {
        runningLinks = []
        return
      }
      // Only knet reports its links.
      let running = Set(state.links.isEmpty ? old.links : state.links.map(\.number))
      let address = IPAddress(text)
      runningLinks = running.filter { number in
        if let address, let used = state.address(of: node, on: number) { return address == used }
        return old.node(node)?.addresses[number]?.value == text
      }
    }

    func isNewPartner(_ other: End) -> Bool {
      node != other.node && runningLinks.isDisjoint(with: other.runningLinks)
    }
  }
}
