import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// What a node tells the members with a ``RollbackSignal``.
///
/// The raw values are part of the protocol between the nodes.
enum RollbackSignalKind: String, Sendable {
  /// The node has written its rollback file.
  case written = "rollback"

  /// The node's guard finds the rollback unsafe.
  case hold
}

/// A signal by which a node tells the members about the rollback of a change.
///
/// It travels through corosync, because ssh may be what has failed. It needs no quorum, and ends
/// with the process that has raised it.
protocol RollbackSignal: Sendable {
  /// Raises the signal, unless it is raised already; the members see it a moment later.
  func raise(within limit: Duration) throws(RuntimeError)

  /// Ends the signal, if this object has raised it.
  func withdraw(within limit: Duration) throws(RuntimeError)

  /// Returns the members on which the signal is raised.
  func signalingNodes(within limit: Duration) throws(RuntimeError) -> Set<NodeID>
}

/// The signal as the membership in a process group that is named after the change.
struct ProcessGroupSignal: RollbackSignal {
  private let group: any ProcessGroupClient

  /// Returns nil in a build that can't connect to corosync.
  init?(_ kind: RollbackSignalKind, of change: EntryID) {
    // The name of the group is part of the protocol between the nodes.
    let name = "corosync-edit-\(kind.rawValue)-\(change)"
    guard let group = RuntimeTrait.processGroup(named: name) else { return nil }
    self.group = group
  }

  func raise(within limit: Duration) throws(RuntimeError) { try group.join(within: limit) }

  func withdraw(within limit: Duration) throws(RuntimeError) { try group.leave(within: limit) }

  func signalingNodes(within limit: Duration) throws(RuntimeError) -> Set<NodeID> {
    Set(try group.nodes(within: limit).map { NodeID(rawValue: $0) })
  }
}
