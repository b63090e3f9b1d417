import CorosyncConf

/// The addresses that the nodes should have on a link whose network has moved; it asks no machine.
struct NewLinkAddresses {
  private let link: LinkNumber
  private let wanted: LinkAddresses
  private let live: Configuration
  private let resolver: Resolver?

  init(_ move: MoveLink, in live: Configuration, _ resolver: Resolver?) {
    link = move.link
    wanted = move.addresses
    self.live = live
    self.resolver = resolver
  }

  /// True if every node of a file has an address that the user has asked for.
  ///
  /// A network does not apply to the `absent` nodes.
  func areUsed(in file: Configuration, without absent: [String]) -> Bool {
    live.nodes.allSatisfy { node in
      guard let used = file.node(node.id?.value)?.addresses[link]?.value else { return false }
      let address = live.address(of: used, resolver)
      if let given = givenAddress(of: node) {
        if used == given { return true }
        return address != nil && address == live.address(of: given, resolver)
      }
      if let network = wanted.network, !absent.contains(node.label) {
        return address.map(network.contains) ?? false
      }
      // The move writes an address for a host name on which the machines disagree.
      let old = node.addresses[link]?.value ?? ""
      return used == old || IPAddress(old) == nil
    }
  }

  /// The file with the addresses at which the machines are most likely found.
  var proposal: Configuration {
    var addresses: [NodeID: String] = [:]
    for node in live.nodes {
      if let id = node.id?.value {
        addresses[id] = likelyAddress(of: node) ?? node.addresses[link]?.value
      }
    }
    let move = ReaddressLink(link, addresses: addresses, allowsHostNames: true).trustingAddresses
    // The addresses that the machines turn out to have are checked later.
    return (try? move.apply(to: live.document)).map { Configuration($0) } ?? live
  }

  /// Returns the address that the user gave for a node; nil if there is none.
  func givenAddress(of node: Node) -> String? {
    wanted.given.first { (try? live.nodeID(of: $0.key)) == node.id?.value }?.value
  }

  /// Returns the given address of a node, or else the one in the network with the same host part.
  private func likelyAddress(of node: Node) -> String? {
    if let address = givenAddress(of: node) { return address }
    guard let network = wanted.network else { return node.addresses[link]?.value }
    guard let text = node.addresses[wanted.hostPartLink ?? link]?.value,
      let old = live.address(of: text, resolver), old.family == network.address.family
    else { return nil }
    return network.address(withHostPart: network.hostPart(of: old))?.description
  }

  /// Returns the address to write for a node whose machine has these; nil if there is none.
  func address(of node: Node, among interfaces: [IPAddress]) -> String? {
    let likely = likelyAddress(of: node)
    guard givenAddress(of: node) == nil, let network = wanted.network else { return likely }
    let fitting = interfaces.filter(network.contains)
    return fitting.count == 1 ? fitting[0].description : likely
  }
}
