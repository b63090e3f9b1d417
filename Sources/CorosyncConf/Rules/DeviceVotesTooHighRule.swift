enum DeviceVotesTooHighRule: Rule {
  static let ids: [RuleID] = ["device-votes-too-high"]
  static let stage = RuleStage.start
  static let explanation = RuleExplanation(
    finds: "A quorum device whose votes leave fewer than two of expected_votes for the nodes.",
    why: "corosync -t passes, but corosync exits at startup with status 20. A running daemon "
      + "continues without the quorum device.",
    example: ExampleBuilder.with { file in
      file.quorum.append("expected_votes: 4")
      file.addDevice("lms", "votes: 3")
    },
    fix: "Remove expected_votes. corosync calculates it.",
    source: "votequorum.c votequorum_readconfig")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.votequorum.startFaults.contains(.deviceVotesTooHigh),
      let own = subject.votequorum.votesOfDevice, let expected = subject.quorum.expectedVotes
    else { return [] }
    return oneFinding(
      at: expected.range,
      "the quorum device has \(own) of \(counted(expected.value, "expected vote")), which leaves "
        + "too few for the nodes; remove expected_votes")
  }
}
