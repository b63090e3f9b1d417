import CorosyncConf
import CorosyncStore

extension SafeEditor {
  /// Returns the reason why this node's pmxcfs is not in the cluster; nil if none is known, and
  /// without Proxmox VE.
  func ownPmxcfsFault() -> String? {
    guard var pmxcfs = localMachine.pmxcfsState() else { return nil }
    // A corosync that does not answer is a problem of its own.
    pmxcfs.awaitJoin { (try? clusterState())?.quorum?.isQuorate == true }
    return pmxcfs.absence?.message
  }
}

extension EditContext {
  /// Waits until the shared file is up to date, if this node's corosync has just started.
  ///
  /// Returns false if the file stays read-only although corosync has quorum.
  @discardableResult
  func awaitOwnPmxcfs() -> Bool {
    guard store.isOfProxmox, cluster != nil, let machine = localNode.setup.machine else {
      return true
    }
    return machine.awaitPmxcfs()
  }
}

extension Objection {
  static var pmxcfsNotJoined: Objection {
    Objection(
      message: "\(PmxcfsState.Absence.notJoined.message), so /etc/pve is read-only",
      referral: .cause)
  }
}
