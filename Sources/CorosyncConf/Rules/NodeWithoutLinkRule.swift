enum NodeWithoutLinkRule: Rule {
  static let ids: [RuleID] = ["node-without-link"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "A node without an address on a link, if all links have the same number of addresses or "
      + "there is only one link.",
    why: "corosync does not start on that node, and reports a missing multicast port. The other "
      + "nodes accept the file, but the links between some nodes never connect.",
    example: ExampleBuilder.with { $0.nodes[2].removeLast() },
    fix: "Give every node an address for the same links.",
    source: "totemconfig.c totem_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let links = subject.links
    let configured = links.configured
    if let local = links.local { return configured.compactMap { problem($0, on: local, subject) } }
    guard links.haveEqualCounts else { return [] }
    return configured.filter { links.addressCount(on: $0) > 0 }.flatMap { link in
      subject.nodes.filter { !$0.isUnfindable && $0.address(on: link) == nil }
        .map { missing(link, on: $0, subject) }
    }
  }

  /// Returns the finding about a link on which the daemon of a node has no port; nil if the daemon
  /// has a port.
  private static func problem(
    _ link: UInt32, on node: Node, _ subject: RuleSubject
  ) -> Diagnostic? {
    let links = subject.links
    let hasAddress = node.address(on: link) != nil
    if hasAddress, subject.usesNodeList { return nil }
    let port = subject.interfaces[LinkNumber(rawValue: UInt8(link))]?.port
    if let port, port.value == 0 {
      return finding(
        at: port.range, "link \(link) has no port; set \"mcastport\" to a port from 1 to 65535")
    }
    guard !hasAddress, !links.hasSettings(link) else { return nil }
    return missing(link, on: node, subject)
  }

  private static func missing(_ link: UInt32, on node: Node, _ subject: RuleSubject) -> Diagnostic {
    let other = subject.links.addresses(on: link).first
    let missing = MissingAddress(of: node, on: link, subject)
    return finding(
      at: missing.place,
      "\(node.quotedMention) has no address for link \(link) and can't start; \(missing.advice)",
      notes: other.map { [Diagnostic.Note(at: $0.range, "another node has one")] } ?? [])
  }
}
