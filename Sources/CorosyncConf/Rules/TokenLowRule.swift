enum TokenLowRule: Rule {
  static let ids: [RuleID] = ["token-low"]
  static let explanation = RuleExplanation(
    finds: "A token timeout below 1000 ms, the default before 3.1.0.",
    why: "Busy and virtual hosts pause for longer, and then count as lost.",
    example: ExampleBuilder.totem("token: 600", "token_coefficient: 0"),
    fix: "Write 1000 or more; the default is 3000.",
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
      "a token timeout of \(timers.token) makes busy or virtual hosts count as lost; "
        + "write 1000 or more")
  }
}
