enum ExpectedVotesDifferRule: Rule {
  static let ids: [RuleID] = ["expected-votes-differ"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "An expected_votes that is not the sum of the votes of all nodes and the quorum device.",
    why: "It overrides the nodelist. If it is too low, a minority can be quorate, which risks "
      + "split brain. If it is too high, for example after nodes were removed, quorum may never be "
      + "reached.",
    example: ExampleBuilder.quorum("expected_votes: 1"),
    fix: "Remove the key: the daemon adds the votes up.",
    source: "votequorum(5); votequorum.c votequorum_readconfig")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let quorum = subject.votequorum
    guard quorum.isVoting, quorum.hasNodeList, let expected = subject.quorum.expectedVotes else {
      return []
    }
    // Other rules report wrong votes of the device, and a quorum that can never be reached.
    let hasWrongDeviceVotes = quorum.startFaults.contains { fault in
      fault == .deviceVotesMissing || fault == .deviceVotesTooHigh
    }
    guard !hasWrongDeviceVotes, QuorumTooHighRule.check(subject).isEmpty else { return [] }
    let total = quorum.count.votes
    if expected.value == total { return [] }
    let danger =
      if expected.value > total {
        "quorum is harder or impossible to reach"
      } else if expected.value / 2 < total / 2 {
        "a minority can be quorate"
      } else {
        "corosync counts fewer votes than there are"
      }
    let whose = quorum.device != nil ? "the nodes and the device have" : "the nodes have"
    return oneFinding(
      at: expected.range,
      "expected_votes is \(expected.value), but \(whose) \(total), so \(danger); remove it",
      fixIts: subject.unsetting("quorum.expected_votes"))
  }
}
