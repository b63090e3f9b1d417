enum LinksShareNetworkRule: Rule {
  static let ids: [RuleID] = ["links-share-network"]
  static let explanation = RuleExplanation(
    finds: "Two links whose address ranges overlap in the same IPv4 /24 or IPv6 /64 network.",
    why: "Both links use the same network and fail together. The host may also route both through "
      + "the same NIC.",
    example: ExampleBuilder.with { file in
      file.nodes = (1...3).map { ExampleBuilder.node($0) }
      for index in 0..<3 { file.nodes[index].append("ring1_addr: 10.0.0.\(5 - index)") }
      file.nodes[2][2] = "ring0_addr: 10.0.0.6"
    },
    fix: "Use a separate network for the second link.",
    source: "corosync.conf(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    var findings: [Diagnostic] = []
    let wide = ConfiguredLinks.numbers.filter { subject.links.addressCount(on: $0) > 1 }
    guard wide.count > 1 else { return [] }
    let links = wide.compactMap { link in
      let addresses = subject.links.addresses(on: link)
      return AddressRange(addresses, subject).map { (link, $0, addresses) }
    }
    for (index, (link, extent, _)) in links.enumerated() {
      for (otherLink, other, addresses) in links[(index + 1)...] where extent.interleaves(other) {
        findings.append(
          finding(
            at: addresses[0].range,
            "links \(link) and \(otherLink) are in the same network, so they fail together"))
      }
    }
    return findings
  }

  /// The lowest and highest address of a link whose addresses are all in one network.
  private struct AddressRange {
    let numbers: ClosedRange<UInt128>
    let isV4: Bool

    init?(_ addresses: [NodeAddress], _ subject: RuleSubject) {
      guard let first = addresses.first?.meaning.address(subject.links.families, nil) else {
        return nil
      }
      isV4 = first.family == .v4
      var low = first.number
      var high = first.number
      for text in addresses {
        guard let address = text.meaning.address(subject.links.families, nil),
          AssumedNetwork(of: address) == AssumedNetwork(of: first)
        else { return nil }
        low = min(low, address.number)
        high = max(high, address.number)
      }
      numbers = low...high
    }

    func interleaves(_ other: AddressRange) -> Bool {
      isV4 == other.isV4 && numbers.overlaps(other.numbers) && numbers != other.numbers
    }
  }
}
