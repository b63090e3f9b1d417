enum EncryptionImplicitRule: Rule {
  static let ids: [RuleID] = ["encryption-implicit"]
  static let explanation = RuleExplanation(
    finds: "For the next release, a file of several nodes without crypto_cipher and secauth.",
    why: "With such a file the next release encrypts, and earlier ones don't: a node that is "
      + "upgraded while others are not stays alone.",
    example: ExampleBuilder.with { $0.removeCrypto() },
    fix: "Before the upgrade make a key with corosync-keygen, copy it to all nodes, and write "
      + "crypto_cipher: aes256 and crypto_hash: sha256.",
    source: "totemconfig.c totem_get_crypto")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let crypto = subject.totem.crypto
    guard subject.release.isAlwaysEncrypted, subject.transport == .knet, crypto.secauth == nil,
      crypto.cipher == nil, subject.nodes.count > 1, EncryptionOffRule.check(subject).isEmpty
    else { return [] }
    return oneFinding(
      at: subject.place(ofSection: "totem"),
      "this release encrypts by default, so an upgraded node can't join the others; first switch "
        + "encryption on: \"corosync-edit explain encryption-implicit\" says how")
  }
}
