enum LinkPriorityWithoutKnetRule: Rule {
  static let ids: [RuleID] = ["link-priority-without-knet"]
  static let stage = RuleStage.test
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A knet_link_priority above 1 with udp or udpu.",
    why: "corosync does not start.",
    example: ExampleBuilder.udp("udpu") { $0.interfaces = [["knet_link_priority: 5"]] },
    fix: "Remove the key.",
    source: "totemconfig.c totem_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let transport = subject.transport, transport != .knet else { return [] }
    let links = subject.links
    return subject.interfaces.values.compactMap { interface in
      let link = UInt32(interface.link.rawValue)
      guard let priority = interface.priority, priority.value != 1, interface.link <= .highest
      else { return nil }
      let isRead = transport == .udpu || links.readsUDP(link)
      guard isRead, !countsAsOne(priority.value, link, links) else { return nil }
      return finding(
        at: priority.range,
        "knet_link_priority is for knet only; with \(transport.rawValue) it must be 1",
        fixIts: subject.removingKey("knet_link_priority", of: interface.link, at: priority.range))
    }
  }

  /// Returns true if the daemon replaces 0 by 1, which it does if its node has an address on the
  /// link.
  private static func countsAsOne(_ value: UInt8, _ link: UInt32, _ links: ConfiguredLinks) -> Bool
  {
    guard value == 0, links.hasAddresses else { return false }
    if let local = links.local { return local.address(on: link) != nil }
    return links.addressCount(on: link) > 0
  }
}
