enum DuplicateNodeIDRule: Rule {
  static let ids: [RuleID] = ["duplicate-node-id"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "Two nodes with the same nodeid.",
    why: "corosync does not start with such a file. A reload silently accepts it, after which "
      + "corosync knows only one of the two nodes.",
    example: ExampleBuilder.with { $0.nodes[2][1] = "nodeid: 2" },
    fix: "Give the node a nodeid that has never been used in the cluster.",
    source: "totemconfig.c check_for_duplicate_nodeids")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    subject.repeatedNodeIDs.findings.filter(\.isSeen).map { repeated in
      finding(at: repeated.range, repeated.message, notes: [repeated.note])
    }
  }
}
