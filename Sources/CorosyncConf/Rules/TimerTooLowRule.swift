enum TimerTooLowRule: Rule {
  static let ids: [RuleID] = ["timer-too-low"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds: "A timer below corosync's minimum: 30 ms, for hold 14 ms. Timers that are not in the "
      + "file are derived from token, so a low token or many retransmits can be the cause.",
    why: "corosync refuses the file, at startup and on reload.",
    example: ExampleBuilder.totem("join: 20"),
    fix: "Increase the value, or remove the key.",
    source: "totemconfig.c totem_volatile_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let timers = subject.timers
    let values = [
      timers.maxNetworkDelay, timers.token, timers.tokenRetransmit, timers.hold, timers.join,
      timers.consensus, timers.merge, timers.downcheck,
    ]
    let totem = subject.totem
    let writtenTimer = totem.tokenRetransmit?.range ?? totem.token?.range
    let writtenFactor = totem.tokenRetransmitsBeforeLoss?.range ?? totem.tokenCoefficient?.range
    let causeOfDefaults = writtenTimer ?? writtenFactor
    let findings: [Diagnostic] = zip(limits, values).compactMap { timer, value in
      let (name, limit) = timer
      guard value.rawValue < limit else { return nil }
      let own = subject.projection["totem.\(name)"]
      let isOwn = own != nil && own?.value.unsigned != 0
      let place = isOwn ? own?.origin.range : causeOfDefaults
      let message =
        if isOwn {
          "\(name) is \(value), but corosync requires at least \(limit) ms"
        } else {
          "\(name), which is derived from \"token\", is \(value), but must be at least \(limit) "
            + "ms; increase \"token\""
        }
      return finding(at: place ?? subject.place(ofSection: "totem"), message)
    }
    guard let token = totem.token, let advice = token.value.adviceIfMeantAsSeconds,
      findings.contains(where: { $0.range == token.range })
    else { return findings }
    let inSeconds = finding(
      at: token.range,
      "token is in milliseconds, and \"\(token.value.rawValue)\" is too low for corosync; \(advice)"
    )
    return findings.filter { $0.range != token.range } + [inSeconds]
  }

  private static let limits: [(name: String, limit: UInt32)] = [
    "max_network_delay", "token", "token_retransmit", "hold", "join", "consensus", "merge",
    "downcheck",
  ].map { name in
    let constraint = Catalogue.key(name, inSection: "totem")?.constraints.first
    guard case .number(let min, _) = constraint?.values else { return (name, 0) }
    return (name, UInt32(clamping: min))
  }
}
