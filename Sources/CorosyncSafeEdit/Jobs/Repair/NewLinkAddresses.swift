import CorosyncConf

/// The addresses that the nodes should have on a link whose network has moved; it asks no machine.
struct NewLinkAddresses {
  let link: LinkNumber
  let wanted: LinkAddresses
  let live: Configuration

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
    if let likely = likelyAddress(of: node), IPAddress(likely).map(interfaces.contains) ?? false {
      return likely
    }
    guard givenAddress(of: node) == nil, let network = wanted.network else { return nil }
    let fitting = interfaces.filter(network.contains)
    return fitting.count == 1 ? fitting[0].description : nil
  }

  /// Returns this machine's node, which may have its new address already; nil if the file lacks it.
  func node(of machine: ThisMachine) -> Node? {
    machine.find(among: live.nodes) { node in
      var candidate = ThisMachine.Candidate(node)
      candidate.addresses = [likelyAddress(of: node)].compactMap(\.self)
      return candidate
    }
  }
}
