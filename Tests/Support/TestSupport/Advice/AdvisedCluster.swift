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
}
