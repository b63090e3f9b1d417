enum BindnetaddrWithNodeListRule: Rule {
  static let ids: [RuleID] = ["bindnetaddr-with-node-list"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A bindnetaddr for a link that has addresses in the nodelist.",
    why: "The nodelist takes precedence, and corosync logs a warning at startup. The key predates "
      + "the nodelist.",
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
        "bindnetaddr has no effect, because the nodelist has the addresses; remove it",
        fixIts: subject.removingKey("bindnetaddr", of: interface.link, at: address.range))
    }
  }
}
