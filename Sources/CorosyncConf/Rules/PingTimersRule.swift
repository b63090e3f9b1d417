enum PingTimersRule: Rule {
  static let ids: [RuleID] = ["ping-timers"]
  static let explanation = RuleExplanation(
    finds: "A link whose ping timeout is not longer than its interval, or for which only one of "
      + "the two is set.",
    why: "If pings time out before the next one is sent, the link never comes up, or flaps. A "
      + "value that is not set is derived from token, and changes with it.",
    example: ExampleBuilder.with {
      $0.interfaces = [["knet_ping_interval: 1000", "knet_ping_timeout: 1000"]]
    },
    fix: "Set neither, or set both with a timeout of at least twice the interval.",
    source: "corosync.conf(5); totemconfig.c calc_knet_ping_timers")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.transport == .knet else { return [] }
    let timers = subject.timers
    return timers.pings.compactMap { link, ping in
      guard let interface = subject.interfaces[link] else { return nil }
      let interval = interface.pingInterval.flatMap { $0.value.rawValue == 0 ? nil : $0 }
      let timeout = interface.pingTimeout.flatMap { $0.value.rawValue == 0 ? nil : $0 }
      guard let place = timeout ?? interval else { return nil }
      if ping.timeout <= ping.interval {
        return finding(
          at: place.range,
          "the ping timeout of link \(link) (\(ping.timeout)) is not longer than the interval "
            + "(\(ping.interval))")
      }
      guard interval == nil || timeout == nil else { return nil }
      let other = interval == nil ? "knet_ping_interval" : "knet_ping_timeout"
      return finding(at: place.range, "\(other) is not set, so it is derived from token; set both")
    }
  }
}
