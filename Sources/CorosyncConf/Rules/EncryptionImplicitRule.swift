enum EncryptionImplicitRule: Rule {
  static let ids: [RuleID] = ["encryption-implicit"]
  static let explanation = RuleExplanation(
    finds: "For the default build of 3.2, a multi-node configuration without crypto_cipher and "
      + "secauth.",
    why: "With such a file that build encrypts and all others don't, so a node that is upgraded "
      + "before the others is isolated.",
    example: ExampleBuilder.with { $0.removeCrypto() },
    fix: "Before upgrading, run \"corosync-edit key renew\". With only a crypto_hash, run "
      + "\"corosync-edit set totem.crypto_cipher aes256 --restart\".",
    source: "totemconfig.c totem_get_crypto")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let crypto = subject.totem.crypto
    guard subject.release.isAlwaysEncrypted, subject.transport == .knet else { return [] }
    // A cipher that the parser refuses has its own finding.
    let reliesOnDefault = crypto.secauth == nil && !subject.hasValue(at: "totem.crypto_cipher")
    guard reliesOnDefault, subject.nodes.count > 1, EncryptionOffRule.check(subject).isEmpty,
      let task = subject.configuration.upgradeTask
    else { return [] }
    return oneFinding(
      at: subject.place(ofSection: "totem"),
      "this version encrypts by default, so an upgraded node can't join the others; first "
        + task.instruction)
  }
}
