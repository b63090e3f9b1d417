import CorosyncConf
import CorosyncStore

/// Finds a change that can split a Proxmox VE cluster, and is made only in the shared file.
///
/// That file is read-only without quorum, so nothing could roll the change back. While HA is armed,
/// the hazard of the same name refuses even a restore.
struct SharedFileRollbackCheck: ReadsLocalNode {
  let localNode: LocalNode

  /// Returns nil unless an edit, which has its ``Delivery``, is such a change.
  func objection(to edit: PreparedEdit) -> Objection? {
    guard store.backend.distributes, let (cause, advice) = obstacle(in: edit.delivery) else {
      return nil
    }
    let subject = HazardSubject(
      from: edit.live, to: edit.candidate, cluster: edit.state,
      options: RuleOptions(resolver: localNode.host?.resolver))
    guard subject.canSplitCluster else { return nil }
    return Objection(
      forcedBy: CheckName.rollbackNeedsQuorum,
      "if this change splits the cluster, it can't be rolled back: \(cause)", advice: advice
    ).risking("/etc/pve stays read-only until you repair the cluster by hand")
  }

  private func obstacle(in delivery: Delivery) -> (cause: String, advice: String)? {
    switch delivery {
    case .oneFile:
      ("without ssh, a rollback needs quorum", "make the change with ssh to all members")
    case .sharedFileOnly(let obstacle):
      ("\(obstacle)", "fix that first; to check all nodes: \(here: "corosync-edit verify")")
    case .allNodes, .whileStopped, .rejoin, .coldStart: nil
    }
  }
}
