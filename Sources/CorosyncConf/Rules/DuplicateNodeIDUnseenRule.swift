enum DuplicateNodeIDUnseenRule: Rule {
  static let ids: [RuleID] = ["duplicate-node-id-unseen"]
  static let severity = Diagnostic.Severity.error
  static let explanation = RuleExplanation(
    finds: "Two nodes with the same nodeid that corosync does not detect, in a nodelist of eleven "
      + "or more nodes.",
    why: "corosync compares the nodes in the lexical order of their positions and stops too early. "
      + "It starts, but knows only one of the two nodes.",
    example: ExampleBuilder.with { file in
      file.nodes = (1...13).map { ExampleBuilder.node($0) }
      file.nodes[6][1] = "nodeid: 4"
    },
    fix: "Give the node a nodeid that has never been used in the cluster.",
    source: "totemconfig.c check_for_duplicate_nodeids")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    subject.repeatedNodeIDs.findings.filter { !$0.isSeen }.map { repeated in
      finding(at: repeated.range, repeated.message, notes: [repeated.note])
    }
  }
}
