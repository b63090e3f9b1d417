enum ManyNodesRule: Rule {
  static let ids: [RuleID] = ["many-nodes"]
  static let explanation = RuleExplanation(
    finds: "More than 32 nodes.",
    why: "The token passes through every node in turn, so a rotation takes longer with more nodes "
      + "and higher latency. Distributions support up to 32 nodes. Clusters of 50 nodes have been "
      + "run with low latency (less than 2 ms) and a longer token timeout.",
    example: ExampleBuilder.with { $0.nodes = (1...33).map { ExampleBuilder.node($0) } },
    fix: "Keep the latency below 2 ms, or split the cluster.",
    source: "corosync.conf(5) token_coefficient; manuals of distributions")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let count = subject.nodes.count
    guard count > 32, count <= Node.highestCount, FencedWhileFormingRule.check(subject).isEmpty
    else { return [] }
    return oneFinding(
      at: subject.place(ofSection: "nodelist"),
      "the cluster has \(counted(count, "node")); more than 32 require very low network latency"
    )
  }
}
