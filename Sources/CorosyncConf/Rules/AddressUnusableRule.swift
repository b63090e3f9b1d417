enum AddressUnusableRule: Rule {
  static let ids: [RuleID] = ["address-unusable"]
  static let explanation = RuleExplanation(
    finds: "A ringX_addr that is a loopback, multicast, broadcast, unspecified or link-local "
      + "address, or whose last number is that of a network (0) or a broadcast (255). Also the "
      + "name localhost and, with --resolve, any host name that resolves to a loopback address.",
    why: "The daemon takes the file, and the other nodes do not reach this one. For link-local "
      + "IPv6 addresses corosync ignores the network interface that is named, and uses the one "
      + "with index 2. With several links a broadcast address can keep the daemon from ever coming "
      + "up.",
    example: ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 127.0.0.1" },
    fix: "Write the address by which the other nodes reach this one.",
    source: "totemip.c; RFC 1122, RFC 4291")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let isAlone = subject.nodes.count < 2
    return subject.configuration.addresses.compactMap { address in
      let text = address.meaning
      guard
        let value = text.address(subject.links.families, subject.options.resolver)
          ?? text.address([.v6, .v4], nil) ?? text.localAddress,
        let kind = value.unmapped.unusableKind, !(isAlone && value.unmapped.isLoopback)
      else { return nil }
      let what = if case .name = text { "leads to" } else { "is" }
      return finding(
        at: address.range,
        "\"\(redacted(address.value))\" \(what) \(kind) address, by which other nodes can't "
          + "reach this one")
    }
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
  /// The words for an address that no host can use, such as "a broadcast"; nil for a usable
  /// address.
  fileprivate var unusableKind: String? {
    if let specialKind { return specialKind }
    switch self {
    case .v4(let number) where number & 0xFF == 0: return "a network's"
    case .v4(let number) where number & 0xFF == 255: return "a broadcast"
    case .v4: return nil
    case .v6(let number): return number >> 118 == 0xFE80 >> 6 ? "a link-local" : nil
    }
  }
}
