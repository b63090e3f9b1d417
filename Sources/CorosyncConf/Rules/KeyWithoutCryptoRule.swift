enum KeyWithoutCryptoRule: Rule {
  static let ids: [RuleID] = ["key-without-crypto"]
  static let explanation = RuleExplanation(
    finds: "A keyfile, key or crypto_model if traffic is neither encrypted nor authenticated.",
    why: "The authkey is never read. Traffic is unprotected, although the file suggests otherwise.",
    example: ExampleBuilder.with { file in
      file.removeCrypto()
      file.totem.append("keyfile: /etc/corosync/authkey")
    },
    fix: "Set crypto_cipher: aes256 and crypto_hash: sha256, or remove the setting.",
    source: "totemconfig.c totem_config_keyread")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let crypto = subject.totem.crypto
    guard !subject.release.isAlwaysEncrypted, subject.transport == .knet, !crypto.isOn,
      let place = crypto.keyFile ?? crypto.key ?? crypto.model
    else { return [] }
    return oneFinding(
      at: place.range,
      "this has no effect: traffic is neither encrypted nor authenticated; set \"crypto_cipher: "
        + "aes256\" and \"crypto_hash: sha256\"")
  }
}
