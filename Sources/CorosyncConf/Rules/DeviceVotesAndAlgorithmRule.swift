enum DeviceVotesAndAlgorithmRule: Rule {
  static let ids: [RuleID] = ["device-votes-and-algorithm"]
  static let refusingIDs = ids
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "Algorithm ffsplit without device.votes: 1 or with a node that does not have exactly "
      + "one vote, and 2nodelms without exactly two nodes.",
    why: "corosync-qdevice does not start, or corosync-qnetd refuses it. The quorum device then "
      + "provides no votes.",
    example: ExampleBuilder.with { file in
      file.nodes.append(ExampleBuilder.node(4))
      file.addDevice("ffsplit")
    },
    fix: "Give the device and every node one vote for ffsplit, or use lms and omit votes.",
    source: "corosync-qdevice(8)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let quorum = subject.votequorum
    guard let device = subject.quorum.netDevice, !quorum.startFaults.contains(.deviceVotesMissing)
    else { return [] }
    let place = device.net.algorithm?.range ?? device.model.range
    switch quorum.deviceFault {
    case .ofDeviceVotes:
      return oneFinding(
        at: device.votes?.range ?? place, "algorithm ffsplit needs \"votes: 1\" for the device",
        fixIts: subject.setting("quorum.device.votes", to: "1", "give the device one vote"))
    case .ofNodeVotes:
      return subject.nodes.compactMap(\.votes).filter { $0.value != 1 }.map {
        finding(at: $0.range, "algorithm ffsplit needs one vote for every node, not \($0.value)")
      }
    case .ofNodeCount:
      let count = quorum.members.count
      return oneFinding(
        at: place,
        "algorithm 2nodelms needs two nodes, and there \(count == 1 ? "is one" : "are \(count)")")
    case .unknown, nil: return []
    }
  }
}
