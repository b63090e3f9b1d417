enum TimerTooHighRule: Rule {
  static let ids: [RuleID] = ["timer-too-high"]
  static let severity = Diagnostic.Severity.error
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A token_retransmit and a hold that are both not below the token timeout (an error). "
      + "Also a send_join that is not below the token timeout, and a merge or join of a minute or "
      + "more (warnings).",
    why: "On an idle ring the token is not renewed in time, so the membership re-forms constantly. "
      + "Before each join message a node blocks for up to send_join, and does not even respond to "
      + "clients, so a membership forms only after minutes, or never. Nodes that start or rejoin "
      + "find each other after merge, or after join if a message was lost.",
    example: ExampleBuilder.totem("token_retransmit: 5000"),
    fix: "Remove the key.",
    source: "totemsrp.c memb_join_message_send, start_merge_detect_timeout, "
      + "reset_token_retransmit_timeout")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    [
      retransmission(subject, subject.timers), delay(subject, subject.timers),
      wait("merge", subject.totem.merge, subject), wait("join", subject.totem.join, subject),
    ].compactMap(\.self)
  }

  /// A `merge` or `join` of this length or more is certainly a mistake.
  static let longWait = Milliseconds(rawValue: 60_000)

  private static func retransmission(_ subject: RuleSubject, _ timers: Timers) -> Diagnostic? {
    guard let written = subject.number("totem.token_retransmit"),
      min(timers.tokenRetransmit, timers.hold) >= timers.token
    else { return nil }
    return finding(
      at: written.range,
      "token_retransmit (\(timers.tokenRetransmit)) and hold (\(timers.hold)) are not below the "
        + "token timeout (\(timers.token)), so the membership re-forms constantly; remove the key",
      fixIts: subject.unsetting("totem.token_retransmit"))
  }

  /// Returns the longest wait before a join message.
  ///
  /// The daemon converts `send_join` to microseconds in 32 bits, which can overflow. It waits for a
  /// random number of 31 bits modulo that value.
  static func longestDelay(sendJoin: Milliseconds) -> Milliseconds {
    Milliseconds(rawValue: min(sendJoin.rawValue &* 1000, UInt32(Int32.max)) / 1000)
  }

  private static func delay(_ subject: RuleSubject, _ timers: Timers) -> Diagnostic? {
    let delay = longestDelay(sendJoin: timers.sendJoin)
    guard let written = subject.number("totem.send_join"), delay >= timers.token else { return nil }
    return finding(
      .warning, at: written.range,
      "send_join makes a node wait for up to \(delay), longer than the token timeout "
        + "(\(timers.token)), so nodes rarely form a membership; remove the key",
      fixIts: subject.unsetting("totem.send_join"))
  }

  private static func wait(
    _ name: String, _ written: Sourced<Milliseconds>?, _ subject: RuleSubject
  ) -> Diagnostic? {
    guard let written, written.value >= longWait else { return nil }
    return finding(
      .warning, at: written.range,
      "nodes find each other only after the \(written.value) of \"\(name)\"; remove the key",
      fixIts: subject.unsetting("totem.\(name)"))
  }
}
