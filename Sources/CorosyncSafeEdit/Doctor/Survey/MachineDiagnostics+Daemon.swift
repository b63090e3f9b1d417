import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials

/// The diagnostics that come from the running corosync, and from the daemons that depend on it.
extension MachineDiagnostics {
  /// Returns the keys of the running corosync if they contradict the file, and otherwise the file.
  static func loadedConfiguration(insteadOf file: Configuration?) -> Configuration? {
    guard let cluster = LocalCluster.ofThisMachine(),
      let running = try? RunningConfiguration.read(
        from: cluster, host: RealMachineEnvironment().hostOfDaemon, release: .newest,
        within: .seconds(2))
    else { return file }
    let match = file.map(running.match) ?? .different
    return match == .different ? running.configuration : file
  }

  /// Watches the links for some seconds; returns nil if the local node is unknown.
  static func watch(
    _ file: Configuration, from node: NodeID?, _ names: [String: [String]]
  ) -> LinkMeasurement? {
    guard let cluster = LocalCluster.ofThisMachine(),
      let node = node ?? (try? cluster.state(within: LocalDaemonProcess.askLimit))?.localNode
    else { return nil }
    let watcher = LinkWatcher(
      file, from: node, on: cluster, KernelNetwork(), process: LocalDaemonProcess.find(),
      resolve: names.address)
    return watcher.watch(hadTrouble: {
      // Trouble in the log of the last minute makes the watch last longer.
      let log = MachineEventLog.here(
        since: LocalDateTime(seconds: LocalDateTime.now.seconds - 60), file.logging.settings)
      return log.showsTrouble
    })
  }

  /// Reads what only a corosync that answers can tell.
  mutating func readFromDaemon(
    of machine: inout MachineState, running loaded: Configuration?, _ live: StoreAndDaemon?
  ) {
    readQuorum(of: &machine, loaded)
    keysForRestart = read(for: PendingRestartCheck.self) {
      try live?.editor().pendingRestart()?.keys
    }
    if let loaded, let daemon = RealMachineEnvironment().daemon {
      readPingTimers(of: loaded, on: daemon)
      let hasAbsentNodes = machine.cluster?.members.count != loaded.nodes.count
      if hasAbsentNodes, let live { readMissedChanges(of: loaded, on: daemon, live.store) }
    }
    boundPorts = ProgramOnPort.portsOfCorosync
    readPmxcfsMembership(of: machine)
    if let loaded, proxmox?.file != nil, proxmox?.absence == nil {
      strandedGuests = StrandedGuests.all(besides: loaded, in: WorkloadFileReader())
    }
  }

  mutating func readMissedChanges(
    of file: Configuration, on daemon: any ClusterRuntime, _ store: ConfigurationStore
  ) {
    let state = read(for: QuorumCheck.self) {
      try daemon.state(within: LocalDaemonProcess.askLimit)
    }
    missedChanges = state.map { MissedChange.reminders(running: file, in: $0, store) } ?? []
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

  private mutating func readPmxcfsMembership(of machine: MachineState) {
    proxmox?.awaitJoin { MachineState.here().cluster?.isQuorate == true }
    let seemsToBeInCluster = proxmox != nil && proxmox?.absence == nil
    guard seemsToBeInCluster, let node = machine.nodeID else { return }
    if logged[SystemService.pveCluster.name]?.contains(where: PmxcfsGroups.isOfLastingFailure)
      == true
    {
      proxmox?.hasLeftCluster = true
      return
    }
    let left = read(for: ProxmoxCheck.self) {
      try PmxcfsGroups.unsynchronizedNodes(among: [node], from: node)
    }
    proxmox?.hasLeftCluster = left?.contains(node)
    if proxmox?.hasLeftCluster == true { proxmox?.allowForMembership() }
  }

  // MARK: Votes

  private mutating func readQuorum(of machine: inout MachineState, _ file: Configuration?) {
    let status = read(for: DeviceCheck.self) { try LocalCluster.ofThisMachine()?.runningQuorum() }
    hasIdleDevice = status.map(LeftoverDevice.isRegistered) ?? false
    if machine.cluster?.isQuorate == false {
      resourceManager = Workloads.manager(in: WorkloadFileReader())
    }
    outdatedDeviceSettings = read(for: DeviceCheck.self) {
      try file.flatMap(Self.outdatedDeviceSettings(besides:))
    }
    if machine.quorum?.device == .withheld, let device = file?.quorum.device {
      probeHost(of: device.net)
      if isDeviceConnected == false {
        awaitReconnection(of: device)
        machine = .here()
      }
    }
  }

  private mutating func probeHost(of device: QuorumDeviceNet) {
    let host = device.host?.value ?? ""
    let addresses = (names?[host] ?? [host]).compactMap { IPAddress($0) }
    let answers = ReachabilityProbe.answers(
      of: addresses.map { ($0, device.portInEffect) }, within: .seconds(1))
    note(Array(zip(addresses, answers)))
    if deviceHost == .accepted { _ = readDeviceState() }
  }

  /// Notes the answers of the qnetd host's addresses, in the order in which its name resolves.
  mutating func note(_ answers: [(address: IPAddress, answer: ReachabilityProbe.Answer)]) {
    guard let best = answers.firstIndex(where: { $0.answer == .accepted }) else {
      let isUp = answers.contains { $0.answer == .refused }
      deviceHost = isUp ? .refused : ReachabilityProbe.Answer.none
      return
    }
    // corosync-qdevice tries the next address after a refusal, but starts over after a timeout.
    guard let silent = answers[..<best].first(where: { $0.answer == .none }) else {
      deviceHost = .accepted
      return
    }
    deviceHost = ReachabilityProbe.Answer.none
    deviceHostAddresses = SplitHost(
      silent: silent.address.description, answering: answers[best].address.description)
  }

  /// Gives corosync-qdevice the time for a new attempt, because its server may only just have started.
  private mutating func awaitReconnection(of device: QuorumDevice) {
    // An attempt may take 0.8 of the timeout, and the pause before the next one half of it.
    let limit = min(Duration.milliseconds(device.effectiveTimeout) * 3 / 2, .seconds(30))
    _ = SystemClock().poll(every: .milliseconds(500), within: limit) { () -> Bool? in
      readDeviceState() ? true : nil
    }
  }

  /// Sets ``isDeviceConnected``; returns true if the device votes.
  private mutating func readDeviceState() -> Bool {
    guard let state = try? DeviceTask.readVote.script.run() else { return false }
    // The script prints nothing if the device votes, and otherwise the state of corosync-qdevice.
    isDeviceConnected = state.isEmpty || state.starts(with: "Connected".utf8)
    return state.isEmpty
  }

  private static func outdatedDeviceSettings(besides file: Configuration) throws -> [String]? {
    guard let device = file.quorum.device else { return nil }
    let status = try QdeviceStatusReader.status()
    let clauses = DeviceSettingsToShow(device, in: file).differences(from: status).map {
      "\($0.key) \(redacted($0.running)) instead of \(redacted($0.file))"
    }
    return clauses.isEmpty ? nil : clauses
  }
}
