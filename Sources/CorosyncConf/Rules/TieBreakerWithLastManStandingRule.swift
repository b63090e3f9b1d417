enum TieBreakerWithLastManStandingRule: Rule {
  static let ids: [RuleID] = ["tie-breaker-with-last-man-standing"]
  static let stage = RuleStage.start
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "auto_tie_breaker and last_man_standing without wait_for_all, if the nodes have an odd "
      + "number of votes.",
    why: "corosync -t passes, but corosync exits at startup with status 20.",
    example: ExampleBuilder.quorum("auto_tie_breaker: 1", "last_man_standing: 1"),
    fix: "Add wait_for_all: 1.",
    source: "votequorum.c votequorum_readconfig")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.votequorum.startFaults.contains(.tieBreakerWithLastManStanding),
      let place = subject.quorum.lastManStanding
    else { return [] }
    return oneFinding(
      at: place.range,
      "auto_tie_breaker and last_man_standing need wait_for_all if the number of votes "
        + "(\(subject.votequorum.votesOfNodes)) is odd; add \"wait_for_all: 1\"",
      fixIts: subject.setting("quorum.wait_for_all", to: "1", "enable wait_for_all"))
  }
}
