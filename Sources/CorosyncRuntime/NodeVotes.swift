/// The votes of a node, as it has announced them to the other members.
package struct NodeVotes: Hashable, Sendable {
  /// The votes of the node itself.
  package let count: UInt32

  /// True if the quorum device votes for the node.
  package let hasDeviceVote: Bool

  package init(count: UInt32, hasDeviceVote: Bool) {
    self.count = count
    self.hasDeviceVote = hasDeviceVote
  }
}
