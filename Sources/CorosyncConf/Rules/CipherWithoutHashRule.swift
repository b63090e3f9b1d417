enum CipherWithoutHashRule: Rule {
  static let ids: [RuleID] = ["cipher-without-hash"]
  static let stage = RuleStage.reload
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A crypto_cipher while crypto_hash is none, except in the default build of 3.2.",
    why: "corosync refuses the file, at startup and on reload.",
    example: ExampleBuilder.with { $0.setTotem("crypto_hash", nil) },
    fix: "Set crypto_hash: sha256.",
    source: "totemconfig.c totem_get_crypto")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let crypto = subject.totem.crypto
    guard !subject.release.isAlwaysEncrypted, crypto.effectiveCipher != "none",
      crypto.effectiveHash == "none"
    else { return [] }
    // A hash that the parser refuses has its own finding.
    if crypto.hash == nil, subject.hasValue(at: "totem.crypto_hash") { return [] }
    let range = crypto.hash?.range ?? crypto.cipher?.range ?? 0..<0
    return oneFinding(
      at: range,
      "cipher \"\(redacted(crypto.effectiveCipher))\" requires a hash; set \"crypto_hash: sha256\"",
      fixIts: subject.setting("totem.crypto_hash", to: "sha256", "use hash sha256"))
  }
}
