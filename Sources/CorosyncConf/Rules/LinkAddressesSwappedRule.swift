enum LinkAddressesSwappedRule: Rule {
  static let ids: [RuleID] = ["link-addresses-swapped"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "A node with two addresses that are each in the network of the other link. A link's "
      + "network is the IPv4 /24 or IPv6 /64 that the other nodes use for it.",
    why: "A link connects only addresses with the same link number. Unless the two networks are "
      + "routed to each other, the node is unreachable on both links.",
    example: ExampleBuilder.with { file in
      file.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) }
      file.nodes[2][2] = "ring0_addr: 10.1.0.3"
      file.nodes[2][3] = "ring1_addr: 10.0.0.3"
    },
    fix: "Swap the two addresses.",
    source: "corosync.conf(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let links = ConfiguredLinks.numbers.filter { subject.links.addressCount(on: $0) > 1 }
    return links.flatMap { low in
      links.filter { $0 > low }.flatMap { high in
        swappedPairs(on: low, and: high, subject).map(finding(about:))
      }
    }
  }

  /// Returns the addresses of the nodes that use the two networks in the less common order.
  private static func swappedPairs(on low: UInt32, and high: UInt32, _ subject: RuleSubject)
    -> [AddressPair]
  {
    let pairs = subject.nodes.compactMap { node -> AddressPair? in
      guard let first = End(node.address(on: low), subject),
        let second = End(node.address(on: high), subject)
      else { return nil }
      return AddressPair(node: node, low: first, high: second)
    }
    guard let first = pairs.first, first.low.network != first.high.network else { return [] }
    let reversed = pairs.filter { $0.isIn(first.high.network, first.low.network) }
    if reversed.isEmpty { return [] }
    let alike = pairs.filter { $0.isIn(first.low.network, first.high.network) }
    // With a third network, the cluster is routed or a mesh, and any order can be right.
    guard alike.count + reversed.count == pairs.count else { return [] }
    return reversed.count <= alike.count ? reversed : alike
  }

  private static func finding(about pair: AddressPair) -> Diagnostic {
    let low = pair.low.address
    let high = pair.high.address
    return finding(
      at: low.range,
      "the addresses of \(pair.node.quotedMention) look swapped: \"\(redacted(low.value))\" is in "
        + "the network of link \(high.link), and \"\(redacted(high.value))\" in that of link "
        + "\(low.link)",
      notes: [Diagnostic.Note(at: high.range, "swap it with this address")])
  }

  /// The addresses of a node on two links.
  private struct AddressPair {
    let node: Node
    let low: End
    let high: End

    func isIn(_ lowNetwork: AssumedNetwork, _ highNetwork: AssumedNetwork) -> Bool {
      low.network == lowNetwork && high.network == highNetwork
    }
  }

  /// A node's end of a link, if the file has an IP address for it.
  private struct End {
    let address: NodeAddress
    let network: AssumedNetwork

    init?(_ address: NodeAddress?, _ subject: RuleSubject) {
      guard let address, let parsed = address.meaning.address(subject.links.families, nil) else {
        return nil
      }
      self.address = address
      network = AssumedNetwork(of: parsed)
    }
  }
}
