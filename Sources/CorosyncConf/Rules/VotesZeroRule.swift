enum VotesZeroRule: Rule {
  static let ids: [RuleID] = ["votes-zero"]
  static let explanation = RuleExplanation(
    finds: "quorum_votes: 0 on at least half of the nodes.",
    why: "Quorum then depends on few nodes, or none, and the loss of one can stop the cluster.",
    example: ExampleBuilder.with { for i in 0..<2 { $0.nodes[i].append("quorum_votes: 0") } },
    fix: "Remove quorum_votes, so that every node has one vote.",
    source: "votequorum(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let nodes = subject.nodes
    let without = nodes.compactMap(\.votes).filter { $0.value == 0 }
    guard let first = without.first, without.count * 2 >= nodes.count else { return [] }
    let have = without.count == 1 ? "has" : "have"
    return oneFinding(
      at: first.range,
      "\(without.count) of \(counted(nodes.count, "node")) \(have) no vote; remove \"quorum_votes\""
    )
  }
}
