/// The connections that a change removes between the local node and the members that stay.
struct ConnectionsLostByChange {
  /// The members that stay and are connected now.
  private(set) var peers: Set<NodeID> = []

  /// The peers that lose all their connected links.
  private(set) var cutOff: Set<NodeID> = []

  /// The removed links that are connected to at least one peer.
  private(set) var links: Set<LinkNumber> = []

  /// The remaining links that are connected to at least one peer.
  private(set) var remaining: Set<LinkNumber> = []

  init(_ subject: HazardSubject) {
    let before = subject.old.nodesByID
    let after = subject.new.nodesByID
    guard let cluster = subject.cluster, let own = after[cluster.localNode] else { return }
    for (id, connected) in cluster.connectedLinks where before[id] != nil {
      guard let node = after[id] else { continue }
      let kept = connected.filter { node.addresses[$0] != nil && own.addresses[$0] != nil }
      peers.insert(id)
      if kept.isEmpty { cutOff.insert(id) }
      links.formUnion(connected.subtracting(kept))
      remaining.formUnion(kept)
    }
  }
}
