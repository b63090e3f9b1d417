enum EncryptionImplicitRule: Rule {
  static let ids: [RuleID] = ["encryption-implicit"]
  static let explanation = RuleExplanation(
    finds: "For the next version, a multi-node configuration without crypto_cipher and secauth.",
    why: "With such a file the next version encrypts and earlier versions don't, so a node that is "
      + "upgraded before the others is isolated.",
    example: ExampleBuilder.with { $0.removeCrypto() },
    fix: "Before upgrading, generate an authkey with corosync-keygen, copy it to all nodes, and "
      + "set crypto_cipher: aes256 and crypto_hash: sha256.",
    source: "totemconfig.c totem_get_crypto")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let crypto = subject.totem.crypto
    guard subject.release.isAlwaysEncrypted, subject.transport == .knet else { return [] }
    let reliesOnDefault = crypto.secauth == nil && crypto.cipher == nil
    guard reliesOnDefault, subject.nodes.count > 1, EncryptionOffRule.check(subject).isEmpty
    else { return [] }
    return oneFinding(
      at: subject.place(ofSection: "totem"),
      "this version encrypts by default, so an upgraded node can't join the others; enable "
        + "encryption first (see \"corosync-edit explain encryption-implicit\")")
  }
}
