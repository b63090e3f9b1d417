enum VoteTrackingRule: Rule {
  static let ids: [RuleID] = ["vote-tracking"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "allow_downscale or expected_votes_tracking.",
    why:
      "allow_downscale is documented as incomplete and unsupported, and enables the tracking. The "
      + "tracking closes its file right after opening it, and then writes to a file descriptor "
      + "that may have been reused. If the file can't be created, corosync does not start.",
    example: ExampleBuilder.quorum("expected_votes_tracking: 1"),
    fix: "Remove the key.",
    source: "votequorum(5); votequorum.c load_ev_tracking_barrier")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.votequorum.isVoting, subject.votequorum.device == nil else { return [] }
    return [
      ("allow_downscale", subject.quorum.allowDownscale),
      ("expected_votes_tracking", subject.quorum.expectedVotesTracking),
    ].compactMap { name, option in
      guard let option, option.value else { return nil }
      return finding(
        at: option.range, "\(name) is unsupported and does not work; remove it",
        fixIts: subject.unsetting("quorum.\(name)"))
    }
  }
}
