enum KeyFileExposedRule: Rule {
  static let ids: [RuleID] = ["key-file-exposed"]
  static let explanation = RuleExplanation(
    finds: "A key file that is readable by users other than its owner. Checked only for the "
      + "corosync.conf that the local corosync uses.",
    why: "Anyone who has the key can read and forge cluster traffic.",
    example: ExampleBuilder().text,
    fix: "Give the key file mode 0400.", source: "corosync-keygen(8)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let file = subject.keyFile, file.fault == nil, let mode = file.permissions,
      mode & 0o077 != 0
    else { return [] }
    let path = redacted(file.path)
    return oneFinding(
      at: subject.placeOfKeyFile,
      "the key file is readable by users other than root; run: chmod 0400 \"\(path)\"")
  }
}
