enum ValueEndsDaemonRule: Rule {
  static let ids: [RuleID] = ["value-ends-daemon"]
  static let stage = RuleStage.start
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A netmtu of 1 to 90 bytes or above 2097242, a sum of window_size and max_messages "
      + "above 16384, or a send_join that is a multiple of 536870912.",
    why: "corosync -t passes. corosync then divides by zero or computes an impossible queue size, "
      + "and crashes at startup with SIGABRT or SIGFPE, or exits with status 15.",
    example: ExampleBuilder.totem("window_size: 20000"),
    fix: "Remove the key.",
    source: "totemsrp.c totemsrp_initialize, fcc_rtr_limit, memb_join_message_send")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    [packet(subject), window(subject), delay(subject)].compactMap(\.self)
  }

  /// Returns true if the daemon can't make its queue for packets of this size.
  ///
  /// The daemon's header takes 90 bytes of each packet, and its queue of 4 MiB must hold two
  /// packets.
  static func isFatal(netMTU size: UInt32) -> Bool {
    // 0 stands for the default.
    if size == 0 { return false }
    return size <= 90 || size > 2_097_242
  }

  /// The largest packet size that ends the daemon with the provider corosync_ykd.
  ///
  /// The provider's messages are then sent in pieces that are too small for their header.
  private static let largestFatalToYKD: UInt32 = 101

  /// Returns true if the window needs more than the daemon's room for 16384 retransmitted messages.
  ///
  /// The daemon adds and subtracts with 32 bits.
  static func isFatal(window: UInt32, messages: UInt32) -> Bool {
    Int32(bitPattern: 16384 &- (min(messages, window) &+ window)) < 0
  }

  private static func packet(_ subject: RuleSubject) -> Diagnostic? {
    let isYKD = subject.quorum.provider?.value == "corosync_ykd"
    guard let size = subject.totem.netMTU else { return nil }
    let isFatalToYKD = isYKD && (1...largestFatalToYKD).contains(size.value)
    guard isFatal(netMTU: size.value) || isFatalToYKD else { return nil }
    return finding(
      at: size.range, "netmtu \"\(size.value)\" makes corosync fail at startup; remove it",
      fixIts: subject.unsetting("totem.netmtu"))
  }

  private static func window(_ subject: RuleSubject) -> Diagnostic? {
    let totem = subject.totem
    guard let window = totem.windowSize,
      isFatal(window: window.value, messages: totem.maxMessages?.value ?? 17)
    else { return nil }
    return finding(
      at: window.range,
      "window_size \"\(window.value)\" makes corosync fail at startup: window_size plus "
        + "max_messages must not exceed 16384; remove it",
      fixIts: subject.unsetting("totem.window_size"))
  }

  private static func delay(_ subject: RuleSubject) -> Diagnostic? {
    guard let delay = subject.number("totem.send_join"), delay.value != 0,
      delay.value % 536_870_912 == 0
    else { return nil }
    return finding(
      at: delay.range,
      "send_join \"\(delay.value)\" makes corosync fail at startup: in microseconds it overflows "
        + "32 bits to 0; remove it",
      fixIts: subject.unsetting("totem.send_join"))
  }
}
