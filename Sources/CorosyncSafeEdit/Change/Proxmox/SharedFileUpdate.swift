import CorosyncConf
import CorosyncStore

/// Gives the shared file of Proxmox VE the content that the nodes run from their local copies.
///
/// pmxcfs leaves a copy alone that has the same bytes or a higher `config_version`. So the update
/// causes no reload, and any node may make it at any time, even twice.
struct SharedFileUpdate {
  /// The time that an update may take to reach another node, on a network that loses packets.
  private static let timeToArrive = Duration.seconds(15)

  let store: ConfigurationStore

  /// Waits until this node's shared file is as new as its local copy; false if that takes too long.
  ///
  /// A write returns once the writer's own pmxcfs has applied it. The others get it later.
  func awaitArrival() throws(StoreError) -> Bool {
    guard store.backend.distributes else { return true }
    let awaited = Self.version(of: try store.ownCopy().read().bytes)
    let hasArrived = try store.clock.poll(every: .milliseconds(50), within: Self.timeToArrive) {
      () throws(StoreError) in Self.version(of: try store.read().bytes) >= awaited ? true : nil
    }
    return hasArrived ?? false
  }

  /// True if the shared file is older than a content of a change, or can't be read.
  func isDue(for content: RecordedContent, of entry: JournalEntry) -> Bool {
    guard content != .old, store.forNextStart.isOfProxmox else { return false }
    guard let shared = try? SharedFile(of: store)?.read().bytes,
      let bytes = try? store.journal.content(content, of: entry), let known = try? known(to: entry)
    else { return true }
    return Self.version(of: shared) < Self.version(of: bytes) && known.contains(shared)
  }

  /// Returns the contents that a change may replace; any other is somebody's edit, and must stay.
  private func known(to entry: JournalEntry) throws(StoreError) -> [[UInt8]] {
    [try store.journal.content(.old, of: entry), try store.journal.content(.new, of: entry)]
  }

  /// Writes a content of a change to the shared file, unless that is as new; needs quorum.
  ///
  /// - Returns: False if the file has another content, which somebody has written since.
  @discardableResult
  func write(
    _ content: RecordedContent, of entry: JournalEntry, waiting limit: Duration
  ) throws(StoreError) -> Bool {
    guard content != .old, store.forNextStart.isOfProxmox else { return true }
    let known = try known(to: entry)
    let isLaterStep =
      try store.hasChange(ofJob: entry.change.job, besides: entry.id)
      || entry.change.seriesStep?.isFirst == false
    // The backup should hold the content from before the command. So it is not replaced at a later
    // step, nor with the new content of a change that is being rolled back.
    return try write(
      store.journal.content(content, of: entry), as: entry.id, waiting: limit,
      replaces: known.contains, keepsBackup: { isLaterStep || $0 == known.last })
  }

  /// Writes any bytes in the same way.
  ///
  /// Both closures get the present content of the shared file. `replaces` says if it may be
  /// replaced, and `keepsBackup` if the existing backup stays as it is.
  func write(
    _ bytes: [UInt8], as id: EntryID, waiting limit: Duration, replaces: ([UInt8]) -> Bool,
    keepsBackup: ([UInt8]) -> Bool
  ) throws(StoreError) -> Bool {
    guard let file = try SharedFile(of: store) else { return true }
    var snapshot = try file.read()
    if Self.version(of: snapshot.bytes) < Self.version(of: bytes) {
      try file.lock(waiting: limit, isPatient: false)
      defer { file.unlock() }
      snapshot = try file.read()
      if Self.version(of: snapshot.bytes) < Self.version(of: bytes), replaces(snapshot.bytes) {
        try file.replace(snapshot, with: bytes, as: id, keepingBackup: keepsBackup(snapshot.bytes))
        return true
      }
    }
    return snapshot.bytes == bytes
  }

  private static func version(of bytes: [UInt8]) -> UInt64 {
    ProxmoxVersion(firstIn: bytes)?.value ?? 0
  }
}
