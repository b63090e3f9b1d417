/// A change of the tie breaker, which corosync reads only at its start.
///
/// Once a single node has rebooted, the nodes disagree on who wins a tie, and both halves of a split
/// can be quorate. Source: votequorum.c `votequorum_readconfig`, `check_auto_tie_breaker`.
enum TieBreakerPendingHazard: HazardRule {
  static let ids: [Hazard.ID] = [.tieBreakerPending]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let old = QuorumSettings(subject.old)
    let new = QuorumSettings(subject.new)
    guard old.isVoting, new.isVoting, old.members.count > 1,
      old.tieBreaker.among(new.ids) != new.tieBreaker.among(new.ids)
    else { return [] }
    // Another rule reports the removal of the last node that could win.
    if old.tieBreaker.among(new.ids) == .nodes([]), !subject.removedNodes.isEmpty { return [] }
    // The daemons may ignore the old key, or may not have been restarted for it.
    let isInUse = subject.cluster?.quorum?.hasTieBreaker ?? (old.effectiveTieBreaker != .off)
    if new.tieBreaker == .off, !isInUse { return [] }
    let quorum = subject.new.quorum
    return [
      hazard(
        "corosync reads the tie breaker only at its start, so after the reboot of one node the "
          + "nodes would disagree on which half of a split stays quorate",
        advice: "restart corosync on all nodes with the change",
        at: (quorum.autoTieBreakerNode?.range ?? quorum.autoTieBreaker?.range))
    ]
  }
}

extension AutoTieBreaker {
  /// Returns the tie breaker without the listed nodes that have left, which corosync skips.
  fileprivate func among(_ ids: Set<NodeID>) -> AutoTieBreaker {
    if case .nodes(let listed) = self { .nodes(listed.filter(ids.contains)) } else { self }
  }
}
