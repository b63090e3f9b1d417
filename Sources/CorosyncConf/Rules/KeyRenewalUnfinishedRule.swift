enum KeyRenewalUnfinishedRule: Rule {
  static let ids: [RuleID] = ["key-renewal-unfinished"]
  static let explanation = RuleExplanation(
    finds: "A keyfile that is the temporary key of \"corosync-edit key renew\".",
    why: "The renewal was interrupted or is still running. Other tools copy the default key file "
      + "to new nodes, and that file may contain the old key.",
    example: ExampleBuilder.totem("keyfile: /etc/corosync/authkey.new-1a2b3c4d"),
    fix: "Run \"corosync-edit recover\" on a member of the cluster.", source: "corosync-edit(8)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let file = subject.totem.crypto.keyFile, TemporaryKeyFilePath(path: file.value) != nil
    else {
      return []
    }
    return oneFinding(
      at: file.range,
      "this is the temporary key file of an unfinished renewal; on a member, run: "
        + "corosync-edit recover")
  }
}
