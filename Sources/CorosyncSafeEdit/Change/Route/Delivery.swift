/// The way in which a new content reaches the nodes.
package enum Delivery: Sendable, Equatable {
  /// This program replaces ``OneFile``.
  case oneFile

  /// The agent of each member replaces its file; on Proxmox VE its local copy.
  case allNodes

  /// This program replaces the shared file of Proxmox VE, so a rollback needs quorum.
  case sharedFileOnly(because: Objection)

  /// The nodes get the file while corosync is stopped, and there is no rollback.
  case whileStopped

  /// False if the user is told that the change may be impossible to roll back.
  package var promisesRollback: Bool {
    switch self {
    case .oneFile, .allNodes: true
    case .sharedFileOnly, .whileStopped: false
    }
  }

  /// What the user must know before agreeing to the change, one clause each.
  package var warnings: [String] {
    switch self {
    case .oneFile, .allNodes: []
    case .sharedFileOnly(let obstacle):
      ["if this change causes a loss of quorum, it can't be rolled back: \(obstacle)"]
    case .whileStopped:
      [
        "the old network is gone, so corosync restarts on all nodes, as does "
          + "Pacemaker if it is running or enabled"
      ]
    }
  }
}
