enum KeyInFileRule: Rule {
  static let ids: [RuleID] = ["key-in-file"]
  static let explanation = RuleExplanation(
    finds: "A totem.key.",
    why: "The secret is in every copy of the file, including repositories and backups, and any "
      + "program with access to cmap can read it.",
    example: ExampleBuilder.totem("key: \(String(repeating: "0123456789", count: 13))"),
    fix: "Generate a key file with corosync-keygen, and remove totem.key.",
    source: "corosync.conf(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let crypto = subject.totem.crypto
    guard let key = crypto.key, crypto.isOn, KeyTooShortRule.check(subject).isEmpty else {
      return []
    }
    return oneFinding(
      at: key.range, "the secret is readable in every copy of the file; use a key file")
  }
}
