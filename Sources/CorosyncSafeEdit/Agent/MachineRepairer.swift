import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The part of a ``MachineAgent`` that carries out ``RepairTask``s.
///
/// Unlike a change, it needs no file, no running corosync and no pmxcfs.
struct MachineRepairer {
  /// The number of the journal's changes that a repair looks at.
  private static let changeLimit = 12

  /// The size in bytes above which a content of the journal is left out, so that all fit in a message.
  private static let contentLimit = 1 << 20

  /// The seconds after which a change that a program still holds counts as stalled.
  private static let stallSeconds = 180

  let machine: any JobMachineEnvironment
  let state: StateDirectory

  private var files: any FileSystem { state.fileSystem }

  /// Carries out a request; returns its output.
  func perform(_ task: RepairTask) throws -> Data {
    // Where the task has saved what it replaces; that is the output of all tasks that write.
    var savedPath: String?
    switch task {
    case .readFacts(let request): return try JSONEncoder().encode(facts(request))
    case .readJoinProgress(let file):
      return try JSONEncoder().encode(joinProgress(in: Configuration(ofClusterNode: file)))
    case .closeChanges: try closeChanges()
    case .readAccess(let file):
      return try JSONEncoder().encode(
        files.fileAccess(at: FilePath(file)).map(PortableFileAccess.init))
    case .replaceFile(let bytes, let file, let copies, let command, let access):
      savedPath = try save(FilePath(file), as: "corosync.conf", in: copies)
      try write(Array(bytes), to: FilePath(file), by: command, access: access?.here)
    case .replaceKey(let key, let file, let copies, let access):
      savedPath = try save(FilePath(file), as: "authkey", in: copies)
      let place = try tolerating(.noSuchFileOrDirectory, try files.resolve(FilePath(file)))
      try files.putKey(Array(key), at: place ?? FilePath(file), access: access?.here)
    case .replaceSharedFile(let bytes, let copies):
      savedPath = try replaceSharedFile(with: Array(bytes), copies: copies)
    case .saveDatabase(let copies):
      savedPath = try save(Pmxcfs.database, as: "config.db", in: copies)
      _ = try save(FilePath("\(Pmxcfs.database)-wal"), as: "config.db-wal", in: copies)
    case .saveEdit(let bytes, let name, let copies):
      savedPath = try writeCopy(Array(bytes), as: name, in: copies)
    case .putPacemakerAside: savedPath = try machine.putPacemakerAside()
    case .killDaemon(let process, let start): try killDaemon(process, of: start)
    case .reload:
      guard try machine.daemon?.reload(within: .seconds(20)) == .accepted else {
        throw NodeRefusal("corosync did not accept the reload")
      }
    }
    return Data((savedPath ?? "").utf8)
  }

  /// Kills corosync, after checking again what may have changed since the plan.
  private func killDaemon(_ process: Int32, of start: String) throws {
    if let reason = machine.workloads().reasonAgainstKill {
      throw NodeRefusal("corosync was not killed, because \(reason)")
    }
    let report = machine.report()
    guard report.daemonStart == start, start.hasPrefix("\(process)@") else {
      throw NodeRefusal("corosync was not killed, because it has ended meanwhile")
    }
    // A daemon that stalls often gives no answer for longer than a query waits, so its logs decide.
    let hasHadQuorum = report.configuration.flatMap { QuorumSinceBoot.here($0.logging.settings) }
    guard hasHadQuorum == false, report.cluster?.isQuorate != true else {
      throw NodeRefusal("corosync was not killed, because it may have quorum by now")
    }
    machine.end(process)
  }

  private func process(_ command: String = NodeAgent.command) -> ProcessFacts {
    ProcessFacts(id: machine.identity.process, command: command, node: machine.identity.host)
  }

  private var journal: Journal {
    Journal(directory: state, process: process(), clock: machine.clock)
  }

  /// Returns the changes of the file that corosync reads, or of the shared file; newest first.
  private func entries() throws -> [JournalEntry] {
    let path = FilePath(machine.daemonFile)
    let paths = [path, try? files.resolve(path), Pmxcfs().sharedFile]
    return try journal.list().entries.filter { paths.contains($0.file) }
  }
}

// MARK: Reading

extension MachineRepairer {
  /// The most host names that are looked up: those of 32 nodes on 8 links.
  private static let nameLimit = 256

  private func facts(_ request: RepairFacts.Request) throws -> RepairFacts {
    var facts = RepairFacts()
    let running = machine.daemon.flatMap {
      try? RunningConfiguration.read(
        from: $0, release: .newest, within: LocalDaemonProcess.askLimit)
    }
    if let running { addLoadedKeys(of: running, to: &facts) }
    let isRunning = running != nil
    // A daemon that has not answered is not asked again.
    let daemon = isRunning ? machine.daemon : nil
    let cluster = try? daemon?.state(within: LocalDaemonProcess.askLimit)
    if let cluster { addMembership(of: cluster, to: &facts) }

    let entries = try entries()
    let lastVerified = entries.first { $0.stage == .verified }
    for path in request.keyPaths.sorted() {
      facts.keys[path] = key(at: path, after: lastVerified, isRunning: isRunning)
    }

    let resolver = request.isPreliminary == true ? machine.impatientResolver : machine.resolver
    if let resolver {
      addLookups(for: request, by: resolver, isRunning: isRunning, to: &facts)
    }
    if let file = running?.configuration, file.hasHostNames, let cluster {
      resolver?.prefetch(file.hostNames)
      addAddresses(cluster.addressesInUse(for: file, by: daemon), of: file, resolver, to: &facts)
    }
    facts.unroutable = request.routeTargets?.sorted().filter(lacksRoute)
    facts.probes = request.paths.map(machine.probe)

    facts.changes = entries.prefix(Self.changeLimit).compactMap(change)
    facts.openChange = try entries.first(where: \.isOpen).map { try state(of: $0, in: cluster) }
    facts.proxmox = proxmox()
    // If the record can't be read, that is ignored here, since the state of the machine reports it.
    facts.logins = try? JobFolder(in: state, clock: machine.clock).record()?.logins
    facts.hasRemovedFile = !files.isMissing(FilePath("\(LocalDaemonProcess.defaultFile).removed"))
    return facts
  }

  /// Adds what corosync has loaded, and the backup files from which it may have loaded that.
  private func addLoadedKeys(of running: RunningConfiguration, to facts: inout RepairFacts) {
    facts.running = Data(running.keys.document.bytes)
    facts.isMapDamaged = running.isDamaged
    facts.observed = running.observed
    let paths = [FilePath(LocalDaemonProcess.defaultFile), Pmxcfs().sharedFile]
    let backups = paths.compactMap(files.backup).filter { $0.count <= Self.contentLimit }
    facts.backups = backups.map { Data($0) }
  }

  private func addMembership(of cluster: ClusterState, to facts: inout RepairFacts) {
    facts.highestMemberVersion = cluster.joined.compactMap(\.configVersion).max()
    guard let quorum = cluster.quorum else { return }
    facts.votes = RepairFacts.Votes(
      total: quorum.totalVotes, expected: quorum.expectedVotes, needed: quorum.quorum,
      device: quorum.device?.rawValue)
  }

  private func addLookups(
    for request: RepairFacts.Request, by resolver: Resolver, isRunning: Bool,
    to facts: inout RepairFacts
  ) {
    let names = Array(request.hostNames.sorted().prefix(Self.nameLimit))
    // The nodelists are looked up to predict the time of a reload, which needs a running daemon.
    var nodelists: [[String]] = []
    if isRunning, let requested = request.nodelists { nodelists = Array(requested) }
    let lookups = NameLookups(of: names, nodelists: nodelists, by: resolver)
    facts.lookups = lookups
    facts.names = lookups.addresses
  }

  private func lacksRoute(to target: String) -> Bool {
    guard let address = IPAddress(target) else { return false }
    return !machine.hasRoute(to: address)
  }

  private func joinProgress(in file: Configuration) -> JoinProgress {
    guard let daemon = machine.daemon else { return JoinProgress() }
    guard let state = try? daemon.state(within: .seconds(1)) else {
      return JoinProgress(isRunning: true)
    }
    return JoinProgress(
      isRunning: true, members: Set(state.joined.map(\.id.rawValue)),
      connected: Set(machine.connectedPeers(in: file).map(\.rawValue)))
  }

  /// Returns the facts about a key file; nil if it is missing, unreadable or too short.
  ///
  /// `verified` is the last change whose reload was verified.
  private func key(at path: String, after verified: JournalEntry?, isRunning: Bool)
    -> RepairFacts.Key?
  {
    guard let key = try? files.contentIfPresent(of: FilePath(path)),
      key.count >= HostFacts.KeyFile.minimum
    else { return nil }
    let version = verified.flatMap { self.version(of: $0, ifLoadedWithKeyAt: path) }
    // corosync has read the present key, either at that reload or at its start.
    let wasRead = version != nil || !machine.hasChangedSinceDaemonStart(path)
    return RepairFacts.Key(
      checksum: Checksum(key).text, isInUse: isRunning && wasRead, verifiedVersion: version)
  }

  /// Returns the `config_version` of a change whose reload has read a key file as it is now.
  private func version(of change: JournalEntry, ifLoadedWithKeyAt path: String) -> UInt64? {
    // The journal gets the new content before corosync reloads. So if the key file is older than
    // that record, the reload has read it.
    let content = journal.path(of: change.id).appending(RecordedContent.new.rawValue)
    guard let keyTime = machine.changeTime(of: path),
      let recordTime = try? files.status(at: content).modified, keyTime < recordTime,
      let bytes = try? journal.newBytes(of: change.id)
    else { return nil }
    let file = Configuration(Document(ofClusterNode: bytes))
    return file.keyPath == path ? file.version : nil
  }

  private func addAddresses(
    _ inUse: AddressTable, of file: Configuration, _ resolver: Resolver?,
    to facts: inout RepairFacts
  ) {
    let locations = file.locations(seenFrom: [.init(node: nil, inUse: inUse, resolver: resolver)])
    facts.usesOldAddresses = locations.contains(where: \.isOutdated)
    var addresses: [Int: [Int: String]] = [:]
    for location in locations {
      let node = Int(location.node.rawValue)
      let link = Int(location.link.rawValue)
      addresses[node, default: [:]][link] = location.inUse.first?.description
    }
    facts.addressesInUse = addresses
  }

  private func change(_ entry: JournalEntry) -> RepairFacts.Change? {
    guard let old = try? journal.oldBytes(of: entry.id),
      let new = try? journal.newBytes(of: entry.id), max(old.count, new.count) <= Self.contentLimit
    else { return nil }
    let result: RepairFacts.Change.Result =
      switch entry.stage {
      case .verified, .stands: .verified
      case .rolledBack: .rolledBack
      // A change that nobody has confirmed is bound to be rolled back, unless that is held.
      default: isUnconfirmed(entry) && entry.holdReasons == nil ? .rolledBack : .other
      }
    let overruled = journal.wasConfirmedByForce(entry.id) ? entry.change.wayBackVersion : nil
    return RepairFacts.Change(
      old: Data(old), new: Data(new), result: result, isRepair: entry.isRepair,
      overruledVersion: overruled.flatMap { UInt64($0) })
  }

  private func state(of entry: JournalEntry, in cluster: ClusterState?) throws
    -> RepairFacts.OpenChange
  {
    let now = machine.clock.now()
    // A change that waits for confirmation is not stalled before its deadline.
    let expectedEnd = entry.deadline ?? entry.id.time
    let isOverdue = expectedEnd.seconds(until: now) >= Self.stallSeconds
    if !isOverdue, try journal.isHeldOrTakenOver(entry, clock: machine.clock) {
      let isRolledBack = cluster?.loadedVersion.flatMap(entry.content(withVersion:)) == .wayBack
      let isGuarded = entry.process.command == ChangeGuard.command
      return isGuarded && (isRolledBack || entry.holdReasons != nil) ? .awaitsNodes : .inProgress
    }
    return isUnconfirmed(entry) ? .unconfirmed : .stalled
  }

  /// True for an open change that needs the user's confirmation, and has not got it.
  private func isUnconfirmed(_ entry: JournalEntry) -> Bool {
    entry.isOpen && entry.deadline != nil && ![.confirmed, .stands].contains(entry.stage)
  }

  /// The state of pmxcfs; nil on a machine without its database, which is no node of Proxmox VE.
  private func proxmox() -> RepairFacts.Proxmox? {
    guard (try? files.status(at: Pmxcfs.database)) != nil else { return nil }
    let path = Pmxcfs().sharedFile
    do {
      guard try ConfigurationBackend(holding: path, in: files).distributes else {
        return .init(isMounted: false, sharedFile: nil)
      }
      return .init(
        isMounted: true, sharedFile: try files.contentIfPresent(of: path).map { Data($0) })
    } catch {
      return .init(isMounted: false, sharedFile: nil)
    }
  }
}

// MARK: Writing

extension MachineRepairer {
  private func closeChanges() throws {
    for entry in try entries() where entry.isOpen {
      try journal.close(entry, note: "it was replaced by a repair")
    }
    // A change is still open if the program that holds it has not released it in time.
    guard try !entries().contains(where: \.isOpen) else {
      throw NodeRefusal(NodeAnswer.busyMessage)
    }
    machine.guardUnit?.removeIfUnused(by: journal)
  }

  /// Copies a file to the directory of a repair; returns the new path, nil if there is no file.
  private func save(_ path: FilePath, as name: String, in copies: String) throws -> String? {
    try files.contentIfPresent(of: path).map { try writeCopy($0, as: name, in: copies) }
  }

  /// Writes a file to `replaced/COPIES` in the state directory; returns its path.
  private func writeCopy(_ bytes: [UInt8], as name: String, in copies: String) throws -> String {
    var directory = state.path
    try state.prepare()
    for component in ["replaced", copies] {
      directory.append(component)
      try StateDirectory(path: directory, user: state.user, fileSystem: files).prepare()
    }
    let path = directory.appending(name)
    try files.putWhole(bytes, at: path, permissions: 0o600)
    return path.string
  }

  /// Replaces the file that corosync reads, and records that in the journal.
  private func write(_ bytes: [UInt8], to path: FilePath, by command: String, access: FileAccess?)
    throws
  {
    let new = Configuration(Document(bytes))
    // A file with `totem.key` has the key itself in it, so not everybody may read it.
    let hasInlineKey = new.totem.crypto.key != nil
    guard try tolerating(.noSuchFileOrDirectory, try files.resolve(path)) != nil else {
      return try files.putWhole(
        bytes, at: path, permissions: hasInlineKey ? 0o600 : 0o644,
        access: hasInlineKey ? access?.forSecret : access)
    }
    let store = try ConfigurationStore(
      path: path, state: state, process: process(command), backend: .directory,
      clock: machine.clock
    ).logging(to: machine.log)
    let lock = try store.lock()
    defer { lock.release() }
    let snapshot = try store.read()
    let change = Change(
      command: command,
      oldVersion: Configuration(Document(snapshot.bytes)).configVersion.map { "\($0)" },
      newVersion: new.configVersion.map { "\($0)" }, user: state.user)
    let written = try store.write(
      bytes, over: snapshot, as: change.inJob(JournalEntry.repairJob), under: lock)
    try written.entry.advance(to: .completed)
  }

  private func replaceSharedFile(with bytes: [UInt8], copies: String) throws -> String? {
    let store = try ConfigurationStore(
      path: Pmxcfs().sharedFile, state: state, process: process(), clock: machine.clock)
    guard let file = try SharedFile(of: store) else { throw NodeRefusal("pmxcfs is not running") }
    let old = try file.read().bytes
    if old == bytes { return nil }
    let copy = try writeCopy(
      old, as: "pve-corosync.conf.\(Checksum(old).text.prefix(8))", in: copies)
    // A program that had the lock when quorum was lost could not give it back. So this waits for as
    // long as a lock can last.
    let isWritten = try SharedFileUpdate(store: store).write(
      bytes, as: EntryID(time: machine.clock.now(), number: 1), waiting: Pmxcfs.lockLifetime,
      replaces: { $0 == old }, keepsBackup: { _ in false })
    guard isWritten else { throw NodeRefusal("someone else has changed \(Pmxcfs().sharedFile)") }
    return copy
  }
}
