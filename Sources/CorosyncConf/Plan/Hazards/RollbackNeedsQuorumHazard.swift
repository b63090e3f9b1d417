/// A change that can split the cluster under Proxmox VE HA, and is made only in the shared file.
///
/// That file is read-only without quorum, so no timers make its rollback fit the ``TimeBudget``.
/// Without HA, only a user's own change is refused, by the review of its plan.
enum RollbackNeedsQuorumHazard: HazardRule {
  static let ids: [Hazard.ID] = [.rollbackNeedsQuorum]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard subject.changesOnlySharedFile, subject.watchdog?.owner == .proxmoxHA,
      subject.canSplitCluster
    else { return [] }
    return [
      hazard(
        "if this change splits the cluster, HA fences all nodes: without ssh to all members, a "
          + "rollback needs quorum",
        advice:
          "make the change with ssh; before you override this, \(ProxmoxHACommand.wayToDisarm)")
    ]
  }
}
