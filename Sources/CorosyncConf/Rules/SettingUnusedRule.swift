enum SettingUnusedRule: Rule {
  static let ids: [RuleID] = ["setting-unused"]
  static let explanation = RuleExplanation(
    finds: "to_logfile without logfile, last_man_standing_window without last_man_standing, "
      + "auto_tie_breaker_node without auto_tie_breaker, an unknown node among others in that key, "
      + "knet_compression_level and knet_compression_threshold without knet_compression_model, and "
      + "max_network_delay without heartbeat_failures_allowed; with transport udp, also mcastaddr "
      + "and ttl together with broadcast: yes.",
    why: "corosync accepts the setting but does not use it: no log file is written, or nothing is "
      + "compressed.",
    example: ExampleBuilder.quorum("last_man_standing_window: 20000"),
    fix: "Add the key that the message names, or remove the setting.",
    source: "corosync.conf(5); votequorum(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let ofQuorum = window(subject) + tieBreaker(subject)
    return ofQuorum + logFile(subject) + compression(subject) + delay(subject) + multicast(subject)
  }

  private static func tieBreaker(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.votequorum.isVoting, let written = subject.quorum.autoTieBreakerNode else {
      return []
    }
    guard subject.quorum.autoTieBreaker?.value == true else {
      return oneFinding(
        at: written.range, "auto_tie_breaker_node has no effect without \"auto_tie_breaker: 1\"")
    }
    guard case .nodes(let ids) = subject.votequorum.tieBreaker else { return [] }
    let unknown = subject.unknownNodeIDs(among: ids)
    // Another rule reports a list in which no node can win.
    if unknown.isEmpty || unknown == ids { return [] }
    return oneFinding(at: written.range, "no node has nodeid \(quoted(unknown.map(\.description)))")
  }

  private static func multicast(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.transport == .udp, subject.usesBroadcast else { return [] }
    return subject.interfaces.values.flatMap { interface in
      [("mcastaddr", interface.multicastAddress?.range), ("ttl", interface.timeToLive?.range)]
    }.compactMap { name, range in
      range.map { finding(at: $0, "\(name) has no effect with \"broadcast: yes\"") }
    }
  }

  private static func logFile(_ subject: RuleSubject) -> [Diagnostic] {
    guard let written = subject.text("logging.to_logfile"), ["yes", "on"].contains(written.value)
    else { return [] }
    let hasLogFile =
      subject.text("logging.logfile") != nil
      || subject.configuration.logging.subsystems.contains { $0.settings.logFile != nil }
    if hasLogFile { return [] }
    return oneFinding(at: written.range, "no log file is written, because logfile is not set")
  }

  private static func window(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.votequorum.isVoting, !subject.votequorum.lastManStanding,
      let window = subject.quorum.lastManStandingWindow
    else { return [] }
    return oneFinding(
      at: window.range, "last_man_standing_window has no effect without \"last_man_standing: 1\"")
  }

  private static func compression(_ subject: RuleSubject) -> [Diagnostic] {
    // With another transport, another rule reports these keys.
    guard subject.transport == .knet,
      subject.text("totem.knet_compression_model") == nil
    else { return [] }
    let keys: [CmapKey] = ["totem.knet_compression_level", "totem.knet_compression_threshold"]
    return keys.compactMap { subject.projection[$0] }.map { entry in
      finding(at: entry.origin.range, "\(entry.key) has no effect without a knet_compression_model")
    }
  }

  private static func delay(_ subject: RuleSubject) -> [Diagnostic] {
    guard (subject.number("totem.heartbeat_failures_allowed")?.value ?? 0) == 0,
      let delay = subject.number("totem.max_network_delay")
    else { return [] }
    return oneFinding(
      at: delay.range, "max_network_delay has no effect without heartbeat_failures_allowed above 0")
  }
}
