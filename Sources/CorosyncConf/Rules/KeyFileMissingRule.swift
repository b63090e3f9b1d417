enum KeyFileMissingRule: Rule {
  static let ids: [RuleID] = ["key-file-missing"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds:
      "A key file that is missing, can't be read, or is too short. Checked only for the "
      + "corosync.conf that the local corosync uses.",
    why: "corosync reads the key file at startup and on every reload. Without it, corosync does "
      + "not start and refuses to reload.",
    example: ExampleBuilder.totem("keyfile: /etc/corosync/cluster.key"),
    fix: "Copy the key file from another node, with mode 0400.",
    source: "totemconfig.c totem_config_keyread")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let file = subject.keyFile, let fault = file.fault else { return [] }
    return oneFinding(
      at: subject.placeOfKeyFile, "the key file \"\(redacted(file.path))\" \(fault)")
  }
}

extension RuleSubject {
  /// The key file that the machine's daemon reads at its start; nil if none is needed or it was not
  /// examined.
  var keyFile: HostFacts.KeyFile? {
    configuration.keyPath.flatMap { options.machine?.keyFile($0) }
  }

  /// The range of the value of `keyfile`; that of the name `totem` if the key is not set.
  var placeOfKeyFile: Range<Int> {
    totem.crypto.keyFile?.range ?? place(ofSection: "totem")
  }
}
