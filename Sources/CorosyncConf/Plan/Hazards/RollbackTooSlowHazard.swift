/// A change that can split the cluster, and whose rollback would come too late for Proxmox VE HA.
enum RollbackTooSlowHazard: HazardRule {
  static let ids: [Hazard.ID] = [.rollbackTooSlow]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard subject.watchdog?.owner == .proxmoxHA, subject.canSplitCluster else { return [] }
    let budget = subject.timeBudget
    if budget.fits { return [] }
    return [
      hazard(
        "if this change splits the cluster, HA may fence all nodes: with these timers, "
          + budget.comparison,
        advice: ProxmoxHACommand.wayToDisarm)
    ]
  }
}
