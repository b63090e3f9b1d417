import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials
import Glibc
import SystemPackage

/// The facts about a machine that show the causes of problems.
package struct DoctorMachineState: Codable, Sendable {
  /// The state of the cluster as the running corosync sees it.
  struct QuorumOfDaemon: Codable, Sendable, Hashable {
    /// The quorum; nil if no quorum provider is loaded.
    let quorum: Quorum?
  }

  struct Quorum: Codable, Sendable, Hashable {
    let isQuorate: Bool
    let votes: UInt32
    let expected: UInt32
    let needed: UInt32

    /// True if the cluster has enough votes but no quorum, because `wait_for_all` still waits for
    /// nodes.
    let waitsForAll: Bool

    /// The vote of the quorum device for this node; nil if there is no device.
    let device: String?
  }

  /// A folder to which corosync can't write.
  struct FolderFault: Codable, Sendable, Hashable {
    enum Kind: String, Codable, Sendable { case missing, readOnly, full }

    let path: String
    let kind: Kind
  }

  /// A change of the file that is not finished.
  struct OpenChange: Codable, Sendable, Hashable {
    let id: String

    /// True if a running program will finish or undo the change.
    let isWorkedOn: Bool
  }

  /// A series of changes, such as the move of a link, that is not finished.
  struct OpenSeries: Codable, Sendable, Hashable {
    /// The purpose and the progress, as one clause.
    let description: String

    /// True if a running program on this machine makes the steps.
    var isWorkedOn = false

    /// True if the series was begun on this machine.
    var isOwn = true
  }

  /// The request for the state of a machine.
  struct Request: Codable, Sendable {
    /// The seconds for which the logs are read.
    let logAge: Double
  }

  var report: JoinReadinessReport

  /// The time of the machine's clock, in seconds since 1970.
  var time: Double

  /// The release of the installed corosync; nil if there is none.
  var release: String?
  var manager: InitSystem

  /// The program that installs packages, such as `apt`; nil if none is known.
  var installer: String?

  /// The active firewall; nil if it is not a known one.
  var firewall: FirewallTool?

  /// The states of the services by their names; nil if systemd does not run.
  var services: [String: SystemdUnitState]?
  var interfaces: [NetworkInterface]

  /// The addresses of the host names in the file, and of the machine's own name; nil if the
  /// program can't look up names.
  var names: [String: [String]]?

  /// The reason why `corosync -t` refuses the file; nil if it accepts it.
  var refusal: String?

  /// The first error in the folder `uidgid.d` beside the file; nil if there is none.
  var accessFault: String?

  /// The process id of the running corosync; nil if none runs.
  var process: Int32?

  /// True if a signal has stopped that process, so that it can't answer.
  var isStopped: Bool

  var folderFaults: [FolderFault]
  var portHolders: [ProgramOnPort]

  /// The state that corosync reports; nil if it does not run or answer.
  var daemon: QuorumOfDaemon?

  /// True if corosync-qdevice has certificates on the machine.
  var hasDeviceCertificates: Bool

  /// The answer of the quorum device's host; nil if the device votes or if there is none.
  var deviceHost: ReachabilityProbe.Answer?

  /// The errors that programs have logged since their last start, by the names of their services.
  var logged: [String: [String]]
  var proxmox: PmxcfsState?
  var openChange: OpenChange?

  /// True if the machine's file was put aside when its node was removed; nil means false.
  var hasRemovedFile: Bool?

  /// The series of changes that has begun and has not ended; nil if there is none.
  var openSeries: OpenSeries?

  /// True if corosync has left its lock file, as it does unless it is stopped in order.
  var hasEndedAbruptly = false

  /// The links during some seconds; nil if corosync does not run or answer.
  var watch: LinkMeasurement?
  var packetFilter = PacketFilterEvidence()
  var eventLog = MachineEventLog()

  /// The cluster as Pacemaker sees it; nil if it does not run, or does not answer.
  var pacemaker: PacemakerStatus?

  /// The programs on top of corosync; nil if corosync does not answer.
  var workloads: Workloads?

  /// True if `corosync -t` could not be run, so that ``refusal`` says nothing; nil means false.
  var isFileUntested: Bool?

  /// The keys that corosync will use only after a restart; nil if there are none.
  var keysForRestart: [String]?

  /// The reason why the records of changes and jobs can't be read; nil if they can.
  var unreadableRecords: Objection?

  /// The times of the request and the answer on the clock of the machine that asked, in seconds
  /// since 1970; nil for that machine's own state.
  var asked: ClosedRange<Double>?

  /// The names in the protocol; a property that is missing here is not sent.
  private enum CodingKeys: String, CodingKey {
    case report = "machine"
    case daemon = "sight"
    case time, release, manager, installer, firewall, services, interfaces, names, refusal
    case accessFault, process, isStopped, folderFaults, portHolders
    case hasDeviceCertificates, deviceHost, logged, proxmox, openChange, hasRemovedFile
    case unreadableRecords
    case openSeries, hasEndedAbruptly, watch, packetFilter, eventLog, pacemaker, keysForRestart
    case workloads, isFileUntested
  }
}

extension DoctorMachineState {
  /// Returns the last error of a service for which there is advice; nil if there is none.
  func lastKnownError(of service: String) -> (line: String, advice: String)? {
    logged[service]?.reversed().lazy.compactMap { line in
      DaemonMessage.advice(for: line).map { (line, $0) }
    }.first
  }

  /// Sends a greeting, waits for the request, and sends the state of this machine.
  package static func tell() {
    let channel = JSONLineChannel(reading: .standardInput, writing: .standardOutput)
    defer { ProgramToUpload.remove() }
    guard (try? channel.send(NodeConnection.StateAgentGreeting())) != nil,
      let request = try? channel.message(Request.self, within: .seconds(60))
    else { return }
    try? channel.send(here(request))
  }

  /// Returns the state of this machine, after watching its links for some seconds.
  static func here(_ request: Request) -> DoctorMachineState {
    let process = DaemonProcess.running()?.processID
    let isStopped = process.flatMap(ProcessStatus.init)?.halt == .signal
    let machine = JoinReadinessReport.here(askingDaemon: false)
    let file = machine.configuration
    let names = names(in: file, besides: machine.hostName)
    let own = file.flatMap { machine.facts(names: names).node(in: $0) }
    let ownID = own?.id?.value
    let isRunning = process != nil && !isStopped
    let watch = BackgroundResult(onThread: true) {
      isRunning ? file.flatMap { Self.watch($0, from: ownID, names ?? [:]) } : nil
    }
    let services = SystemdUnitState.all()
    let proxmox = PmxcfsState.here()
    let isPmxcfsDead = proxmox?.isDead == true
    let live = isPmxcfsDead ? nil : try? StoreAndDaemon(path: nil, command: "corosync-edit doctor")
    var state = DoctorMachineState(
      report: machine, time: 0, release: Release.installed()?.description, manager: .here,
      installer: ["apt", "dnf", "zypper"].first { isInstalled($0) }, firewall: .here,
      services: services, interfaces: NetworkInterface.all(), names: names,
      accessFault: file.flatMap { file in
        HostReader.system(beside: machine.path) { nil }.facts(for: file).uidgidFaults.first
      },
      process: process, isStopped: isStopped, folderFaults: folderFaults(file),
      portHolders: file.map { portHolders($0, own, machine, names ?? [:]) } ?? [],
      hasDeviceCertificates: access(QdeviceStatusReader.certificateFolder, F_OK) == 0,
      logged: logged(file, services), proxmox: proxmox,
      openChange: live.flatMap { openChange(in: $0.store) },
      hasRemovedFile: access("\(machine.path).removed", F_OK) == 0,
      openSeries: live.flatMap(Self.openSeries),
      hasEndedAbruptly: process == nil && access("/run/corosync.pid", F_OK) == 0,
      packetFilter: .here(lookingFor: file?.portsAndAddresses ?? []))
    state.unreadableRecords = live.flatMap { unreadableRecords(in: $0.store) }
    do {
      // The rules describe most errors better than corosync does.
      state.refusal = try file.flatMap {
        try CorosyncTestModeRun.refusal(of: $0.document.bytes, in: "/run")
      }
    } catch {
      state.isFileUntested = true
    }
    state.watch = watch.value
    // corosync is asked last, because the members may have found each other meanwhile.
    if process != nil, !isStopped {
      if state.watch?.isHeldUp != true { state.report = .here() }
      if state.report.cluster != nil {
        state.readQuorum(file)
        state.workloads = .here()
        state.pacemaker = state.workloads?.pacemaker
        state.keysForRestart = try? live?.editor().pendingRestart()?.keys
      }
    }
    state.readLogs(
      since: LocalDateTime(seconds: LocalDateTime.now.seconds - request.logAge), file,
      live?.store.journal)
    state.time = LocalDateTime.now.seconds
    return state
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
    daemon = try? QuorumOfDaemon.here()
    guard daemon?.quorum?.device == "withheld", let device = file?.quorum.device else { return }
    let address = device.net.host.flatMap { (names ?? [:]).address(of: $0.value) }
    let port = device.net.port.flatMap { UInt16($0.value) } ?? QuorumDeviceNet.defaultPort
    deviceHost =
      address.map { ReachabilityProbe.answers(of: [($0, port)], within: .seconds(1))[0] }
      ?? ReachabilityProbe.Answer.none
  }

  /// Reads the events of the logs, and adds the changes and stops that this program has made.
  private mutating func readLogs(since: LocalDateTime, _ file: Configuration?, _ journal: Journal?)
  {
    eventLog = .here(since: since, file?.logging.settings)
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

  private static func openChange(in store: ConfigurationStore) -> OpenChange? {
    guard let entry = try? store.openEntries().first else { return nil }
    let isHeld = try? store.journal.isHeldByLivingProcess(entry.id)
    return OpenChange(id: entry.id.description, isWorkedOn: isHeld == true)
  }

  private static func openSeries(of live: StoreAndDaemon) -> OpenSeries? {
    guard (try? live.store.journal.openSeries(of: live.store.file.realPath))?.isEmpty == false
    else { return nil }
    var options = EditOptions()
    options.isDryRun = true
    do {
      try live.editor(options).refuseDuringSeries()
      return nil
    } catch {
      return switch error {
      case .unfinishedSeries: OpenSeries(description: error.seriesProgress)
      case .seriesElsewhere: OpenSeries(description: error.seriesProgress, isOwn: false)
      case .seriesBusy(let series):
        OpenSeries(description: "\"\(series.plan.purpose)\" is in progress", isWorkedOn: true)
      default: nil
      }
    }
  }

  /// Returns the programs that use a port of a link at this node's address on that link.
  private static func portHolders(
    _ file: Configuration, _ own: Node?, _ machine: JoinReadinessReport, _ names: [String: [String]]
  ) -> [ProgramOnPort] {
    let usable = machine.ipAddresses.filter { !$0.isLoopback }
    return file.links.flatMap { link in
      let address = own?.addresses[link].flatMap { names.address(of: $0.value) }
      return ProgramOnPort.others(at: [file.port(of: link)], on: address.map { [$0] } ?? usable)
    }
  }

  private static func names(in file: Configuration?, besides own: String) -> [String: [String]]? {
    guard let resolver = Resolver.system else { return nil }
    let written = file?.nodes.flatMap(\.addresses.texts) ?? []
    let host = file?.quorum.device?.net.host?.value
    let names = Set(written + [own] + [host].compactMap(\.self)).filter { IPAddress($0) == nil }
    return Dictionary(
      uniqueKeysWithValues: names.prefix(64).map { name in
        (name, resolver.addresses(of: name).map(\.description))
      })
  }

  private static func folderFaults(_ file: Configuration?) -> [FolderFault] {
    let work = file?.stateDirectory ?? Configuration.usualStateDirectory
    let log = file.flatMap { DaemonLogReader.file($0.logging.settings) }
    let folders = [work, log?.removingLastComponent().string, "/run", "/dev/shm"]
    return folders.compactMap(\.self).compactMap { path in
      var disk = statvfs()
      guard statvfs(path, &disk) == 0 else { return FolderFault(path: path, kind: .missing) }
      if disk.f_flag & UInt(ST_RDONLY) != 0 { return FolderFault(path: path, kind: .readOnly) }
      return disk.f_bavail == 0 && disk.f_blocks > 0 ? FolderFault(path: path, kind: .full) : nil
    }
  }

  private static func logged(
    _ file: Configuration?, _ services: [String: SystemdUnitState]?
  ) -> [String: [String]] {
    var logged = (services ?? [:]).mapValues { $0.loggedErrors() }
    if let errors = file.flatMap({ DaemonLogReader.errorsSinceStart($0.logging.settings) }) {
      logged["corosync"] = errors
    }
    return logged.mapValues { lines in
      lines.filter { !$0.isExit }.suffix(100).map { line in
        let line = String(line.text.prefix(500))
        return file?.secrets.hidden(in: line) ?? line
      }
    }
  }
}

extension DoctorMachineState.QuorumOfDaemon {
  /// Returns the state that the corosync of this machine reports; nil in a build that can't ask it.
  fileprivate static func here() throws(RuntimeError) -> Self? {
    #if Runtime
    return Self(
      quorum: try LocalCluster().runningQuorum().map { status in
        DoctorMachineState.Quorum(
          isQuorate: status.isQuorate, votes: status.totalVotes,
          expected: status.highestExpectedVotes, needed: status.quorum,
          waitsForAll: status.flags.contains(.waitForAll) && !status.isQuorate
            && status.totalVotes >= status.quorum,
          device: ClusterState.DeviceVote(status.flags).rawValue)
      })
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
