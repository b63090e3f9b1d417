enum DeviceVotesWithLMSRule: Rule {
  static let ids: [RuleID] = ["device-votes-with-lms"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A quorum device with algorithm lms and votes that are not one less than the votes of "
      + "the nodes.",
    why: "With lms, the last node and the quorum device must be quorate together, so the device "
      + "needs as many votes as all other nodes combined. corosync calculates that number if the "
      + "key is not set.",
    example: ExampleBuilder.with { $0.addDevice("lms", "votes: 1") },
    fix: "Remove the key.",
    source: "corosync-qdevice(8)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let ofNodes = subject.votequorum.votesOfNodes
    guard subject.votequorum.device?.algorithm == .lms, let votes = subject.quorum.device?.votes
    else { return [] }
    guard subject.votequorum.hasNodeList, ofNodes > 0, votes.value != ofNodes - 1 else { return [] }
    // Votes with which the daemon does not start have a finding of their own.
    guard DeviceVotesMissingRule.check(subject).isEmpty,
      DeviceVotesTooHighRule.check(subject).isEmpty
    else { return [] }
    return oneFinding(
      at: votes.range,
      "with algorithm lms the device should have \(counted(ofNodes - 1, "vote")); remove the key",
      fixIts: subject.unsetting("quorum.device.votes"))
  }
}
