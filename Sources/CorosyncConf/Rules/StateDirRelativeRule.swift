enum StateDirRelativeRule: Rule {
  static let ids: [RuleID] = ["state-dir-relative"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "A system.state_dir that does not begin with a slash.",
    why: "corosync changes to that directory, and then looks for the same relative path from "
      + "there. This fails, so it does not start.",
    example: ExampleBuilder.tail("system {", "  state_dir: state", "}"),
    fix: "Use the absolute path of a directory that exists on every node.",
    source: "main.c main; util.c get_state_dir")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let directory = subject.text("system.state_dir"),
      let first = directory.value.first, first != "/"
    else { return [] }
    return oneFinding(
      at: directory.range,
      "the state directory \"\(redacted(directory.value))\" is not an absolute path; start it with "
        + "\"/\"")
  }
}
