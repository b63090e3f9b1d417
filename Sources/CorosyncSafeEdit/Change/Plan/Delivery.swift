/// The way in which a new content reaches the nodes.
package enum Delivery: Sendable, Equatable {
  /// This program replaces ``OneFile``.
  case oneFile

  /// The agent of each member replaces its file; on Proxmox VE its local copy.
  case allNodes

  /// This program replaces the shared file of Proxmox VE, so a rollback needs quorum.
  case sharedFileOnly(because: Objection)

  /// A job writes the file while corosync is stopped on all nodes.
  case whileStopped

  /// The members take the change, and a repair brings the other nodes back.
  ///
  /// `steps` has the titles of all steps that are left, including those on the other nodes.
  case rejoin(effects: [String], steps: [String])

  /// A repair restarts all nodes with the file, with these effects; there is no rollback.
  case coldStart(effects: [String], steps: [String])

  /// False if the user is told that the change may be impossible to roll back.
  package var promisesRollback: Bool {
    switch self {
    case .oneFile, .allNodes, .whileStopped, .rejoin: true
    case .sharedFileOnly, .coldStart: false
    }
  }

  /// True if the cluster does not keep running, and nothing is reloaded.
  package var stopsAllNodes: Bool {
    switch self {
    case .oneFile, .allNodes, .sharedFileOnly, .rejoin: false
    case .whileStopped, .coldStart: true
    }
  }

  /// True if the change finishes a renumbering, whose outcome has its own advice for absent nodes.
  package var isOfRenumbering: Bool {
    switch self {
    case .oneFile, .allNodes, .sharedFileOnly, .whileStopped: false
    case .rejoin, .coldStart: true
    }
  }

  /// What the user must know before agreeing to the change, one clause each.
  package var warnings: [String] {
    switch self {
    case .oneFile, .allNodes, .whileStopped: []
    case .sharedFileOnly(let obstacle):
      ["if this change causes a loss of quorum, it can't be rolled back: \(obstacle)"]
    case .rejoin(let effects, _), .coldStart(let effects, _): effects
    }
  }
}
