enum ConsensusTooLowRule: Rule {
  static let ids: [RuleID] = ["consensus-too-low"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A written consensus below 1.2 times the token timeout in use, which grows with every "
      + "node above two.",
    why: "corosync.conf(5) wants at least that much; the daemon does not check it. With less, the "
      + "membership of three or more nodes changes more than once for one event.",
    example: ExampleBuilder.totem("consensus: 4000"),
    fix: "Remove the key: the default is 1.2 times the token and grows with it.",
    source: "corosync.conf(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let timers = subject.timers
    let token = UInt64(timers.token.rawValue)
    let consensus = UInt64(timers.consensus.rawValue)
    guard let written = subject.totem.consensus, written.value.rawValue != 0,
      consensus * 10 < token * 12, timers.consensus >= timers.join
    else { return [] }
    let grown = timers.tokenSurcharge.rawValue > 0 ? ", with what the number of nodes adds" : ""
    return oneFinding(
      at: written.range,
      "consensus is \(timers.consensus), and should be \(token * 12 / 10) ms or more: 1.2 times "
        + "the token timeout (\(timers.token)\(grown)); remove the key",
      fixIts: subject.unsetting(
        "totem.consensus", "remove the key, which gives \(token * 12 / 10) ms"))
  }
}
