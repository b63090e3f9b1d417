/// A cluster in trouble, on which an ``AdviceFollower`` works.
public protocol AdvisedCluster {
  /// False for a command that this cluster can't carry out, such as one that opens an editor.
  func canRun(_ command: TypedCommand) -> Bool

  /// Runs a command, agrees to its question, and waits until the cluster has settled.
  func run(_ command: TypedCommand) throws -> AdviceFollower.Reply

  /// Returns a value that is equal whenever files, keys, daemons and unfinished work are.
  func state() throws -> AnyHashable

  /// Returns what is wrong, as the machines themselves show it; empty for a healthy cluster.
  func faults() throws -> [String]

  /// Returns the reasons why the living nodes are not a whole cluster; empty if they are.
  func shortfalls() throws -> [String]

  /// Looks at the machines; `desk` is the one on which the cause was printed.
  func presence(of cause: NamedCause, seenFrom desk: String) -> CausePresence

  /// Fixes outside causes by hand, and waits until the cluster has settled.
  func fix(_ causes: [NamedCause], seenFrom desk: String)

  /// Returns the nodes that ssh reaches from a machine, and that run corosync in another partition.
  func runningPeers(outsidePartitionOf desk: String) -> [String]

  /// Connects a node again that was only unplugged; returns the losses, or nil if there is no such node.
  ///
  /// `stopsFirst` returns true for a node on which the operator stops corosync before that.
  func reconnectUnpluggedNode(stopsFirst: (_ node: String) -> Bool) -> [Loss]?

  /// Replaces the placeholders in an output for which the operator knows a value.
  func fillingPlaceholders(in output: String, on desk: String) -> String
}

/// What an operator finds who goes to look for a ``NamedCause``.
public enum CausePresence: Sendable {
  case absent, fixable

  /// It is true, but is meant to be so, or can't be changed, such as a machine that is dead for good.
  case permanent
}
