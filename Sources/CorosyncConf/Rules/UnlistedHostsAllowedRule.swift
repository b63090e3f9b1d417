enum UnlistedHostsAllowedRule: Rule {
  static let ids: [RuleID] = ["unlisted-hosts-allowed"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "block_unlisted_ips: no.",
    why: "A node that was removed from the nodelist but is still running can rejoin.",
    example: ExampleBuilder.totem("block_unlisted_ips: no"),
    fix: "Remove the key.",
    source: "corosync.conf(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let block = subject.totem.blockUnlistedIPs, block.value == "no", subject.transport != .udp
    else { return [] }
    return oneFinding(
      at: block.range, "hosts that are not in the nodelist can join; remove the key",
      fixIts: subject.unsetting("totem.block_unlisted_ips"))
  }
}
