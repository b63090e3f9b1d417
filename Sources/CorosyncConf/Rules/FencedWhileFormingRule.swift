enum FencedWhileFormingRule: Rule {
  static let ids: [RuleID] = ["fenced-while-forming"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "With --for proxmox, token and consensus timeouts that add up to 45 s or more.",
    why: "When a node fails, the others are without quorum for that long. Proxmox VE HA fences a "
      + "node with HA guests after 60 s without quorum, so one failed node can reboot all others. "
      + "The default timeouts reach 45 s at about 30 nodes.",
    example: ExampleBuilder.totem("token_coefficient: 18000"),
    fix: "Set token_coefficient: 125, as Proxmox VE does since 9.2, or lower the timeouts.",
    source: "corosync.conf(5); pvecm(1); watchdog-mux")

  /// The lowest sum of both timeouts that is reported, in milliseconds.
  private static let limit = TimeBudget.outageAllowed(by: .proxmoxHA) / .milliseconds(1)

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let totem = subject.totem
    let timers = subject.timers
    let token = Double(timers.token.rawValue)
    let consensus = Double(timers.consensus.rawValue)
    guard subject.options.profile == .proxmox, token + consensus >= limit else { return [] }
    let baseToken = token - Double(timers.tokenSurcharge.rawValue)
    let tokenWithLowCoefficient = baseToken + 125 * Double(subject.nodes.count)
    // The default of `consensus` is 1.2 times the token timeout.
    let lowCoefficientHelps = totem.consensus == nil && tokenWithLowCoefficient * 2.2 < limit
    var cause = totem.token ?? totem.consensus
    var advice = "lower the timeouts, or remove them"
    var fixIts: [Diagnostic.FixIt] = []
    if lowCoefficientHelps {
      cause = totem.tokenCoefficient
      advice = "set \"token_coefficient: 125\""
      fixIts = subject.setting(
        "totem.token_coefficient", to: "125", "use a token_coefficient of 125")
    }
    return oneFinding(
      at: cause?.range ?? subject.place(ofSection: "nodelist"),
      "when a node fails, the others need \(seconds(token + consensus)) to form a new membership, "
        + "and Proxmox VE fences nodes after 60 s without quorum; \(advice)",
      fixIts: fixIts)
  }

  private static func seconds(_ milliseconds: Double) -> String {
    let tenths = Int((milliseconds / 100).rounded())
    return "\(tenths / 10).\(tenths % 10) s"
  }
}
