import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// The signal by which a node tells the members that it has written the rollback file of a change.
///
/// It travels through corosync, because ssh may be what has failed. It needs no quorum, and ends
/// with the process that has raised it.
protocol RollbackSignal: Sendable {
  /// Raises the signal, unless it is raised already; the members see it a moment later.
  func raise(within limit: Duration) throws(RuntimeError)

  /// Returns the members on which the signal is raised.
  func signalingNodes(within limit: Duration) throws(RuntimeError) -> Set<NodeID>
}

/// The signal as the membership in a process group that is named after the change.
struct ProcessGroupSignal: RollbackSignal {
  private let group: any ProcessGroupClient

  /// Returns nil in a build that can't connect to corosync.
  init?(of change: EntryID) {
    // The name of the group is part of the protocol between the nodes.
    let name = "corosync-edit-rollback-\(change)"
    guard let group = RuntimeTrait.processGroup(named: name) else { return nil }
    self.group = group
  }

  func raise(within limit: Duration) throws(RuntimeError) { try group.join(within: limit) }

  func signalingNodes(within limit: Duration) throws(RuntimeError) -> Set<NodeID> {
    Set(try group.nodes(within: limit).map { NodeID(rawValue: $0) })
  }
}
