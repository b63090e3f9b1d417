import CorosyncConf

/// Predicts which of this node's links would be connected if the cluster loaded another content.
struct LinkForecast {
  /// The content that the cluster runs.
  let live: Configuration
  let state: ClusterState
  let resolver: Resolver?

  /// A link to a member, as a content has it.
  struct Path {
    let peer: NodeID
    let number: LinkNumber

    /// Nil if a host name does not resolve.
    let ends: (local: IPAddress, remote: IPAddress)?

    /// Nil if corosync has no link between the two addresses now.
    let isConnected: Bool?
  }

  /// Returns the links between this node and the other members that a content lists.
  func paths(of content: Configuration) -> [Path] {
    let peers = state.joinedIDs.intersection(content.nodeIDs).subtracting([state.localNode])
    return content.links.flatMap { number in
      let addresses = addresses(on: number, in: content)
      return peers.sorted().map { peer in
        guard let local = addresses[state.localNode], let remote = addresses[peer] else {
          return Path(peer: peer, number: number, ends: nil, isConnected: nil)
        }
        return Path(
          peer: peer, number: number, ends: (local, remote),
          isConnected: isConnected(number, to: peer, from: local, remote))
      }
    }
  }

  /// Returns the same links; one that corosync does not have yet counts as connected.
  func links(of content: Configuration) -> [ClusterState.Link] {
    paths(of: content).map { path in
      ClusterState.Link(peer: path.peer, number: path.number, isConnected: path.isConnected ?? true)
    }
  }

  /// Returns the pairs of addresses by which a content reaches some nodes, and ``live`` does not.
  func unusedEnds(of content: Configuration, to peers: Set<NodeID>) -> [PathProbe.Ends] {
    // Links that are written alike need no lookups.
    let others = content.links.filter { content.addresses(on: $0) != live.addresses(on: $0) }
    if others.isEmpty { return [] }
    let used = ends(on: Array(live.links), in: live, to: peers)
    return ends(on: Array(others), in: content, to: peers).filter { !used.contains($0) }.uniqued()
  }

  /// Returns the pairs of addresses by which some links of a content lead to some nodes.
  func ends(on links: [LinkNumber], in content: Configuration, to peers: Set<NodeID>)
    -> [PathProbe.Ends]
  {
    links.flatMap { number -> [PathProbe.Ends] in
      let addresses = addresses(on: number, in: content)
      guard let local = addresses[state.localNode] else { return [] }
      return peers.sorted().compactMap { peer in
        addresses[peer].map { PathProbe.Ends(local: "\(local)", remote: "\($0)") }
      }
    }
  }

  /// Returns the addresses on a link; an unchanged host name needs no lookup.
  private func addresses(on link: LinkNumber, in content: Configuration) -> [NodeID: IPAddress] {
    let liveTexts = live.addresses(on: link)
    var addresses: [NodeID: IPAddress] = [:]
    for (node, text) in content.addresses(on: link) {
      let running = liveTexts[node] == text ? state.address(of: node, on: link) : nil
      addresses[node] = running ?? content.address(of: text, resolver)
    }
    return addresses
  }

  private func isConnected(
    _ number: LinkNumber, to peer: NodeID, from local: IPAddress, _ remote: IPAddress
  ) -> Bool? {
    let running = state.links.filter { link in
      link.peer == peer && link.localAddress == local && link.remoteAddress == remote
    }
    if running.isEmpty { return nil }
    // Another link between the same addresses has another port, which a firewall may treat differently.
    if let same = running.first(where: { $0.number == number }) { return same.isConnected }
    return running.contains(where: \.isConnected)
  }
}
