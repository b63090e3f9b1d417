enum SlowFailoverRule: RanksHarm {
  static let ids: [RuleID] = ["slow-failover"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "With several links in passive mode, a knet_ping_timeout that is not below the sum of "
      + "the token and consensus timeouts.",
    why: "knet keeps using a dead link until the ping timeout expires. By then the node has been "
      + "expelled, although another link works.",
    example: ExampleBuilder.with { file in
      file.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) }
      file.interfaces = [["linknumber: 0", "knet_ping_interval: 1000", "knet_ping_timeout: 10000"]]
    },
    fix: "Keep knet_ping_timeout below the token timeout, or remove both ping timers.",
    source: "corosync.conf(5); libknet threads_heartbeat.c")

  static func harm(in subject: RuleSubject) -> Int64 {
    subject.timers.pings.values.reduce(0) { $0 + Int64($1.timeout.rawValue) }
  }

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let isPassive = subject.totem.linkMode.map { $0.value == "passive" } ?? true
    guard subject.transport == .knet, isPassive, subject.timers.pings.count > 1 else { return [] }
    let links = subject.configuration.links
    guard links.count > 1 else { return [] }
    let limit = UInt64(subject.timers.token.rawValue) + UInt64(subject.timers.consensus.rawValue)
    return links.compactMap { link in
      guard let timeout = subject.interfaces[link]?.pingTimeout, timeout.value.rawValue >= limit
      else { return nil }
      return finding(
        at: timeout.range,
        "knet notices a failure of link \(link) only after \(timeout.value), but a silent node is "
          + "expelled after \(limit) ms")
    }
  }
}
