enum EncryptionOffRule: Rule {
  static let ids: [RuleID] = ["encryption-off"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds: "For the next version, a crypto_cipher or crypto_hash of none, or secauth: off instead.",
    why: "corosync refuses the file, at startup and on reload, unless it was built with "
      + "--enable-unencrypted.",
    example: ExampleBuilder.with { file in
      file.setTotem("crypto_cipher", "none")
      file.setTotem("crypto_hash", "none")
    },
    fix:
      "Set crypto_cipher: aes256 and crypto_hash: sha256 on all nodes before upgrading.",
    source: "totemconfig.c totem_get_crypto")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let crypto = subject.totem.crypto
    guard subject.release.isAlwaysEncrypted, subject.transport == .knet,
      crypto.effectiveCipher == "none" || crypto.effectiveHash == "none"
    else { return [] }
    let word = crypto.effectiveCipher == "none" ? crypto.cipher : crypto.hash
    return oneFinding(
      at: (word ?? crypto.secauth)?.range ?? 0..<0,
      "this version requires encryption and authentication; set \"crypto_cipher: aes256\" and "
        + "\"crypto_hash: sha256\"")
  }
}
