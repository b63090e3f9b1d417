enum TieBreakerOddVotesRule: Rule {
  static let ids: [RuleID] = ["tie-breaker-odd-votes"]
  static let explanation = RuleExplanation(
    finds: "auto_tie_breaker without wait_for_all if the nodes have an odd number of votes.",
    why: "corosync disables the tie breaker, and logs a critical message.",
    example: ExampleBuilder.quorum("auto_tie_breaker: 1"),
    fix: "Add wait_for_all: 1, or remove auto_tie_breaker: an odd number of votes can't tie.",
    source: "votequorum.c votequorum_readconfig")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let quorum = subject.votequorum
    guard quorum.isVoting, quorum.isTieBreakerOdd, !quorum.lastManStanding,
      let place = subject.quorum.autoTieBreaker
    else { return [] }
    return oneFinding(
      at: place.range,
      "auto_tie_breaker is disabled: the number of votes (\(quorum.votesOfNodes)) is odd and "
        + "wait_for_all is not set")
  }
}
