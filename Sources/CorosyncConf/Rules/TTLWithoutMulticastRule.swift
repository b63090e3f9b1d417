enum TTLWithoutMulticastRule: Rule {
  static let ids: [RuleID] = ["ttl-without-multicast"]
  static let stage = RuleStage.test
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A ttl other than 1 with knet or udpu.",
    why: "corosync does not start: only multicast packets have a time to live.",
    example: ExampleBuilder.with { $0.interfaces = [["ttl: 2"]] },
    fix: "Remove the key.",
    source: "totemconfig.c totem_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let transport = subject.transport, transport != .udp else { return [] }
    return subject.interfaces.values.compactMap { interface in
      guard let ttl = interface.timeToLive, ttl.value != 1, interface.link <= .highest else {
        return nil
      }
      return finding(
        at: ttl.range,
        "ttl \"\(ttl.value)\" is for multicast only; with \(transport.rawValue) it must be 1",
        fixIts: subject.removingKey("ttl", of: interface.link, at: ttl.range))
    }
  }
}
