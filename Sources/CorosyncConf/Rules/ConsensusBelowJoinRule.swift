enum ConsensusBelowJoinRule: Rule {
  static let ids: [RuleID] = ["consensus-below-join"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds: "A consensus timeout that is lower than the join timeout.",
    why: "corosync refuses the file, at startup and on reload.",
    example: ExampleBuilder.totem("join: 10000"),
    fix: "Lower join, or raise consensus.",
    source: "totemconfig.c totem_volatile_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let timers = subject.timers
    guard timers.consensus < timers.join else { return [] }
    let place = subject.totem.consensus?.range ?? subject.totem.join?.range
    return oneFinding(
      at: place ?? 0..<0,
      "consensus (\(timers.consensus)) is lower than join (\(timers.join)); raise it")
  }
}
