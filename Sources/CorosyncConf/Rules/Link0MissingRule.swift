enum Link0MissingRule: Rule {
  static let ids: [RuleID] = ["link-0-missing"]
  static let explanation = RuleExplanation(
    finds: "With knet, a nodelist whose links start at 1.",
    why: "token_coefficient counts the members of link 0, so it never applies. corosync can't "
      + "identify the local node by address, and corosync-qdevice before 3.0.1 does not see the "
      + "nodes.",
    example: ExampleBuilder.with {
      $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 1...1) }
    },
    fix: "Number the links from 0.",
    source: "totemconfig.c totem_volatile_config_read, find_local_node")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.transport == .knet, let first = firstAddress(subject) else { return [] }
    return oneFinding(at: first.range, "no node has \"ring0_addr\"; number the links from 0")
  }

  /// Returns the first address of a node list without link 0; nil for any other list.
  static func firstAddress(_ subject: RuleSubject) -> NodeAddress? {
    let links = subject.links
    guard subject.usesNodeList, links.addressCount(on: 0) == 0 else { return nil }
    return ConfiguredLinks.numbers.lazy.compactMap { links.addresses(on: $0).first }.first
  }
}
