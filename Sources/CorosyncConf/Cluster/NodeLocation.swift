/// IP addresses by node and link.
package typealias AddressTable = [NodeID: [LinkNumber: IPAddress]]

/// Where a node is on one link, according to the file, the daemons, the resolvers and its machine.
///
/// These can all differ. Each daemon resolves a host name by itself when it starts, and again at each
/// reload, which it refuses if the result is not the address in use.
package struct NodeLocation: Sendable {
  /// What one machine knows about the addresses of nodes.
  package struct Viewpoint: Sendable {
    /// The machine's own node; nil if it has none.
    package var node: NodeID?

    /// The addresses that its daemon uses for the entries of the file.
    package var inUse: AddressTable

    /// Nil if it is unknown how the machine resolves names.
    package var resolver: Resolver?

    /// The addresses of its interfaces; nil if they are unknown.
    package var interfaces: [IPAddress]?

    package init(
      node: NodeID?, inUse: AddressTable, resolver: Resolver?, interfaces: [IPAddress]? = nil
    ) {
      self.node = node
      self.inUse = inUse
      self.resolver = resolver
      self.interfaces = interfaces
    }
  }

  package let node: NodeID
  package let link: LinkNumber

  /// The value of `ringX_addr`: an IP address or a host name.
  package let written: String

  /// The addresses that daemons use, without duplicates.
  package let inUse: [IPAddress]

  /// The addresses to which the machines resolve ``written`` now, without duplicates.
  ///
  /// The answer of the node's own machine comes first. An element is nil if the name does not
  /// resolve on a machine.
  package let resolved: [IPAddress?]

  /// The addresses of the node's machine; nil if it was not asked.
  package let interfaces: [IPAddress]?

  package var isName: Bool { IPAddress(written) == nil }

  /// The address with which any daemon would start now; nil unless all machines agree on it.
  package var agreedAddress: IPAddress? { resolved.count == 1 ? resolved[0] : nil }

  /// All addresses at which some machine expects the node, those in use first.
  package var addresses: [IPAddress] {
    let all = (inUse + resolved.compactMap(\.self)).uniqued()
    // A machine may resolve its own name to a loopback address, at which no other one reaches it.
    return isName ? all.filter { !$0.isLoopback } : all
  }

  /// The first of the ``addresses`` that the node's machine has.
  package var presentAddress: IPAddress? { addresses.first(where: isOnMachine) }

  /// The first of the ``addresses`` that the node's machine is known to lack.
  package var lostAddress: IPAddress? {
    interfaces == nil ? nil : addresses.first { !isOnMachine($0) }
  }

  /// True if any machine's answer for the host name differs from any address in use.
  ///
  /// A daemon refuses to reload if its own answer differs from the address that it uses.
  package var isOutdated: Bool {
    inUse.contains { address in resolved.contains { $0 != address } }
  }

  package func isOnMachine(_ address: IPAddress) -> Bool { interfaces?.contains(address) == true }
}

extension Configuration {
  /// True if any `ringX_addr` is a host name.
  package var hasHostNames: Bool {
    nodes.contains { node in node.addresses.texts.contains { IPAddress($0) == nil } }
  }

  /// Returns the locations of the nodes on all their links, in the order of the file.
  package func locations(seenFrom viewpoints: [NodeLocation.Viewpoint]) -> [NodeLocation] {
    for viewpoint in viewpoints { viewpoint.resolver?.prefetch(hostNames) }
    return nodes.flatMap { node -> [NodeLocation] in
      guard let id = node.id?.value else { return [] }
      return links.compactMap { link in
        node.addresses[link].map { location(of: id, on: link, at: $0.value, seenFrom: viewpoints) }
      }
    }
  }

  /// Returns the locations as a single node sees them, whose daemon runs this configuration.
  package func locations(in cluster: ClusterState?, _ resolver: Resolver?) -> [NodeLocation] {
    let viewpoint = NodeLocation.Viewpoint(
      node: cluster?.localNode, inUse: cluster?.addressesInUse ?? [:], resolver: resolver)
    return locations(seenFrom: [viewpoint])
  }

  private func location(
    of node: NodeID, on link: LinkNumber, at written: String,
    seenFrom viewpoints: [NodeLocation.Viewpoint]
  ) -> NodeLocation {
    let ownMachine = viewpoints.first { $0.node == node }
    var inUse = viewpoints.compactMap { $0.inUse[node]?[link]?.unmapped }
    let resolved: [IPAddress?]
    if let address = IPAddress(written)?.unmapped {
      resolved = [address]
      // A daemon that uses a different address has loaded a different file, so it is ignored here.
      inUse.removeAll { $0 != address }
    } else {
      let resolvers = ([ownMachine?.resolver] + viewpoints.map(\.resolver)).compactMap(\.self)
      resolved = resolvers.map { address(of: written, $0)?.unmapped }
    }
    return NodeLocation(
      node: node, link: link, written: written, inUse: inUse.uniqued(),
      resolved: resolved.uniqued(), interfaces: ownMachine?.interfaces)
  }
}
