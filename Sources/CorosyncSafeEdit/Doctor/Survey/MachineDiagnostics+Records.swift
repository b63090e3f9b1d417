import CorosyncConf
import CorosyncStore
import SystemPackage

/// The diagnostics about unfinished changes, which come from the journal.
extension MachineDiagnostics {
  /// Returns nil if the journal can't be opened, or if a hung `/etc/pve` would block that.
  ///
  /// A missing corosync.conf is no failed read, because it has a check of its own.
  mutating func openStore() -> StoreAndDaemon? {
    if proxmox?.isDead == true { return nil }
    return read(for: UnfinishedChangeCheck.self) {
      do {
        return try StoreAndDaemon(path: nil, command: "corosync-edit doctor")
      } catch StoreError.call(let failure) where failure.errno == .noSuchFileOrDirectory {
        return nil
      }
    }
  }

  mutating func readRecords(of live: StoreAndDaemon) {
    openChange = read(for: UnfinishedChangeCheck.self) { try Self.openChange(of: live) }
    openSeries = read(for: UnfinishedChangeCheck.self) { try Self.openSeries(of: live) }
    unreadableRecords = Self.unreadableRecords(in: live.store)
  }

  private static func unreadableRecords(in store: ConfigurationStore) -> Objection? {
    do {
      _ = try store.openEntries()
      _ = try store.journal.openSeries(of: store.file.realPath)
      _ = try JobFolder(in: store.journal.directory, clock: store.clock).record()
      return nil
    } catch {
      return Objection(error)
    }
  }

  private static func openChange(of live: StoreAndDaemon) throws -> OpenChange? {
    let store = live.store
    guard let entry = try store.openEntries().first else { return nil }
    let isWorkedOn = try store.journal.isHeldOrTakenOver(entry, clock: store.clock)
    let now = store.clock.now()
    let work = entry.awaitsConfirmation(at: now) ? live.editor().reader.unconfirmedWork(entry) : nil
    return OpenChange(
      id: entry.id.description, isWorkedOn: isWorkedOn,
      secondsToConfirm: entry.secondsToConfirm(at: now), holdReasons: work?.holdReasons,
      hasOfflineNodes: work?.hasOfflineNodes, decisions: work?.decisions,
      rollbackVersion: entry.change.rollbackVersion.flatMap { UInt64($0) })
  }

  private static func openSeries(of live: StoreAndDaemon) throws -> OpenSeries? {
    if try live.store.journal.openSeries(of: live.store.file.realPath).isEmpty { return nil }
    guard let work = try live.editor().reader.unfinishedSeries(), work.kind == .series else {
      return nil
    }
    let isOwn = work.otherNode == nil
    return OpenSeries(
      description: work.description, isWorkedOn: isOwn && work.state == .running, isOwn: isOwn,
      isRollingBack: work.state == .rollingBack)
  }
}
