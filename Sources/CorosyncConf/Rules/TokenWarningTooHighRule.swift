enum TokenWarningTooHighRule: Rule {
  static let ids: [RuleID] = ["token-warning-too-high"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds: "A token_warning above 100.",
    why: "corosync refuses the file, at startup and on reload. The value is a percentage.",
    example: ExampleBuilder.totem("token_warning: 101"),
    fix: "Use a number from 0 (no warning) to 100.",
    source: "totemconfig.c totem_volatile_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let warning = subject.totem.tokenWarning,
      subject.allowedValues(insteadOf: "\(warning.value)", of: "token_warning", in: "totem") != nil
    else { return [] }
    return oneFinding(
      at: warning.range, "token_warning \"\(warning.value)\" is out of range (0 to 100)")
  }
}
