enum LinkModeUnknownRule: Rule {
  static let ids: [RuleID] = ["link-mode-unknown"]
  static let stage = RuleStage.test
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A link_mode other than active, passive or rr.",
    why: "corosync does not start, with any transport. A running daemon stores the invalid value "
      + "in cmap and continues.",
    example: ExampleBuilder.totem("link_mode: pasive"),
    fix: "Use passive, active or rr.",
    source: "totemconfig.c totem_config_read, totem_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let mode = subject.totem.linkMode,
      let values = subject.allowedValues(insteadOf: mode.value, of: "link_mode", in: "totem")
    else { return [] }
    return oneFinding(
      at: mode.range,
      "link_mode \"\(redacted(String(mode.value.prefix(64))))\" is unknown; use one of "
        + quoted(values.words),
      fixIts: Catalogue.nearest(to: mode.value, in: values.words).prefix(1).flatMap {
        subject.replacing(mode.range, with: $0)
      })
  }
}
