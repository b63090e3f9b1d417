enum TotemVersionRule: Rule {
  static let ids: [RuleID] = ["totem-version"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "A totem.version that is missing or other than 2.",
    why: "corosync does not start. A reload does not check the key, so the error appears only at "
      + "the next restart.",
    example: ExampleBuilder.with { $0.setTotem("version", nil) },
    fix: "Set \"version: 2\" in the totem section.",
    source: "totemconfig.c totem_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let version = subject.totem.version else {
      return oneFinding(
        at: subject.place(ofSection: "totem"),
        "\"version: 2\" is missing in section \"totem\"; add it")
    }
    if version.value == 2 { return [] }
    return oneFinding(
      at: version.range,
      "unknown file format version \"\(version.value)\"; it must be 2")
  }
}
