/// The state of the running cluster as one node reports it.
public struct NodeSight: Codable, Hashable, Sendable {
  /// The `config_version` that the node's corosync has loaded; nil if its configuration has none.
  public let version: UInt64?

  /// True if the node sees a quorum; nil if no quorum provider is loaded.
  public let isQuorate: Bool?

  /// The nodeids of the members that the node sees, including its own, in ascending order.
  public let members: [UInt32]

  /// The differences between the node's file and its running configuration, one clause each; empty
  /// if there are none.
  public internal(set) var messages: [String]

  /// True if a daemon of the node will use a value of its file only after a restart; nil means false.
  var needsRestart: Bool?

  /// True if the node's corosync runs with `two_node`; nil if that is unknown.
  var hasTwoNode: Bool?

  /// True if a link of the node to a member is not connected; nil means false.
  var hasDeadLinks: Bool?

  /// The reason why the node's pmxcfs is not in the cluster, as one clause; nil if none is known.
  var pmxcfsFault: String?

  /// The name of an open change on which no program is working on the node.
  var unattendedChange: String?
}
