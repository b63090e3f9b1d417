enum AddressUnusableRule: Rule {
  static let ids: [RuleID] = ["address-unusable"]
  static let explanation = RuleExplanation(
    finds: "A ringX_addr that is a loopback, multicast, broadcast, unspecified or link-local "
      + "address, or that ends in .0 or .255 while its link looks like a /24 network. Also the "
      + "name localhost and, with --resolve, any host name that resolves to a loopback address.",
    why: "corosync accepts the file, but the other nodes can't reach this node. For link-local "
      + "IPv6 addresses, corosync ignores the specified interface and uses the one with index 2. "
      + "With multiple links, a broadcast address can prevent corosync from ever coming up.",
    example: ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 127.0.0.1" },
    fix: "Use an address that the other nodes can reach.",
    source: "totemip.c; RFC 1122, RFC 4291")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let isAlone = subject.nodes.count < 2
    lazy var widerLinks = linksWiderThanSlash24(in: subject.configuration)
    return subject.configuration.addresses.compactMap { address in
      let text = address.meaning
      guard
        let value = text.address(subject.links.families, subject.options.resolver)
          ?? text.address([.v6, .v4], nil) ?? text.localAddress,
        !(isAlone && value.unmapped.isLoopback)
      else { return nil }
      let what = if case .name = text { "resolves to" } else { "is" }
      if let edge = value.unmapped.edgeOfSlash24, !widerLinks.contains(address.link),
        subject.options.machine?.addresses.contains(value.unmapped) != true
      {
        return finding(
          at: address.range,
          "\"\(redacted(address.value))\" \(what) the \(edge) address if the network is a /24 "
            + "(valid in a larger network)")
      }
      guard let kind = value.unmapped.unusableKind else { return nil }
      return finding(
        at: address.range,
        "\"\(redacted(address.value))\" \(what) \(kind) address, which other nodes can't reach")
    }
  }

  /// Returns the links whose IPv4 addresses do not fit into one /24 network.
  private static func linksWiderThanSlash24(in configuration: Configuration) -> Set<UInt32> {
    var networks: [UInt32: Set<UInt32>] = [:]
    for address in configuration.addresses {
      guard case .address(.v4(let number)) = address.meaning else { continue }
      networks[address.link, default: []].insert(number >> 8)
    }
    return Set(networks.filter { $0.value.count > 1 }.keys)
  }
}

extension IPOrHostName {
  /// The loopback address, if the text is a name such as `localhost`; nil for other texts.
  fileprivate var localAddress: IPAddress? {
    guard case .name(let name) = self, "lL".utf8.contains(name.utf8.first ?? 0) else { return nil }
    let host = name.lowercased()
    return host == "localhost" || host.hasPrefix("localhost.") ? .v4(0x7F00_0001) : nil
  }
}

extension IPAddress {
  /// The role of the address if it is the first or last one of a /24 network; nil otherwise.
  fileprivate var edgeOfSlash24: String? {
    guard case .v4(let number) = self, specialKind == nil else { return nil }
    return switch number & 0xFF {
    case 0: "network"
    case 255: "broadcast"
    default: nil
    }
  }

  /// The words for an address that no host can use, such as "a broadcast"; nil for a usable
  /// address.
  var unusableKind: String? {
    if let specialKind { return specialKind }
    switch self {
    case .v4: return nil
    case .v6(let number): return number >> 118 == 0xFE80 >> 6 ? "a link-local" : nil
    }
  }
}
