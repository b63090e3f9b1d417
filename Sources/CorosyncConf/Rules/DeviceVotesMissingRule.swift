enum DeviceVotesMissingRule: Rule {
  static let ids: [RuleID] = ["device-votes-missing"]
  static let stage = RuleStage.start
  static let explanation = RuleExplanation(
    finds: "A quorum device without votes if expected_votes is set, or if the nodes do not have "
      + "one vote each.",
    why: "corosync -t passes, but corosync exits at startup with status 20. A running daemon "
      + "continues without the quorum device.",
    example: ExampleBuilder.with { file in
      file.nodes[0].append("quorum_votes: 2")
      file.addDevice("lms")
    },
    fix: "Set quorum.device.votes, or remove expected_votes and quorum_votes.",
    source: "votequorum.c votequorum_readconfig")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.votequorum.startFaults.contains(.deviceVotesMissing) else { return [] }
    let place = subject.quorum.device?.model.range ?? subject.place(ofSection: "quorum.device")
    if let expected = subject.quorum.expectedVotes {
      return oneFinding(
        at: place, "with expected_votes the device needs \"votes\" too; remove expected_votes",
        notes: [Diagnostic.Note(at: expected.range, "expected_votes is set here")])
    }
    return oneFinding(
      at: place, "the nodes do not have one vote each, so the device needs \"votes\"; add it")
  }
}
