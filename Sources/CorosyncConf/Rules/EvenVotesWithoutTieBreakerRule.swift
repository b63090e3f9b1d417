enum EvenVotesWithoutTieBreakerRule: Rule {
  static let ids: [RuleID] = ["even-votes-without-tie-breaker"]
  static let explanation = RuleExplanation(
    finds:
      "Four or more nodes with an even number of votes, and neither a tie breaker nor a quorum "
      + "device.",
    why: "In an even split neither partition is quorate, so the whole cluster stops.",
    example: ExampleBuilder.with { $0.nodes.append(ExampleBuilder.node(4)) },
    fix: "Add a quorum device, or auto_tie_breaker: 1. This warning fails lint only if the rule is "
      + "selected.",
    source: "votequorum(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let quorum = subject.votequorum
    guard quorum.isVoting, quorum.members.count >= 4, quorum.votesOfNodes.isMultiple(of: 2) else {
      return []
    }
    let hasDevice = quorum.device != nil || subject.hasSection("quorum.device")
    let hasTunedQuorum =
      quorum.expectedVotes != nil || subject.quorum.autoTieBreaker != nil || quorum.lastManStanding
    guard !hasDevice, !hasTunedQuorum, let place = subject.quorum.provider else { return [] }
    return oneFinding(
      at: place.range,
      "with \(counted(quorum.votesOfNodes, "vote")), an even split leaves neither partition "
        + "quorate; add a quorum device or \"auto_tie_breaker: 1\"")
  }
}
