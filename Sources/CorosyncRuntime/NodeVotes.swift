/// The votes of a node, as it has announced them to the other members.
public struct NodeVotes: Hashable, Sendable {
  /// The votes of the node itself.
  public let count: UInt32

  /// True if the quorum device votes for the node.
  public let hasDeviceVote: Bool

  /// Creates the votes from what a node has announced.
  public init(count: UInt32, hasDeviceVote: Bool) {
    self.count = count
    self.hasDeviceVote = hasDeviceVote
  }
}
