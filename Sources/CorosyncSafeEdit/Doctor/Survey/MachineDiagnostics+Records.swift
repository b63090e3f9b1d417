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
    openChange = read(for: UnfinishedChangeCheck.self) { try Self.openChange(in: live.store) }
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

  private static func openChange(in store: ConfigurationStore) throws -> OpenChange? {
    guard let entry = try store.openEntries().first else { return nil }
    let isHeld = try store.journal.isHeldOrTakenOver(entry, clock: store.clock)
    return OpenChange(
      id: entry.id.description, isWorkedOn: isHeld,
      secondsToConfirm: entry.secondsToConfirm(at: store.clock.now()))
  }

  private static func openSeries(of live: StoreAndDaemon) throws -> OpenSeries? {
    if try live.store.journal.openSeries(of: live.store.file.realPath).isEmpty { return nil }
    var options = EditOptions()
    options.isDryRun = true
    do throws(SafeEditError) {
      try live.editor(options).refuseDuringSeries()
      return nil
    } catch {
      return switch error {
      case .unfinishedSeries: OpenSeries(description: error.seriesProgress)
      case .seriesElsewhere: OpenSeries(description: error.seriesProgress, isOwn: false)
      case .seriesBusy(let series):
        OpenSeries(description: "\"\(series.plan.purpose)\" is in progress", isWorkedOn: true)
      default: throw error
      }
    }
  }
}
