enum PriorityInvalidRule: Rule {
  static let ids: [RuleID] = ["priority-invalid"]
  static let stage = RuleStage.start
  static let explanation = RuleExplanation(
    finds: "A system.priority that is not an integer, max or min.",
    why: "corosync -t passes, but corosync exits at startup with status 8.",
    example: ExampleBuilder.tail("system {", "  priority: high", "}"),
    fix: "Use max, min or a number from -20 to 19.",
    source: "main.c main")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let priority = subject.text("system.priority"), !priority.value.isEmpty,
      subject.allowedValues(insteadOf: priority.value, of: "priority", in: "system") != nil
    else { return [] }
    return oneFinding(
      at: priority.range,
      "priority \"\(redacted(priority.value))\" is not an integer, \"max\" or \"min\"")
  }
}
