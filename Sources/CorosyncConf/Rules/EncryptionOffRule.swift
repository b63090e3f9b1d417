enum EncryptionOffRule: Rule {
  static let ids: [RuleID] = ["encryption-off"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds: "For the default build of 3.2, a crypto_cipher or crypto_hash of none, or secauth: off "
      + "instead.",
    why: "corosync refuses the file, at startup and on reload, unless it was built with "
      + "--enable-unencrypted.",
    example: ExampleBuilder.with { file in
      file.setTotem("crypto_cipher", "none")
      file.setTotem("crypto_hash", "none")
    },
    fix: "Before upgrading, run \"corosync-edit key renew\". If corosync is stopped on all nodes, "
      + "run \"corosync-edit convert --in-place\" on one of them.",
    source: "totemconfig.c totem_get_crypto")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.release.isAlwaysEncrypted, subject.transport == .knet,
      let range = placeOfFault(subject)
    else { return [] }
    let advice =
      subject.configuration.upgradeTask.map { "before upgrading, \($0.instruction)" }
      ?? "remove this value"
    return oneFinding(at: range, "this build requires encryption and authentication; \(advice)")
  }

  private static func placeOfFault(_ subject: RuleSubject) -> Range<Int>? {
    let crypto = subject.totem.crypto
    if crypto.effectiveCipher == "none" { return (crypto.cipher ?? crypto.secauth)?.range }
    if crypto.effectiveHash == "none" { return (crypto.hash ?? crypto.secauth)?.range }
    // The parser refuses `none` even if a later line overrides it.
    guard subject.hasRepeatedKeys else { return nil }
    let index = subject.configuration.index
    let lines = index.pairs("totem.crypto_cipher") + index.pairs("totem.crypto_hash")
    return lines.first { subject.document.text($0.value) == "none" }?.value
  }
}
