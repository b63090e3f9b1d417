import CorosyncConf

/// The state of the running cluster as one node reports it, compared with that node's file.
public struct NodeComparison: Codable, Hashable, Sendable {
  let cluster: ClusterState

  /// The differences between the node's file and its running configuration, one clause each; empty
  /// if there are none.
  public internal(set) var messages: [String]

  /// True if a daemon of the node will use a value of its file only after a restart.
  let needsRestart: Bool

  /// True if a link of the node to a member is not connected.
  let hasDeadLinks: Bool

  /// The reason why the node's pmxcfs is not in the cluster, as one clause; nil if none is known.
  var pmxcfsFault: String?
}
