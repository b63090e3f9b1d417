enum TwoNodeCountRule: Rule {
  static let ids: [RuleID] = ["two-node-count"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "two_node in a cluster that does not have exactly two nodes with one vote each.",
    why: "One vote is enough for quorum whenever at most two nodes are visible: with three nodes, "
      + "both sides of a 2:1 split are quorate.",
    example: ExampleBuilder.quorum("two_node: 1"),
    fix: "Remove the key.",
    source: "votequorum(5); votequorum.c")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let quorum = subject.votequorum
    let nodes = quorum.members.count
    let votes = quorum.votesOfNodes
    guard quorum.isVoting, quorum.twoNode, let place = subject.quorum.twoNode else { return [] }
    let isPair = nodes == 2 && votes == 2
    guard quorum.hasNodeList, !isPair else { return [] }
    let count = "\(nodes == 1 ? "is" : "are") \(counted(nodes, "node"))"
    return oneFinding(
      at: place.range,
      "two_node is for exactly two nodes with one vote each, and there \(count) with "
        + "\(counted(votes, "vote")); remove it",
      fixIts: subject.unsetting("quorum.two_node"))
  }
}
