import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// Looks with ssh for a node that has rolled back a change of the encryption while it was cut off.
///
/// After any other change such a node rejoins, and the members follow its `config_version`. With
/// another encryption it can't, so both sides would wait for each other without end.
struct UnheardRollbackSearch: ReadsLocalNode {
  private static let shortestPause = Duration.seconds(15)

  let localNode: LocalNode
  private let reach: NodeReach?

  /// The uptime at which nodes were first missed, and that of the next search.
  private var start: Duration?
  private var next = Duration.zero

  init(localNode: LocalNode, reach: NodeReach?) {
    self.localNode = localNode
    self.reach = reach
  }

  /// Returns true if a search is due, and finds the rollback content on a node that is no member.
  mutating func findsRollback(of entry: JournalEntry, in state: ClusterState) -> Bool {
    guard let start else {
      start = clock.uptime()
      next = clock.uptime() + Self.shortestPause
      return false
    }
    guard clock.uptime() >= next else { return false }
    // A record that can't be read now is read again in the next search.
    let isFound = (try? search(entry, state)) ?? false
    // The pauses grow, because a node may be offline for days, and ssh may fail without the user.
    next = clock.uptime() + max(Self.shortestPause, (clock.uptime() - start) / 4)
    return isFound
  }

  private func search(_ entry: JournalEntry, _ state: ClusterState) throws(StoreError) -> Bool {
    let new = configuration(try store.journal.content(.new, of: entry))
    let rollback = try store.journal.content(.rollback, of: entry)
    guard new.encryptsDifferently(than: configuration(rollback)), let reach else {
      return false
    }
    let missing = new.nodes(in: entry.nodes.subtracting(state.joinedIDs))
    let reached = reach.connect(
      to: missing, from: state.localNode, state: store.journal.directory.path)
    return reached.group.ask(Settle(), within: .seconds(5)).contains {
      $0.answer.reply?.file.elementsEqual(rollback) == true
    }
  }
}
