enum TotemVersionRule: Rule {
  static let ids: [RuleID] = ["totem-version"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "A totem.version that is missing or other than 2.",
    why: "The daemon does not start. A running one does not check the key at a reload, so the "
      + "fault shows at the next restart.",
    example: ExampleBuilder.with { $0.setTotem("version", nil) },
    fix: "Write \"version: 2\" in section totem.",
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
      "version \"\(version.value)\" of the format is unknown to corosync; it must be 2")
  }
}
