enum TieBreakerOddVotesRule: Rule {
  static let ids: [RuleID] = ["tie-breaker-odd-votes"]
  static let explanation = RuleExplanation(
    finds: "auto_tie_breaker without wait_for_all if the votes of the nodes are an odd number.",
    why: "The daemon switches the tie breaker off, with a critical message in the log.",
    example: ExampleBuilder.quorum("auto_tie_breaker: 1"),
    fix: "Add wait_for_all: 1, or remove auto_tie_breaker: an odd number has no ties.",
    source: "votequorum.c votequorum_readconfig")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let quorum = subject.votequorum
    guard quorum.isVoting, quorum.isTieBreakerOdd, !quorum.lastManStanding,
      let place = subject.quorum.autoTieBreaker
    else { return [] }
    return oneFinding(
      at: place.range,
      "auto_tie_breaker is switched off: the number of votes (\(quorum.votesOfNodes)) is odd and "
        + "wait_for_all is not set")
  }
}
