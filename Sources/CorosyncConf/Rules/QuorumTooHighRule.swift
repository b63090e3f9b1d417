enum QuorumTooHighRule: Rule {
  static let ids: [RuleID] = ["quorum-too-high"]
  static let explanation = RuleExplanation(
    finds: "So many expected votes that more than 255 are needed for quorum.",
    why: "corosync stores the number in 8 bits. 256 wraps to 0, so a few votes, or none, are "
      + "enough for quorum.",
    example: ExampleBuilder.quorum("expected_votes: 512"),
    fix: "Remove expected_votes, and give the nodes fewer votes.",
    source: "votequorum.c recalculate_quorum")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let section = subject.quorum
    guard subject.votequorum.isVoting, subject.votequorum.members.count <= Node.highestCount,
      let place = section.expectedVotes?.range ?? section.provider?.range
    else { return [] }
    // With few votes, the exact count is not needed.
    let quorum = subject.votequorum
    let most =
      UInt64(quorum.votesOfNodes) + UInt64(quorum.votesOfDevice ?? 0)
      + UInt64(quorum.expectedVotes ?? 0)
    guard most > 255 else { return [] }
    let count = quorum.count
    guard count.isCut else { return [] }
    return oneFinding(
      at: place,
      "quorum overflows above 255 votes, so corosync considers \(count.quorum) of "
        + "\(count.expectedVotes) enough; give the nodes fewer votes")
  }
}
