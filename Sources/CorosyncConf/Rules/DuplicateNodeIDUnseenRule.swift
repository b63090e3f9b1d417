enum DuplicateNodeIDUnseenRule: Rule {
  static let ids: [RuleID] = ["duplicate-node-id-unseen"]
  static let severity = Diagnostic.Severity.error
  static let explanation = RuleExplanation(
    finds: "Nodes that have the nodeid of another node, in a list of eleven or more, if the daemon "
      + "does not notice the repetition.",
    why: "The daemon compares the nodes in the order of their numbers as text and stops too early. "
      + "It starts, and knows only one of the two nodes.",
    example: ExampleBuilder.with { file in
      file.nodes = (1...13).map { ExampleBuilder.node($0) }
      file.nodes[6][1] = "nodeid: 4"
    },
    fix: "Give the node a number that no other node has or had.",
    source: "totemconfig.c check_for_duplicate_nodeids")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    subject.repeatedNodeIDs.findings.filter { !$0.isSeen }.map { repeated in
      finding(at: repeated.range, repeated.message, notes: [repeated.note])
    }
  }
}
