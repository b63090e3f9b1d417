import CorosyncConf

/// The addresses that the nodes should have on a link whose network has moved; it asks no machine.
struct NewLinkAddresses {
  private let link: LinkNumber
  private let wanted: LinkAddresses
  private let live: Configuration

  init(_ move: MoveLink, in live: Configuration) {
    link = move.link
    wanted = move.addresses
    self.live = live
  }

  /// True if every node of a file has an address that the user has asked for.
  func areUsed(in file: Configuration) -> Bool {
    live.nodes.allSatisfy { node in
      guard let used = file.node(node.id?.value)?.addresses[link]?.value else { return false }
      guard givenAddress(of: node) == nil, let network = wanted.network else {
        return used == likelyAddress(of: node)
      }
      return IPAddress(used).map(network.contains) ?? false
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
  private func givenAddress(of node: Node) -> String? {
    wanted.given.first { (try? live.nodeID(of: $0.key)) == node.id?.value }?.value
  }

  /// Returns the given address of a node, or else the one in the network with the same host part.
  private func likelyAddress(of node: Node) -> String? {
    if let address = givenAddress(of: node) { return address }
    guard let network = wanted.network else { return node.addresses[link]?.value }
    guard let old = IPAddress(node.addresses[wanted.hostPartLink ?? link]?.value ?? ""),
      old.family == network.address.family
    else { return nil }
    return network.address(withHostPart: network.hostPart(of: old))?.description
  }

  /// Returns the new address of a node whose machine has these; nil if none of them is it.
  func address(of node: Node, among interfaces: [IPAddress]) -> String? {
    // Whether a host name leads to the machine is checked when corosync starts there.
    if let likely = likelyAddress(of: node), IPAddress(likely).map(interfaces.contains) ?? true {
      return likely
    }
    guard givenAddress(of: node) == nil, let network = wanted.network else { return nil }
    let fitting = interfaces.filter(network.contains)
    return fitting.count == 1 ? fitting[0].description : nil
  }
}
