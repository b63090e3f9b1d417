enum TokenLowRule: Rule {
  static let ids: [RuleID] = ["token-low"]
  static let explanation = RuleExplanation(
    finds: "A token timeout below 1000 ms, the default before 3.1.0.",
    why: "Busy hosts and VMs can pause for longer than that, and are then declared failed.",
    example: ExampleBuilder.totem("token: 600", "token_coefficient: 0"),
    fix: "Set it to 1000 or more. The default is 3000.",
    source: "corosync.conf(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let timers = subject.timers
    guard let token = subject.totem.token, timers.token.rawValue < 1000,
      TimerTooLowRule.check(subject).isEmpty,
      // If the token also makes the ping timeout too low, only the ping timeout is reported.
      !PingTimeoutLowRule.check(subject).contains(where: { $0.range == token.range })
    else { return [] }
    return oneFinding(
      at: token.range,
      "with a token timeout of \(timers.token), busy hosts and VMs are declared failed; use 1000 "
        + "or more")
  }
}
