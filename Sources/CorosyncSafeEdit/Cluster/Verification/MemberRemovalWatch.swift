import CorosyncConf

/// Follows the members that a reload removes while their corosync is still running.
///
/// They stay in the membership until the token times out. If the new expected votes are announced
/// before that, votequorum raises them to the votes of all members again, and keeps them there. The
/// remaining nodes can then lack quorum until a second reload. Source: the daemon's
/// `recalculate_quorum`.
struct MemberRemovalWatch {
  /// The time in which an announcement that has waited for the new membership arrives.
  private static let timeToAnnounce = Duration.seconds(2)

  /// The nodes that the reload takes out of the file.
  private let unlisted: Set<NodeID>

  /// Those of them that were seen as members.
  private var removed: Set<NodeID>
  private let content: Configuration

  /// The time since which the removed nodes are gone; nil while one of them is a member.
  private var goneSince: Duration?

  /// Creates the watch for a reload of `content` over `former`; `before` is the cluster until then.
  init(of content: Configuration, over former: Configuration, before: ClusterState?) {
    unlisted = former.nodeIDs.subtracting(content.nodeIDs)
    removed = unlisted.intersection(before?.peers ?? [])
    self.content = content
  }

  /// True if the reload removes a node that is a member.
  var removesMember: Bool { !removed.isEmpty }

  /// Notes a state; returns true once the removed nodes have left, and the votes are final.
  mutating func isSettled(in state: ClusterState, at time: Duration) -> Bool {
    // A rollback can remove a node that has joined only after the change.
    removed.formUnion(unlisted.intersection(state.peers))
    guard removed.isDisjoint(with: state.joinedIDs) else { return false }
    let start = goneSince ?? time
    goneSince = start
    return !needsReload(in: state) || time - start > Self.timeToAnnounce
  }

  /// True if the removed nodes have left, and their votes are still expected.
  func needsReload(in state: ClusterState) -> Bool {
    guard removesMember, removed.isDisjoint(with: state.joinedIDs) else { return false }
    return state.expectsMoreVotes(than: content)
  }
}

extension ClusterState {
  fileprivate var peers: Set<NodeID> { joinedIDs.subtracting([localNode]) }

  /// True if the daemon expects more votes than a content gives, although it has no other members.
  func expectsMoreVotes(than content: Configuration) -> Bool {
    guard let quorum, joinedIDs.isSubset(of: content.nodeIDs) else { return false }
    return quorum.expectedVotes > QuorumSettings(content).count.expectedVotes
  }
}
