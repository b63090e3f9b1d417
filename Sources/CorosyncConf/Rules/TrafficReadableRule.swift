enum TrafficReadableRule: Rule {
  static let ids: [RuleID] = ["traffic-readable"]
  static let explanation = RuleExplanation(
    finds: "A crypto_hash without a crypto_cipher.",
    why: "Traffic can't be forged, but anyone on the network can read it.",
    example: ExampleBuilder.with { $0.setTotem("crypto_cipher", "none") },
    fix: "Set crypto_cipher: aes256.",
    source: "corosync.conf(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let crypto = subject.totem.crypto
    guard !subject.release.isAlwaysEncrypted, subject.transport == .knet else { return [] }
    let isOnlyAuthenticated = crypto.effectiveCipher == "none" && crypto.effectiveHash != "none"
    guard isOnlyAuthenticated, let place = crypto.cipher ?? crypto.hash else { return [] }
    // A cipher that the parser refuses has its own finding.
    if crypto.cipher == nil, subject.hasValue(at: "totem.crypto_cipher") { return [] }
    let effect =
      crypto.cipher == nil ? "and corosync 3.2 can't join it" : "which corosync 3.2 refuses"
    return oneFinding(
      at: place.range,
      "traffic is not encrypted, \(effect) by default; \(UpgradeTask.addCipher.instruction)")
  }
}
