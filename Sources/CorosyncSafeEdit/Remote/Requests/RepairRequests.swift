import CorosyncStore
import FoundationEssentials

// The requests of a repair. One that replaces something first copies it to the directory
// `replaced/COPIES` in the state directory.

/// The reply to a request that saves something.
struct SavedCopy: Codable, Sendable {
  /// Nil if there was nothing to save.
  let path: String?
}

struct RepairFile: NodeRequest {
  typealias Reply = SavedCopy

  let file: Data
  let path: String
  let copies: String
  let command: String

  /// This applies only if the machine has no file yet.
  let access: PortableFileAccess?
}

struct RepairKey: NodeRequest {
  typealias Reply = SavedCopy

  let key: Data
  let path: String
  let copies: String
  let access: PortableFileAccess?
}

struct RepairSharedFile: NodeRequest {
  typealias Reply = SavedCopy

  let file: Data
  let copies: String

  var limit: Duration { Pmxcfs.lockLifetime + .seconds(30) }
  var awaited: AwaitedReply { .work("the lock of /etc/pve/corosync.conf") }
}

/// Copies the database of pmxcfs.
struct SaveDatabase: NodeRequest {
  typealias Reply = SavedCopy

  let copies: String
}

/// Stores a content that the user may apply later; returns its path.
struct SaveEdit: NodeRequest {
  typealias Reply = String

  let file: Data
  let name: String
  let copies: String
}

/// Moves Pacemaker's configuration away, because it is from another cluster.
struct PutPacemakerAside: NodeRequest {
  typealias Reply = SavedCopy
}

/// Closes the journal's unfinished changes, which ends their guards.
struct AbandonChanges: NodeRequest {}

/// Kills corosync, unless it has quorum, or is no longer the one of this ``MachineState/daemonStart``.
struct KillDaemon: NodeRequest {
  let process: Int32
  let start: String
}

/// Makes all members of the machine's partition read their files and key files again.
struct ReloadPartition: NodeRequest {}
