enum FfsplitWithOddNodesRule: Rule {
  static let ids: [RuleID] = ["ffsplit-with-odd-nodes"]
  static let explanation = RuleExplanation(
    finds: "A quorum device with algorithm ffsplit and an odd number of nodes.",
    why: "The total number of votes becomes even, and if the quorum device fails, the cluster "
      + "loses the resilience that the device was meant to add. corosync-qdevice(8) advises "
      + "against it.",
    example: ExampleBuilder.with { $0.addDevice("ffsplit", "votes: 1") },
    fix: "Use the lms algorithm, or no quorum device.",
    source: "corosync-qdevice(8)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let count = subject.nodes.count
    guard let device = subject.quorum.device, subject.votequorum.device?.algorithm == .ffsplit,
      count % 2 == 1, DeviceVotesAndAlgorithmRule.check(subject).isEmpty
    else { return [] }
    let actual = count == 1 ? "there is one" : "there are \(count)"
    return oneFinding(
      at: device.net.algorithm?.range ?? device.model.range,
      "algorithm ffsplit is for an even number of nodes, and \(actual)")
  }
}
