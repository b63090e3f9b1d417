enum TokenLowRule: RanksHarm {
  static let ids: [RuleID] = ["token-low"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "A token timeout below 1000 ms, the default before 3.1.0. Also a token of 1 to 99, "
      + "which was probably meant as seconds.",
    why: "Busy hosts and VMs can pause for longer than that, and are then declared failed.",
    example: ExampleBuilder.totem("token: 600", "token_coefficient: 0"),
    fix: "Set token to 1000 or more, or remove the key to get the default of 3000.",
    source: "corosync.conf(5)")

  static func harm(in subject: RuleSubject) -> Int64 {
    -Int64(subject.timers.token.rawValue)
  }

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let token = subject.totem.token, let message = message(token.value, subject.timers),
      TimerTooLowRule.check(subject).isEmpty,
      // If the token also makes the ping timeout too low, only the ping timeout is reported.
      !PingTimeoutLowRule.check(subject).contains(where: { $0.range == token.range })
    else { return [] }
    return oneFinding(at: token.range, message)
  }

  private static func message(_ written: Milliseconds, _ timers: Timers) -> String? {
    // In a large cluster, token_coefficient hides this mistake.
    if let advice = written.adviceIfMeantAsSeconds {
      return "token is in milliseconds, so \"\(written.rawValue)\" gives a timeout of "
        + "\(timers.token); \(advice)"
    }
    guard timers.token.rawValue < 1000 else { return nil }
    return "with a token timeout of \(timers.token), busy hosts and VMs are declared failed; use "
      + "1000 or more"
  }
}

extension Milliseconds {
  /// The value to write for a `token` that is so low that it must be meant as seconds; else nil.
  var adviceIfMeantAsSeconds: String? {
    guard (1...99).contains(rawValue) else { return nil }
    return "for \(counted(rawValue, "second")) use \(rawValue * 1000)"
  }
}
