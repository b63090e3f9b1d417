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
    PmxcfsWait.allowForSecondLook()
    let process = DaemonProcess.running()?.processID
    // A corosync that a signal has stopped has a process, but can't answer.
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
    // The reader is created before the watch, so that it gets the lines that are logged during it.
    let log = watched.map { DaemonLogReader($0.logging.settings) }
    let watch = BackgroundResult(onThread: true) {
      watched.flatMap { Self.watch($0, from: ownID, names ?? [:]) }
    }
    // Any of these programs can hang, and must not delay the questions to the others.
    let workloads = BackgroundResult(onThread: isRunning) { Workloads.here() }
    let firewall = BackgroundResult(onThread: true) { FirewallTool.here }
    let words = loaded?.portsAndAddresses ?? []
    let packetFilter = BackgroundResult(onThread: true) {
      PacketFilterEvidence.here(lookingFor: words)
    }
    var diagnostics = ofHost(machine, file, names: names, process: process, isStopped: isStopped)
    let live = diagnostics.openStore()
    if let live { diagnostics.readRecords(of: live) }
    if let file { diagnostics.test(file, after: lookups) }
    diagnostics.watch = watch.value
    diagnostics.linkEndpoints = watch.value.map {
      KernelNetwork().endpoints(for: $0.endpointRequests)
    }

    // corosync is asked last, because the members may have found each other meanwhile.
    // It is not asked if it has already failed to answer during the watch.
    let isHeldUp = diagnostics.watch?.isHeldUp ?? false
    if isRunning, !isHeldUp { machine = .here() }
    if isRunning, machine.cluster != nil {
      diagnostics.readFromDaemon(of: &machine, running: loaded, live)
    }

    let logStart = LocalDateTime(seconds: LocalDateTime.now.seconds - logAge)
    diagnostics.readLogs(
      since: logStart, loaded?.logging.settings, hidingSecretsOf: file, live?.store.journal)
    if diagnostics.eventLog.hasCorosync, let log {
      diagnostics.decryptionErrors = DecryptionErrors(in: log.faults())
    }
    // A watch is prolonged if a node is no member, or if there is another sign of trouble.
    if diagnostics.watch?.isProlonged == true, let settings = watched?.logging.settings {
      diagnostics.repeatedLogLines = RepeatedLogLine.here(settings, hidingSecretsOf: file)
    }
    // A corosync that stalls the members may have been too busy to answer.
    if machine.cluster?.isQuorate != true, machine.pacemaker?.isRunning == true, let watched {
      diagnostics.hasHadQuorum = QuorumSinceBoot.here(watched.logging.settings)
    }
    diagnostics.firewall = firewall.value
    diagnostics.packetFilter = packetFilter.value
    if isRunning, machine.cluster != nil { machine.workloads = .known(workloads.value) }
    diagnostics.readPacemakerDaemon(of: machine)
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
    let states = Result { try SystemdUnitState.all() }
    let services = try? states.get()
    let installer = ["apt", "dnf", "zypper"].first { isInstalled($0) }
    let hasLockFile = exists("/run/corosync.pid")
    var diagnostics = MachineDiagnostics(
      time: 0, manager: .here, installer: installer,
      firewall: nil, services: services, interfaces: NetworkInterface.all(), names: names,
      process: process, isStopped: isStopped, folderFaults: FolderFault.all(for: file),
      portHolders: [],
      hasDeviceCertificates: exists(QdeviceStatusReader.certificateFolder),
      logged: logged(file, services, hasLockFile: hasLockFile), proxmox: PmxcfsState.here())
    _ = diagnostics.read(for: ServiceCheck.self, states.get)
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
  mutating func read<Fact>(for check: any MachineCheck.Type, _ fact: () throws -> Fact?) -> Fact? {
    do {
      return try fact()
    } catch {
      var failures = failedReads ?? [:]
      failures[check.subject] = Objection(error).message
      failedReads = failures
      return nil
    }
  }

  /// Asks `corosync -t` whether it accepts the file, unless that would take too long.
  private mutating func test(_ file: Configuration, after lookups: NameLookups?) {
    // corosync would wait for a slow name server once for each name.
    let hasSlowName = file.hostNames.contains { name in
      guard let duration = lookups?.duration(of: name) else { return false }
      return duration >= .seconds(1)
    }
    if hasSlowName {
      isFileUntested = true
      return
    }
    refusal = read(for: ConfigurationFileCheck.self) {
      try CorosyncTestModeRun.refusal(of: file.document.bytes, in: "/run")
    }
    isFileUntested = failedReads?[ConfigurationFileCheck.subject] != nil
  }

  private mutating func readPacemakerDaemon(of machine: MachineState) {
    let hasUnit = services?[SystemService.pacemaker.name]?.isInstalled
    guard hasUnit ?? isInstalled("pacemakerd") else { return }
    let status = machine.workloads.value?.pacemaker
    let isOnline = machine.cluster.flatMap { status?.isOnline($0.node) } ?? false
    pacemakerDaemon = .here(readsLog: !isOnline, hasJournal: hasUnit == true)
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

  /// Looks up the host names in a file, and the machine's `own` names; at most 64 in all.
  private static func lookups(in file: Configuration?, besides own: [String]) -> NameLookups? {
    guard let resolver = Resolver.system else { return nil }
    let written = file?.nodes.flatMap(\.addresses.texts) ?? []
    let host = file?.quorum.device?.net.host?.value
    let names = Set(written + own + [host].compactMap(\.self)).filter { IPAddress($0) == nil }
    return NameLookups(of: Array(names.prefix(64)), by: resolver)
  }

  /// Returns the last errors that each service has logged, by its name, and without secrets.
  private static func logged(
    _ file: Configuration?, _ services: [String: SystemdUnitState]?, hasLockFile: Bool
  ) -> [String: [String]] {
    var logged = (services ?? [:]).mapValues { $0.loggedErrors() }
    if let errors = file.flatMap({ DaemonLogReader.errorsSinceStart($0.logging.settings) }) {
      logged["corosync"] = errors
    }
    let hasUnitFailed = !["success", "", nil].contains(services?["corosync"]?.result)
    let hasLoggedFailure = logged["corosync"]?.contains(where: \.isExit) == true
    // corosync removes its lock file when it exits normally.
    let hasExitedNormally = !hasLockFile && !hasUnitFailed && !hasLoggedFailure
    if hasExitedNormally {
      // Then its errors were not fatal, and only a version mismatch is kept.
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

extension RealMachineEnvironment {
  func examine(logAge: Double) -> MachineState {
    MachineDiagnostics.examineThisMachine(logAge: logAge)
  }
}
