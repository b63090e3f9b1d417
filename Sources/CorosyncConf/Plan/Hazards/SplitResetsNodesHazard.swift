/// A change that can split the cluster, and whose rollback would come too late for diskless SBD.
///
/// No rollback fits the usual timeout of SBD, and SBD can't be disarmed, so this refuses nothing.
enum SplitResetsNodesHazard: HazardRule {
  static let ids: [Hazard.ID] = [.splitResetsNodes]
  static let kind = Hazard.Kind.notice

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard subject.watchdog?.owner == .sbd, subject.canSplitCluster else { return [] }
    let budget = subject.timeBudget
    if budget.fits { return [] }
    return [
      hazard(
        "if this change splits the cluster, diskless SBD resets the nodes that lose quorum: "
          + budget.comparison,
        advice: "make the change while the network is stable")
    ]
  }
}
