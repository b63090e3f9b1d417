enum PingTimeoutLowRule: RanksHarm {
  static let ids: [RuleID] = ["ping-timeout-low"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "A link whose ping timeout is below 200 ms; by default it is token / knet_pong_count.",
    why: "libknet 1.27 and later refuse it. corosync 3.1.8 and later then exit right after "
      + "startup, while older versions only log it. With older libknet, such links are unstable.",
    example: ExampleBuilder.with {
      $0.interfaces = [["knet_ping_interval: 50", "knet_ping_timeout: 150"]]
    },
    fix: "Raise knet_ping_timeout or token, or lower knet_pong_count.",
    source: "totemknet.c totemknet_member_add; libknet links.c")

  static func harm(in subject: RuleSubject) -> Int64 {
    -subject.timers.pings.values.reduce(0) { $0 + min(Int64($1.timeout.rawValue), 200) }
  }

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.transport == .knet, TimerTooLowRule.check(subject).isEmpty else { return [] }
    return subject.timers.pings.sorted { $0.key < $1.key }.compactMap { link, ping in
      guard ping.timeout.rawValue < 200 else { return nil }
      let interface = subject.interfaces[link]
      let place = interface?.pingTimeout?.range ?? interface?.pongCount?.range
      let token = place == nil ? subject.totem.token?.range : nil
      let advice = token == nil ? "" : "; set token to 1000 or more"
      return finding(
        at: place ?? token ?? subject.place(ofSection: "totem"),
        "the ping timeout of link \(link) is \(ping.timeout), but libknet 1.27 refuses less than "
          + "200 ms" + advice)
    }
  }
}
