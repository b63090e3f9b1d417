enum LoadTestStartRule: Rule {
  static let ids: [RuleID] = ["load-test-start"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A start key in the pload section.",
    why: "When a reload adds the key, corosync runs a load test on all nodes and then exits.",
    example: ExampleBuilder.tail(
      "pload {",
      "  start: i_totally_understand_pload_will_crash_my_cluster_and_kill_corosync_on_exit", "}"),
    fix: "Remove the section.",
    source: "pload.c pload_read_config")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let start = subject.text("pload.start") else { return [] }
    return oneFinding(
      at: start.range, "this starts a load test, after which corosync exits; remove it",
      fixIts: subject.unsetting("pload.start"))
  }
}
