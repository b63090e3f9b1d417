enum LastManStandingRule: Rule {
  static let ids: [RuleID] = ["last-man-standing"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "last_man_standing without wait_for_all, or with a node that has more than one vote.",
    why: "votequorum(5) calls wait_for_all essential: without it, nodes that were powered off can "
      + "start up as a second partition. If any node has more than one vote, last_man_standing is "
      + "disabled.",
    example: ExampleBuilder.quorum("last_man_standing: 1"),
    fix: "Add wait_for_all: 1, and give every node one vote.",
    source: "votequorum(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let quorum = subject.votequorum
    guard quorum.isVoting, quorum.lastManStanding, let place = subject.quorum.lastManStanding
    else { return [] }
    // Other rules report the combination with a device, or with a tie breaker and odd votes.
    if quorum.device != nil || quorum.isTieBreakerOdd { return [] }
    if let heavy = subject.nodes.lazy.compactMap(\.votes).first(where: { $0.value > 1 }) {
      return oneFinding(
        at: place.range, "last_man_standing is disabled, because a node has more than one vote",
        notes: [Diagnostic.Note(at: heavy.range, "this one")])
    }
    if quorum.isWaitingForAll { return [] }
    return oneFinding(
      at: place.range, "last_man_standing needs wait_for_all; add \"wait_for_all: 1\"",
      fixIts: subject.setting("quorum.wait_for_all", to: "1", "enable wait_for_all"))
  }
}
