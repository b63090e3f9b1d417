import CorosyncConf
import CorosyncStore

/// A change of the encryption whose program ended before it removed the ``ShortTimers``.
struct InterruptedEncryptionChange {
  let command: String

  /// The content before the change.
  let before: Configuration

  /// The content that it wrote, with the timers.
  let after: Configuration

  /// Returns nil if the file has no such timers, or if the journal does not show who added them.
  ///
  /// The timers do no harm, so they just stay if the journal can't be read.
  init?(leaving live: Configuration, in store: ConfigurationStore) {
    guard live.hasShortTimers, let entries = try? store.entries() else { return nil }
    for entry in entries where !entries.contains(where: entry.fetchesResult) {
      guard let oldBytes = try? store.journal.oldBytes(of: entry.id),
        let newBytes = try? store.journal.newBytes(of: entry.id)
      else { return nil }
      let old = Configuration(live.document.withContent(oldBytes))
      if old.hasShortTimers { continue }
      let new = Configuration(live.document.withContent(newBytes))
      guard ShortTimers.isAdded(from: old, to: new) else { return nil }
      command = entry.change.command
      before = old
      after = new
      return
    }
    return nil
  }
}

extension JournalEntry {
  /// True if this entry only gave one node a content of a change of all nodes, as `sync` does.
  fileprivate func fetchesResult(of other: JournalEntry) -> Bool {
    !isOfAllNodes && other.isOfAllNodes
      && [other.change.newVersion, other.change.rollbackVersion].contains(change.newVersion)
  }
}
