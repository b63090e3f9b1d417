import CorosyncStore
import SystemPackage

extension ChangeRecovery {
  /// Returns the unfinished changes of the shared file while this node's corosync is stopped.
  ///
  /// The store then has the local copy, and what `/etc/pve` shows may be outdated. So these changes
  /// stay open, unless `isKeeping` closes them.
  func changesOfSharedFile(isKeeping: Bool) throws(StoreError) -> [Recovery] {
    guard cluster == nil, let shared = store.sharedFile else { return [] }
    let open = try store.journal.openEntriesOfAllFiles().filter { $0.file == shared }
    guard isKeeping else { return open.map { Recovery(entry: $0, result: .waitingForOthers) } }
    for entry in open { try store.journal.close(entry, note: "closed without verification") }
    return open.map { Recovery(entry: $0, result: .kept(reasons: [])) }
  }
}
