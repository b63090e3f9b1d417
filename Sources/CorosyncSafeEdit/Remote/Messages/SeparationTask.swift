/// A request to a node of Proxmox VE that is to stand alone.
enum SeparationTask: Codable, Hashable, Sendable {
  /// Return the ``SeparationFacts`` as JSON.
  case readFacts

  /// Return the ``SeparationBackup`` of this name as JSON.
  case readBackup(name: String)

  /// Copy the database of pmxcfs, `corosync.conf`, this key file and the HA files.
  case backUp(name: String, keyPath: String)

  /// Take `corosync.conf` out of pmxcfs, and rename the files of corosync, which must be stopped.
  ///
  /// This is one request, because root can't log in while pmxcfs is stopped. It is completed even
  /// if the program that sent it dies.
  case standAlone(keyPath: String)
}

/// The directory with the copies of a node's files from before its separation.
struct SeparationBackup: Codable {
  let path: String
  let isComplete: Bool
}
