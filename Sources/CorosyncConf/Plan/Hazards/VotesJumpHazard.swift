/// A change of votes so large that the old and the new file give quorum to different nodes.
///
/// If the network splits while one reload makes the change, both parts are quorate: see
/// ``QuorumOverlapCheck``. Steps avoid that in most cases, and the hazard is then only a notice. It
/// is also a notice if one of the parts needs nodes that are not members, because no steps can
/// reach those.
enum VotesJumpHazard: HazardRule {
  static let ids: [Hazard.ID] = [.votesJump]
  static let kind = Hazard.Kind.notice

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard
      let votes = QuorumOverlapCheck(from: subject.old, to: subject.new, cluster: subject.cluster),
      let part = votes.jump
    else { return [] }
    let change = NewQuorumDangerFinder(subject)
    // Settings that are dangerous in themselves are refused by other rules, and must be fixable.
    guard [subject.old, subject.new].allSatisfy({ QuorumSettings($0).danger == nil })
    else { return [] }
    let message =
      "if the network cuts \(change.name(part)) off from \(change.others(than: part)) during a "
      + "single reload with this change, both partitions can be quorate"
    if votes.stages != nil {
      return [hazard(message, advice: "let corosync-edit change all nodes, which it does in steps")]
    }
    // A device that ends at the reload gives its new votes to no part.
    guard DeviceEndedHazard.hazards(of: subject).isEmpty else { return [] }
    if votes.dividesMembers {
      let advice =
        "stop corosync on all nodes for the change, since no sequence of steps avoids this"
      return [Hazard(.votesJump, .accepted, message, advice: advice)]
    }
    return [
      hazard(
        message,
        advice:
          "make sure that the nodes that are not members are powered off")
    ]
  }
}
