enum LoadTestStartRule: Rule {
  static let ids: [RuleID] = ["load-test-start"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A key start in section pload.",
    why: "When the key appears in a reload the daemons start a load test, and end after it.",
    example: ExampleBuilder.tail(
      "pload {",
      "  start: i_totally_understand_pload_will_crash_my_cluster_and_kill_corosync_on_exit", "}"),
    fix: "Remove the section.",
    source: "pload.c pload_read_config")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let start = subject.text("pload.start") else { return [] }
    return oneFinding(
      at: start.range, "this starts a load test that ends the daemons; remove it",
      fixIts: subject.unsetting("pload.start"))
  }
}
