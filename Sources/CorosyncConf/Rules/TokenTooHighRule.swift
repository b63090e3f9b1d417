enum TokenTooHighRule: RanksHarm {
  static let ids: [RuleID] = ["token-too-high"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "A token timeout above 1789569600 ms (20 days), or one whose warning time, "
      + "token_warning percent of it, is above 42949672 ms. With the default token_warning that is "
      + "a token above 57266230 ms (15 hours).",
    why: "The default consensus, 1.2 times the token timeout, overflows and becomes 2147483648 for "
      + "any larger token. The warning time also overflows, so the warning is logged at an "
      + "arbitrary time, or continuously if the result is 0.",
    example: ExampleBuilder.totem("token: 1800000000"),
    fix: "Set it to the time after which a node should be declared failed, in milliseconds.",
    source: "totemconfig.c totem_volatile_config_read; totemsrp.c reset_token_warning")

  static func harm(in subject: RuleSubject) -> Int64 {
    Int64(subject.timers.token.rawValue)
  }

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let timers = subject.timers
    guard let token = subject.totem.token else { return [] }
    if timers.token.rawValue > 1_789_569_600 {
      return oneFinding(
        at: token.range,
        "a token timeout of \(timers.token) overflows corosync's timers; lower it")
    }
    let share = timers.token.rawValue.multipliedReportingOverflow(by: timers.tokenWarning)
    guard share.overflow else { return [] }
    let pause = Milliseconds(rawValue: share.partialValue / 100)
    return oneFinding(
      at: token.range,
      "a token timeout of \(timers.token) overflows corosync's timers, so it warns after \(pause) "
        + "without a token; lower it")
  }
}
