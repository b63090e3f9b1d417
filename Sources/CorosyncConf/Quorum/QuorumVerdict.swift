/// The quorum state of a partition.
public struct QuorumVerdict: Sendable, Hashable {
  /// The nodes of the group, sorted by id.
  public let nodes: [NodeID]

  /// The quorate nodes of the group: all or none, unless a device votes for some of them only.
  public let quorate: [NodeID]

  /// The votes of the nodes in the group, and of the device if it votes for them.
  public let votes: UInt32

  /// The votes that the nodes expect in this state.
  public let expectedVotes: UInt32

  /// The votes needed for quorum.
  public let quorum: UInt32

  /// True if the device votes for the group.
  public let hasDeviceVotes: Bool

  /// True if the group waits until all nodes have been present at once.
  public let waitsForAll: Bool

  /// True if all nodes of the group are quorate.
  public var isQuorate: Bool { !quorate.isEmpty && quorate.count == nodes.count }

  /// True if some nodes of the group are quorate and others are not.
  public var isDivided: Bool { !quorate.isEmpty && quorate.count < nodes.count }
}
