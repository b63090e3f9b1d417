/// The way to give quorum to the nodes that are left of a cluster, without changing the file.
///
/// votequorum never expects fewer votes than the members and the quorum device have, even if the
/// device does not cast them. Source: the daemon's `recalculate_quorum`.
package struct WayToRegainQuorum {
  /// The command that takes the device's votes away on one node, until the next reload.
  package static let silencingDevice: ShellCommand = "corosync-cmapctl -s quorum.device.votes u32 0"

  /// The votes that the members count.
  private let votes: UInt32

  /// The votes of the quorum device if it does not cast them; otherwise 0.
  private let uncastVotes: UInt32

  package init(votes: UInt32, uncastVotes: UInt32) {
    self.votes = votes
    self.uncastVotes = uncastVotes
  }

  /// The lowest number of votes that the daemon can be made to expect.
  package var leastExpected: UInt32 { votes &+ uncastVotes }

  /// True if no number of expected votes gives quorum until ``silencingDevice`` ran on every member.
  ///
  /// `isWaiting` is true if `wait_for_all` withholds quorum until all expected votes are present.
  package func isBlockedByDevice(isWaiting: Bool) -> Bool {
    guard uncastVotes > 0 else { return false }
    let hasMajority = votes > uncastVotes
    return isWaiting || !hasMajority
  }

  /// The command that lowers the expected votes.
  package var command: ShellCommand { "corosync-edit quorum expected \(votes)" }
}
