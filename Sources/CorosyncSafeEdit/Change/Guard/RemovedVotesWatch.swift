import CorosyncConf
import CorosyncStore

/// Makes the second reload of a ``MemberRemovalWatch`` for a guard, whose command has not made it.
///
/// The removed member may leave only seconds after the nodes have settled, so the guard keeps looking.
struct RemovedVotesWatch: ReadsLocalNode {
  let localNode: LocalNode

  /// False if neither the change nor its rollback removes a node, and after the reload.
  private var isWatching = false

  init(of entry: JournalEntry, on node: LocalNode) {
    localNode = node
    let contents = [RecordedContent.old, .new].compactMap {
      try? store.journal.content($0, of: entry)
    }
    isWatching = Set(contents.map { configuration($0).nodeIDs }).count > 1
  }

  /// Reloads if this node's daemon expects more votes than the file that all members run.
  mutating func reloadIfNeeded(_ cluster: any ClusterRuntime) {
    guard isWatching, let file = try? store.ownCopy().read().bytes,
      let state = try? cluster.state(within: .seconds(5)),
      state.expectsMoreVotes(than: configuration(file))
    else { return }
    // With `expected_votes_tracking` no reload helps, so only one that has failed is repeated.
    isWatching = (try? cluster.reload(within: .seconds(10))) == nil
  }
}
