import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials
import Glibc
import SystemPackage

extension MachineDiagnostics {
  /// Returns the last error of a service for which there is advice; nil if there is none.
  func lastKnownError(of service: String) -> (line: String, advice: String)? {
    logged[service]?.reversed().lazy.compactMap { line in
      DaemonMessage.advice(for: line).map { (line, $0) }
    }.first
  }

  /// The higher `config_version` of another node, if corosync has exited because of it.
  var versionThatCausedExit: UInt64? {
    lastKnownError(of: "corosync").flatMap { VersionMismatch(logged: $0.line) }?.highest
  }

  /// Returns the state of this machine, after watching its links for some seconds.
  static func examineThisMachine(logAge: Double) -> MachineState {
    let requestTime = LocalDateTime.now.seconds
    let process = DaemonProcess.running()?.processID
    let isStopped = process.flatMap(ProcessStatus.init)?.halt == .signal
    var machine = MachineState.here(askingDaemon: false)
    let file = machine.configuration
    let lookups = lookups(in: file, besides: [machine.hostName, machine.shortHostName])
    let names = lookups?.addresses
    let isRunning = process != nil && !isStopped
    let loaded = isRunning ? loadedConfiguration(insteadOf: file) : file

    // The links are watched while everything else is read.
    let watched = isRunning ? loaded : nil
    let ownID = watched.flatMap { machine.facts(names: names).node(in: $0) }?.id?.value
    let log = watched.map { DaemonLogReader($0.logging.settings) }
    let watch = BackgroundResult(onThread: true) {
      watched.flatMap { Self.watch($0, from: ownID, names ?? [:]) }
    }
    var diagnostics = ofHost(machine, file, names: names, process: process, isStopped: isStopped)
    diagnostics.packetFilter = .here(lookingFor: loaded?.portsAndAddresses ?? [])
    let live = diagnostics.openStore()
    if let live { diagnostics.readRecords(of: live) }
    if let file { diagnostics.test(file, after: lookups) }
    diagnostics.watch = watch.value
    diagnostics.linkEndpoints = watch.value.map {
      KernelNetwork().endpoints(for: $0.endpointRequests)
    }

    // corosync is asked last, because the members may have found each other meanwhile.
    if isRunning, diagnostics.watch?.isHeldUp != true { machine = .here() }
    if isRunning, machine.cluster != nil {
      diagnostics.readQuorum(loaded)
      machine.workloads = .known(.here())
      diagnostics.keysForRestart = diagnostics.read(for: PendingRestartCheck.self) {
        try live?.editor().pendingRestart()?.keys
      }
      if let loaded, let daemon = RealMachineEnvironment().daemon {
        diagnostics.readPingTimers(of: loaded, on: daemon)
      }
      diagnostics.boundPorts = ProgramOnPort.portsOfCorosync
      diagnostics.readPmxcfsMembership(of: machine)
    }

    let logStart = LocalDateTime(seconds: LocalDateTime.now.seconds - logAge)
    diagnostics.readLogs(
      since: logStart, loaded?.logging.settings, hidingSecretsOf: file, live?.store.journal)
    if diagnostics.eventLog.hasCorosync, let log {
      diagnostics.decryptionErrors = DecryptionErrors(in: log.faults())
    }
    diagnostics.requestTime = requestTime
    diagnostics.time = LocalDateTime.now.seconds
    machine.diagnostics = .known(diagnostics)
    return machine
  }

  /// Returns the diagnostics that need neither an answer of corosync nor the journal of changes.
  private static func ofHost(
    _ machine: MachineState, _ file: Configuration?, names: [String: [String]]?, process: Int32?,
    isStopped: Bool
  ) -> MachineDiagnostics {
    func exists(_ path: String) -> Bool { access(path, F_OK) == 0 }
    let services = SystemdUnitState.all()
    let installer = ["apt", "dnf", "zypper"].first { isInstalled($0) }
    let hasLockFile = exists("/run/corosync.pid")
    var diagnostics = MachineDiagnostics(
      time: 0, release: Release.installed()?.description, manager: .here, installer: installer,
      firewall: .here, services: services, interfaces: NetworkInterface.all(), names: names,
      process: process, isStopped: isStopped, folderFaults: FolderFault.all(for: file),
      portHolders: [],
      hasDeviceCertificates: exists(QdeviceStatusReader.certificateFolder),
      logged: logged(file, services, hasLockFile: hasLockFile), proxmox: PmxcfsState.here())
    diagnostics.hasRemovedFile = exists("\(machine.path).removed")
    diagnostics.hasEndedAbruptly = process == nil && hasLockFile
    if let file {
      let host = HostReader.system(beside: machine.path) { nil }
      let own = machine.facts(names: names).node(in: file)
      diagnostics.accessFault = host.facts(for: file).uidgidFaults.first
      diagnostics.portHolders = portHolders(file, own, machine, names ?? [:])
      let wanted = own?.addresses.texts.compactMap((names ?? [:]).address) ?? []
      diagnostics.originsOfMissingAddresses = KernelNetwork().origins(ofMissingAmong: wanted)
    }
    return diagnostics
  }

  /// Returns a fact that a check needs; if it can't be read, notes the reason and returns nil.
  private mutating func read<Fact>(for check: any MachineCheck.Type, _ fact: () throws -> Fact?)
    -> Fact?
  {
    do {
      return try fact()
    } catch {
      var failures = failedReads ?? [:]
      failures[check.subject] = Objection(error).message
      failedReads = failures
      return nil
    }
  }

  private mutating func openStore() -> StoreAndDaemon? {
    if proxmox?.isDead == true { return nil }
    return read(for: UnfinishedChangeCheck.self) {
      try StoreAndDaemon(path: nil, command: "corosync-edit doctor")
    }
  }

  private mutating func readPmxcfsMembership(of machine: MachineState) {
    proxmox?.awaitJoin { MachineState.here().cluster?.isQuorate == true }
    guard proxmox != nil, proxmox?.absence == nil, let node = machine.nodeID else { return }
    let left = read(for: ProxmoxCheck.self) { try PmxcfsGroups.unsynchronizedNodes(among: [node]) }
    proxmox?.hasLeftCluster = left?.contains(node)
  }

  mutating func readRecords(of live: StoreAndDaemon) {
    openChange = read(for: UnfinishedChangeCheck.self) { try Self.openChange(in: live.store) }
    openSeries = read(for: UnfinishedChangeCheck.self) { try Self.openSeries(of: live) }
    unreadableRecords = Self.unreadableRecords(in: live.store)
  }

  mutating func readPingTimers(of file: Configuration, on daemon: any ClusterRuntime) {
    let failures = read(for: PingTimerCheck.self) {
      try PingTimerVerifier.failures(
        of: file, on: daemon, toleratingOneNode: true, within: LocalDaemonProcess.askLimit)
    }
    let links: [UInt8] = (failures ?? []).compactMap { failure in
      if case .pingsDiffer(let link) = failure { link.rawValue } else { nil }
    }
    linksWithOutdatedPings = links.isEmpty ? nil : links
  }

  private mutating func test(_ file: Configuration, after lookups: NameLookups?) {
    // corosync would wait for a slow name server once for each name.
    guard file.hostNames.allSatisfy({ lookups?.duration(of: $0) ?? .zero < .seconds(1) }) else {
      isFileUntested = true
      return
    }
    do {
      refusal = try CorosyncTestModeRun.refusal(of: file.document.bytes, in: "/run")
    } catch {
      isFileUntested = true
    }
  }

  /// Returns the configuration of the running corosync; that is the file, unless it says otherwise.
  private static func loadedConfiguration(insteadOf file: Configuration?) -> Configuration? {
    #if Runtime
    let running = try? RunningConfiguration(
      of: LocalCluster(), release: .newest, within: .seconds(2))
    if let running {
      let match = file.map(running.match) ?? .different
      if match == .different { return running.configuration }
    }
    #endif
    return file
  }

  private static func watch(
    _ file: Configuration, from node: NodeID?, _ names: [String: [String]]
  ) -> LinkMeasurement? {
    #if Runtime
    let node = node ?? (try? LocalCluster().state(within: LocalDaemonProcess.askLimit))?.localNode
    let watcher = node.map { LinkWatcher(file, from: $0, resolve: names.address) }
    return watcher?.watch(hadTrouble: {
      let log = MachineEventLog.here(
        since: LocalDateTime(seconds: LocalDateTime.now.seconds - 60), file.logging.settings)
      return log.events.contains { [.retransmits, .tokenLate, .linkDown].contains($0.kind) }
    })
    #else
    return nil
    #endif
  }

  private mutating func readQuorum(_ file: Configuration?) {
    daemon = read(for: QuorumCheck.self) { try QuorumOfDaemon.here() }
    if daemon?.quorum?.isQuorate == false {
      resourceManager = Workloads.manager(in: WorkloadFileReader())
    }
    outdatedDeviceSettings = read(for: DeviceCheck.self) {
      try file.flatMap(Self.outdatedDeviceSettings(besides:))
    }
    if daemon?.quorum?.device == "withheld", let device = file?.quorum.device {
      probeHost(of: device.net)
    }
  }

  private mutating func probeHost(of device: QuorumDeviceNet) {
    guard let host = device.host?.value, let address = (names ?? [:]).address(of: host) else {
      deviceHost = ReachabilityProbe.Answer.none
      return
    }
    let port = device.port.flatMap { UInt16($0.value) } ?? QuorumDeviceNet.defaultPort
    deviceHost = ReachabilityProbe.answers(of: [(address, port)], within: .seconds(1))[0]
    guard deviceHost == .accepted, let state = try? DeviceTask.readVote.script.run() else { return }
    isDeviceConnected = state.isEmpty || state.starts(with: "Connected".utf8)
  }

  private static func outdatedDeviceSettings(besides file: Configuration) throws -> [String]? {
    guard let device = file.quorum.device else { return nil }
    let status = try QdeviceStatusReader.status()
    let clauses = DeviceSettingsToShow(device, in: file).differences(from: status).map {
      "\($0.key) \(redacted($0.running)) instead of \(redacted($0.file))"
    }
    return clauses.isEmpty ? nil : clauses
  }

  /// Reads the events of the logs, and adds the changes and stops that this program has made.
  private mutating func readLogs(
    since: LocalDateTime, _ settings: LogSettings?, hidingSecretsOf file: Configuration?,
    _ journal: Journal?
  ) {
    eventLog = .here(since: since, settings)
    guard let journal else { return }
    func event(_ kind: LogEvent.Kind, at time: Int64, by command: String) -> LogEvent {
      let command = String(command.prefix(120))
      return LogEvent(
        time: Double(time), kind: kind, name: file?.secrets.hidden(in: command) ?? command)
    }
    let changes = ((try? journal.list().entries) ?? []).map {
      event(.change, at: $0.id.time.secondsSince1970, by: $0.change.command)
    }
    let stops = PlannedStopLog(in: journal.directory).stops.map {
      event(.plannedStop, at: $0.time, by: $0.command)
    }
    eventLog.add((changes + stops).filter { $0.time >= since.seconds })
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
    let isHeld = try store.journal.isHeldByLivingProcess(entry.id)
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

  /// Returns the programs that use a port of a link at this node's address on that link.
  private static func portHolders(
    _ file: Configuration, _ own: Node?, _ machine: MachineState, _ names: [String: [String]]
  ) -> [ProgramOnPort] {
    let usable = machine.ipAddresses.filter { !$0.isLoopback }
    return file.links.flatMap { link in
      let address = own?.addresses[link].flatMap { names.address(of: $0.value) }
      return ProgramOnPort.others(at: [file.port(of: link)], on: address.map { [$0] } ?? usable)
    }
  }

  private static func lookups(in file: Configuration?, besides own: [String]) -> NameLookups? {
    guard let resolver = Resolver.system else { return nil }
    let written = file?.nodes.flatMap(\.addresses.texts) ?? []
    let host = file?.quorum.device?.net.host?.value
    let names = Set(written + own + [host].compactMap(\.self)).filter { IPAddress($0) == nil }
    return NameLookups(of: Array(names.prefix(64)), by: resolver)
  }

  private static func logged(
    _ file: Configuration?, _ services: [String: SystemdUnitState]?, hasLockFile: Bool
  ) -> [String: [String]] {
    var logged = (services ?? [:]).mapValues { $0.loggedErrors() }
    if let errors = file.flatMap({ DaemonLogReader.errorsSinceStart($0.logging.settings) }) {
      logged["corosync"] = errors
    }
    let hasUnitFailed = !["success", "", nil].contains(services?["corosync"]?.result)
    let hasLoggedFailure = logged["corosync"]?.contains(where: \.isExit) == true
    if !hasLockFile, !hasUnitFailed, !hasLoggedFailure {
      // corosync has outlived its errors. Only an outdated config_version makes it exit normally.
      logged["corosync"]?.removeAll { VersionMismatch(logged: $0.text) == nil }
    }
    return logged.mapValues { lines in
      lines.filter { !$0.isExit }.suffix(100).map { line in
        let line = String(line.text.prefix(500))
        return file?.secrets.hidden(in: line) ?? line
      }
    }
  }
}

extension MachineDiagnostics.QuorumOfDaemon {
  /// Returns the state that the corosync of this machine reports; nil in a build that can't ask it.
  fileprivate static func here() throws(RuntimeError) -> Self? {
    #if Runtime
    guard let status = try LocalCluster().runningQuorum() else { return Self(quorum: nil) }
    let lacksOnlyNodes = !status.isQuorate && status.totalVotes >= status.quorum
    let quorum = MachineDiagnostics.Quorum(
      isQuorate: status.isQuorate, votes: status.totalVotes, expected: status.highestExpectedVotes,
      needed: status.quorum, waitsForAll: status.flags.contains(.waitForAll) && lacksOnlyNodes,
      device: ClusterState.DeviceVote(status.flags).rawValue,
      hasIdleDevice: LeftoverDevice.isRegistered(in: status))
    return Self(quorum: quorum)
    #else
    return nil
    #endif
  }
}

extension [String: [String]] {
  /// Returns the address for a value of the file, with these addresses of host names.
  func address(of text: String) -> IPAddress? { IPAddress(self[text]?.first ?? text) }
}

extension Configuration {
  /// The ports of the links and the addresses of the nodes, as the rules of a firewall have them.
  fileprivate var portsAndAddresses: Set<String> {
    Set(links.map { "\(port(of: $0))" } + nodes.flatMap(\.addresses.texts))
  }
}
