enum HashWeakRule: Rule {
  static let ids: [RuleID] = ["hash-weak"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "crypto_hash md5 or sha1.",
    why: "Both are broken as hash functions, and systems with a strict crypto policy refuse them.",
    example: ExampleBuilder.with { $0.setTotem("crypto_hash", "sha1") },
    fix: "Use sha256.",
    source: "corosync.conf(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.transport == .knet, let hash = subject.totem.crypto.hash,
      hash.value == "md5" || hash.value == "sha1"
    else { return [] }
    return oneFinding(
      at: hash.range, "hash \"\(hash.value)\" is weak; use \"sha256\"",
      fixIts: subject.replacing(hash.range, with: "sha256"))
  }
}
