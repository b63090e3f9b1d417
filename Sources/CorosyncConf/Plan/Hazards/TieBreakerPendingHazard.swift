/// A change of the tie breaker, which corosync reads only at its start.
///
/// Once a single node has rebooted, the nodes disagree on who wins a tie, and both halves of a split
/// can be quorate. ``Resilience`` decides; this rule has the words.
enum TieBreakerPendingHazard: HazardRule {
  static let ids: [Hazard.ID] = [.tieBreakerPending]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    // Another rule reports the removal of the last node that could win.
    guard subject.changesVoting, TieBreakerRemovedHazard.hazards(of: subject).isEmpty else {
      return []
    }
    let before = subject.outlook
    let added = before.loading(subject.new, restarting: nil).weaknesses(addedSince: before)
    guard let weakness = added.first(where: { $0.loss == .secondQuorum }),
      let node = weakness.event.node ?? before.presentNodes.first
    else { return [] }
    let quorum = subject.new.quorum
    return [
      hazard(
        "corosync reads the tie breaker only at its start, so if \(subject.new.label(of: node)) "
          + "or another node reboots, the nodes disagree on which half of a split stays quorate",
        advice: "restart corosync on all nodes with the change",
        at: (quorum.autoTieBreakerNode?.range ?? quorum.autoTieBreaker?.range))
    ]
  }
}
