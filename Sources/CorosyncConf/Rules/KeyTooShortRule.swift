enum KeyTooShortRule: Rule {
  static let ids: [RuleID] = ["key-too-short"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds: "A totem.key of fewer than 127 bytes, or an empty keyfile, if traffic is encrypted or "
      + "authenticated.",
    why: "corosync refuses the file, at startup and on reload.",
    example: ExampleBuilder.totem("keyfile:"),
    fix: "Generate an authkey with corosync-keygen, and set keyfile to its path.",
    source: "totemconfig.c totem_config_keyread")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let crypto = subject.totem.crypto
    guard crypto.isOn else { return [] }
    if let file = crypto.keyFile {
      if !file.value.isEmpty { return [] }
      return oneFinding(
        at: file.range, "the key file path is empty; set it, or remove the key")
    }
    guard let key = crypto.key, key.range.count < minimum else { return [] }
    return oneFinding(
      at: key.range,
      "the key has \(counted(key.range.count, "byte")), but corosync needs at least \(minimum); "
        + "generate a key file with corosync-keygen")
  }

  private static var minimum: Int {
    guard
      case .text(let bytes, _) = Catalogue.key("key", inSection: "totem")?.constraints.first?.values
    else { return 0 }
    return bytes
  }
}
