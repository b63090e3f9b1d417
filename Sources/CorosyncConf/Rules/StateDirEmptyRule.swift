enum StateDirEmptyRule: Rule {
  static let ids: [RuleID] = ["state-dir-empty"]
  static let stage = RuleStage.test
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "An empty system.state_dir.",
    why: "corosync can't change to that directory and does not start. Other paths can only be "
      + "checked on the host.",
    example: ExampleBuilder.tail("system {", "  state_dir:", "}"),
    fix: "Remove the key, or set it to a directory that exists on every node.",
    source: "main.c main; util.c get_state_dir")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let directory = subject.text("system.state_dir"), directory.value.isEmpty
    else { return [] }
    return oneFinding(
      at: directory.range, "the state directory is empty; set a path, or remove the key",
      fixIts: subject.unsetting("system.state_dir"))
  }
}
