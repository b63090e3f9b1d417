/// Votes or quorum options with which the cluster no longer survives the failure of any one node.
///
/// Nothing shows until that node fails or reboots. A change that asks for less redundancy gets it:
/// one of the nodes, the removal of the device, or switching `two_node` off.
enum NoNodeCanFailHazard: HazardRule {
  static let ids: [Hazard.ID] = [.noNodeCanFail]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let old = QuorumSettings(subject.old)
    let new = QuorumSettings(subject.new)
    guard old != new, old.isVoting, subject.new.document.isWellFormed, new.startFaults.isEmpty,
      !asksForLessRedundancy(from: old, to: new)
    else { return [] }
    // The rules about the device name the reason why it would not vote.
    if new.deviceFault != nil, old.deviceFault == nil { return [] }
    let effect = QuorumEffect(from: old, to: new)
    guard let before = effect.before.survivedFailures, before > 0,
      effect.after.survivedFailures == 0, effect.after.isExact
    else { return [] }
    let (advice, place) = cause(in: subject, new)
    let votes = counted(effect.after.votes, "vote")
    return [
      hazard(
        "the failure or reboot of a single node would cost quorum: the cluster has \(votes), and "
          + "needs \(effect.after.quorum)",
        advice: advice, at: place)
    ]
  }

  private static func asksForLessRedundancy(from old: QuorumSettings, to new: QuorumSettings)
    -> Bool
  {
    let changesNodes = old.hasNodeList && old.ids != new.ids
    let removesDevice = old.device != nil && new.device == nil
    let endsTwoNode = old.twoNode && !new.twoNode
    return changesNodes || removesDevice || endsTwoNode
  }

  /// Returns the advice on the setting that most likely has this effect, with its place.
  private static func cause(in subject: HazardSubject, _ new: QuorumSettings)
    -> (advice: String, place: Range<Int>?)
  {
    let quorum = subject.new.quorum
    if new.twoNode, new.tieBreaker != .off {
      return (
        "auto_tie_breaker disables two_node; if only one of the nodes is to survive alone, as with "
          + "diskless SBD, also set two_node=0", quorum.autoTieBreaker?.range
      )
    }
    if let expected = quorum.expectedVotes, expected.value > new.count.votes {
      return ("remove expected_votes: corosync calculates it", expected.range)
    }
    let oldNodes = subject.old.nodesByID
    let changed = subject.new.nodes.first { node in
      node.voteCount != node.id.flatMap { oldNodes[$0.value] }?.voteCount
    }
    return (
      "keep the current votes, or first add a node or a quorum device",
      changed?.votes?.range ?? quorum.device?.votes?.range
    )
  }
}
