import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials

extension NodeFileAndOpenChanges {
  /// Reads the file that a node's daemon uses, which on Proxmox VE is its local copy.
  static func read(from live: StoreAndDaemon) throws -> (Self, Snapshot) {
    let editor = live.editor().reader
    let journal = live.store.journal
    let open = try editor.openEntries()
    let store = try live.store.ownCopy()
    let snapshot = try store.read()
    let entries = try journal.list().entries
    let confirmedByForce = entries.prefix(1).map(\.id).first(where: journal.wasConfirmedByForce)
    let series = try editor.openSeries().first.map { series in
      ReportedOpenSeries(
        id: "\(series.id)", purpose: series.plan.purpose,
        isHeld: try journal.isHeldByLivingProcess(series))
    }
    let hasRecordsToSettle =
      try !open.isEmpty || !journal.openSeries(of: live.store.file.realPath).isEmpty
      || !journal.damagedSeries().isEmpty

    let files = NodeFileAndOpenChanges(
      file: Data(snapshot.bytes), addresses: live.machine.addresses.map { "\($0)" },
      keyFile: editor.options.host?.keyDigest(of: editor.configuration(snapshot.bytes)),
      nextNumber: (entries.first?.id.number ?? 0) + 1,
      highestVersion: live.store.highestRollbackVersion(among: entries),
      open: try open.first(where: \.isOfAllNodes).map { try NodeOpenChange($0, in: live) },
      series: series, hasRecordsToSettle: hasRecordsToSettle,
      lastKeptChange: entries.first(where: \.isKept)?.id.description,
      isOfProxmox: store.isOfProxmox, assignedAddresses: live.machine.network.addresses,
      confirmedByForce: confirmedByForce?.description,
      obstacleToGuardAtBoot: live.machine.guardUnit?.obstacle(for: journal.directory.path))
    return (files, snapshot)
  }
}

extension JournalEntry {
  /// True for a user's change that has ended with its new content.
  fileprivate var isKept: Bool {
    change.undoes == nil && (stage == .verified || stage == .completed)
  }
}

extension NodeOpenChange {
  fileprivate init(_ entry: JournalEntry, in live: StoreAndDaemon) throws {
    // The recorded content that the file has now; nil if someone else has replaced the file.
    let content = try live.store.liveContent(of: entry).content
    guard let state = try live.cluster?.state(within: LocalDaemonProcess.askLimit) else {
      throw NodeRefusal(live.reasonForNoCluster ?? "no cluster")
    }
    let rule = content.map { GuardRule(entry, file: $0, state) }
    let action = rule?.action
    let offline = entry.change.members?.filter { !state.joinedIDs.contains(NodeID(rawValue: $0)) }
    // A node that has recorded the change as final waits for no decision.
    let seconds = entry.stage == .stands ? nil : entry.secondsToConfirm(at: live.store.clock.now())
    let update = SharedFileUpdate(store: live.store)
    let isSharedFileDue = content.map { update.isDue(for: $0, of: entry) } ?? true
    let isDecided = action == .commit || action == .end
    self.init(
      entry: entry.id.description, secondsToConfirm: seconds,
      isGuarded: entry.process.command == ChangeGuard.command, isNew: content == .new,
      isCommitted: entry.stage == .stands, isAtRest: isDecided && !isSharedFileDue,
      process: entry.process.id,
      offlineNodes: rule?.waitsOnlyForOfflineNodes == true ? offline : nil,
      isSharedFileDue: isSharedFileDue)
  }
}
