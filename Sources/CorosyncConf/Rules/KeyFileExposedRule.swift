enum KeyFileExposedRule: Rule {
  static let ids: [RuleID] = ["key-file-exposed"]
  static let explanation = RuleExplanation(
    finds: "A key file that others than its owner can read. Checked only for the corosync.conf "
      + "that this machine's corosync reads.",
    why: "Anybody who has the key can read and forge the traffic of the cluster.",
    example: ExampleBuilder().text,
    fix: "Give the key file mode 0400.", source: "corosync-keygen(8)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let file = subject.keyFile, file.fault == nil, let mode = file.permissions,
      mode & 0o077 != 0
    else { return [] }
    let path = redacted(file.path)
    return oneFinding(
      at: subject.placeOfKeyFile,
      "others than root can read the key file: chmod 0400 \"\(path)\"")
  }
}
