import CorosyncConf
import CorosyncStore

extension SafeEditor {
  /// Returns the reason why this node's pmxcfs is not in the cluster; nil if none is known, and
  /// without Proxmox VE.
  func ownPmxcfsFault() -> String? {
    guard var pmxcfs = PmxcfsState.here() else { return nil }
    // A corosync that does not answer is a problem of its own.
    pmxcfs.awaitJoin { (try? clusterState())?.quorum?.isQuorate == true }
    return pmxcfs.absence?.message
  }
}

extension EditContext {
  /// Waits until the shared file is up to date, if this node's corosync has just started.
  func awaitOwnPmxcfs() {
    if store.isOfProxmox, cluster != nil { options.machine?.awaitPmxcfs() }
  }
}
