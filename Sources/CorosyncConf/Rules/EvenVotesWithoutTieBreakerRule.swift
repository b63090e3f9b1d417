enum EvenVotesWithoutTieBreakerRule: Rule {
  static let ids: [RuleID] = ["even-votes-without-tie-breaker"]
  static let explanation = RuleExplanation(
    finds:
      "Four or more nodes with an even number of votes, without tie breaker and quorum device.",
    why: "When the cluster divides into two halves neither has quorum, and all of it stops.",
    example: ExampleBuilder.with { $0.nodes.append(ExampleBuilder.node(4)) },
    fix: "Add a quorum device, or auto_tie_breaker: 1.",
    source: "votequorum(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let quorum = subject.votequorum
    guard quorum.isVoting, quorum.members.count >= 4, quorum.votesOfNodes % 2 == 0,
      quorum.expectedVotes == nil, subject.quorum.autoTieBreaker == nil,
      quorum.device == nil, !subject.hasSection("quorum.device"),
      !quorum.lastManStanding,
      let place = subject.quorum.provider
    else { return [] }
    return oneFinding(
      at: place.range,
      "\(counted(quorum.votesOfNodes, "vote")) can divide into two halves without quorum; add a quorum device or "
        + "\"auto_tie_breaker: 1\"")
  }
}
