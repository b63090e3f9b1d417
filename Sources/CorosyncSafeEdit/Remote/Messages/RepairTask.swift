import FoundationEssentials

/// A request of a repair to a machine.
///
/// A request that replaces something first copies it to the directory `replaced/COPIES` in the state
/// directory, and returns the path of the copy.
enum RepairTask: Codable, Hashable, Sendable {
  /// Return the ``RepairFacts`` as JSON.
  case readFacts(RepairFacts.Request)

  /// Return the ``JoinProgress`` towards the nodes of this file, as JSON.
  case readJoinProgress(Data)

  /// Close the journal's unfinished changes, which ends their guards.
  case closeChanges

  /// Return the ``PortableFileAccess`` of a file, or null, as JSON.
  case readAccess(path: String)

  /// `access` applies only if the machine has no file yet.
  case replaceFile(Data, path: String, copies: String, command: String, access: PortableFileAccess?)
  case replaceKey(Data, path: String, copies: String, access: PortableFileAccess?)
  case replaceSharedFile(Data, copies: String)

  /// Copy the database of pmxcfs.
  case saveDatabase(copies: String)
  /// Store a content that the user may apply later.
  case saveEdit(Data, name: String, copies: String)
  case putPacemakerAside

  /// Kill corosync, unless it has quorum, or is no longer the one of this ``MachineState/daemonStart``.
  case killDaemon(process: Int32, start: String)

  /// Make all members of the machine's partition read their files and key files again.
  case reload
}
