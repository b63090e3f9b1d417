enum BindnetaddrWithNodeListRule: Rule {
  static let ids: [RuleID] = ["bindnetaddr-with-node-list"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A bindnetaddr for a link that the node list has addresses for.",
    why: "The node list wins; the daemon warns at its start. The key is a leftover of the time "
      + "before node lists.",
    example: ExampleBuilder.with { $0.interfaces = [["bindnetaddr: 10.0.0.0"]] },
    fix: "Remove the key.",
    source: "totemconfig.c totem_config_read")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.links.ignoresBindAddress else { return [] }
    return subject.interfaces.values.compactMap { interface in
      guard let address = interface.bindAddress,
        subject.links.addressCount(on: UInt32(interface.link.rawValue)) > 0
      else { return nil }
      return finding(
        at: address.range,
        "the node list has the addresses, so bindnetaddr does nothing; remove it",
        fixIts: subject.removingKey("bindnetaddr", of: interface.link, at: address.range))
    }
  }
}
