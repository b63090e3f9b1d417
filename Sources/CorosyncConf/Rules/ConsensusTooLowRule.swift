enum ConsensusTooLowRule: Rule {
  static let ids: [RuleID] = ["consensus-too-low"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "An explicit consensus below 1.2 times the effective token timeout, which grows with "
      + "each node beyond the second.",
    why: "corosync.conf(5) requires this minimum, but corosync does not enforce it. With less, a "
      + "single event causes several membership changes in clusters of three or more nodes.",
    example: ExampleBuilder.totem("consensus: 4000"),
    fix: "Remove the key. The default is 1.2 times the token timeout and scales with it.",
    source: "corosync.conf(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let timers = subject.timers
    let token = UInt64(timers.token.rawValue)
    let consensus = UInt64(timers.consensus.rawValue)
    guard let written = subject.totem.consensus, written.value.rawValue != 0,
      consensus * 10 < token * 12, timers.consensus >= timers.join
    else { return [] }
    let grown = timers.tokenSurcharge.rawValue > 0 ? ", including token_coefficient" : ""
    return oneFinding(
      at: written.range,
      "consensus is \(timers.consensus), but should be at least \(token * 12 / 10) ms, 1.2 times "
        + "the token timeout (\(timers.token)\(grown)); remove the key",
      fixIts: subject.unsetting(
        "totem.consensus", "remove the key, which gives \(token * 12 / 10) ms"))
  }
}
