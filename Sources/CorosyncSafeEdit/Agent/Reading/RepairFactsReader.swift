import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// Reads the ``RepairFacts``, which needs no file, no running corosync and no pmxcfs.
struct RepairFactsReader {
  /// The number of the journal's changes that a repair looks at.
  private static let changeLimit = 12

  /// The size in bytes above which a content of the journal is left out, so that all fit in a message.
  private static let contentLimit = 1 << 20

  /// The seconds after which a change that a program still holds counts as stalled.
  private static let stallSeconds = 180

  /// The most host names that are looked up: those of 32 nodes on 8 links.
  private static let nameLimit = 256

  let machine: any MachineEnvironment
  let state: StateDirectory

  private var files: any FileSystem { state.fileSystem }
  private var journal: Journal { machine.journal(in: state) }

  func facts(_ request: RepairFacts.Request) throws -> RepairFacts {
    var facts = RepairFacts()
    let running = machine.daemon.flatMap {
      try? RunningConfiguration.read(
        from: $0, host: machine.hostOfDaemon, release: .newest, within: LocalDaemonProcess.askLimit)
    }
    if let running { addLoadedKeys(of: running, to: &facts) }
    let isRunning = running != nil
    // A daemon that has not answered is not asked again.
    let daemon = isRunning ? machine.daemon : nil
    let cluster = try? daemon?.state(within: LocalDaemonProcess.askLimit)

    let entries = try machine.entriesOfLiveFile(in: state)
    let lastVerified = entries.first { $0.stage == .verified }
    for path in request.keyPaths.sorted() {
      facts.keys[path] = key(at: path, after: lastVerified, isRunning: isRunning)
    }

    facts.unwritableLogs = request.logPaths.sorted().filter(machine.isUnwritable)

    let resolver = request.isPreliminary ? machine.impatientResolver : machine.resolver
    if let resolver {
      addLookups(for: request, by: resolver, isRunning: isRunning, to: &facts)
    }
    if let file = running?.configuration, file.hasHostNames, let cluster {
      resolver?.prefetch(file.hostNames)
      addAddresses(cluster.addressesInUse(for: file, by: daemon), of: file, resolver, to: &facts)
    }
    facts.unroutable = request.routeTargets?.sorted().filter(lacksRoute)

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
    facts.running = RunningKeys(running)
    let paths = [FilePath(LocalDaemonProcess.defaultFile), Pmxcfs().sharedFile]
    let backups = paths.compactMap(files.backup).filter { $0.count <= Self.contentLimit }
    facts.backups = backups.map { Data($0) }
  }

  private func addLookups(
    for request: RepairFacts.Request, by resolver: Resolver, isRunning: Bool,
    to facts: inout RepairFacts
  ) {
    let names = Array(request.hostNames.sorted().prefix(Self.nameLimit))
    // The nodelists are looked up to predict the time of a reload, which needs a running daemon.
    let nodelists = isRunning ? Array(request.nodelists) : []
    let lookups = NameLookups(of: names, nodelists: nodelists, by: resolver)
    facts.lookups = lookups
    facts.names = lookups.addresses
  }

  private func lacksRoute(to target: String) -> Bool {
    guard let address = IPAddress(target) else { return false }
    return !machine.hasRoute(to: address)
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
    let overruled = journal.wasConfirmedByForce(entry.id) ? entry.change.rollbackVersion : nil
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
      let isRolledBack = cluster?.loadedVersion.flatMap(entry.content(withVersion:)) == .rollback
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

extension MachineEnvironment {
  func process(_ command: String = Agent.command) -> ProcessFacts {
    ProcessFacts(id: identity.process, command: command, node: identity.host)
  }

  func journal(in state: StateDirectory) -> Journal {
    Journal(directory: state, process: process(), clock: clock)
  }

  /// Returns the changes of the file that corosync reads, or of the shared file; newest first.
  func entriesOfLiveFile(in state: StateDirectory) throws -> [JournalEntry] {
    let path = FilePath(daemonFile)
    let paths = [path, try? state.fileSystem.resolve(path), Pmxcfs().sharedFile]
    return try journal(in: state).list().entries.filter { paths.contains($0.file) }
  }
}
