import CorosyncConf
import CorosyncStore
import SystemPackage

/// The check of Proxmox VE's cluster file system, and of the file that it gives to this node.
enum ProxmoxCheck: MachineCheck {
  /// The commands that start and stop pmxcfs, with systemd or without it.
  private struct Commands {
    let manager: InitSystem

    private var isService: Bool { manager == .systemd }

    var start: ShellCommand { isService ? "systemctl start pve-cluster" : manager.start("pmxcfs") }

    var stop: ShellCommand {
      if isService { return "systemctl stop pve-cluster" }
      return "p=$(cat /run/pve-cluster.pid); \(Self.ending("$p"))"
    }

    /// Returns the command that ends a pmxcfs outside its service, even if it hangs as it exits.
    static func ending(_ process: ShellCommand) -> ShellCommand {
      let wait: ShellCommand =
        "timeout \(PmxcfsTask.secondsToExit) tail --pid=\(process) -f /dev/null"
      return "kill \(process); \(wait) || kill -KILL \(process)"
    }

    var restart: [ShellCommand] { isService ? ["systemctl restart pve-cluster"] : [stop, start] }

    var restartAfterHang: ShellCommand {
      if isService { return "systemctl restart pve-cluster" }
      return "kill -KILL $(cat /run/pve-cluster.pid); umount -l /etc/pve && \(start)"
    }
  }

  static let subject = "/etc/pve"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let diagnostics = machine.diagnostics, let proxmox = diagnostics.proxmox else {
      return .skipped
    }
    let commands = Commands(manager: diagnostics.manager)
    let hostNameFault = unusableName(machine, proxmox, start: commands.start)
    // The absence is the reason why pmxcfs is not in the cluster; without one, pmxcfs works.
    guard let absence = proxmox.absence else {
      let ofIdentity =
        wrongName(machine, proxmox) ?? hostNameFault ?? wrongAddress(machine, proxmox)
      // With another host name, the directory of the node's new name is no stranger's.
      let guests = ofIdentity == nil ? strandedGuests(machine) : []
      return .found([ofIdentity].compactMap(\.self) + fileFaults(machine, proxmox) + guests)
    }
    func problem(_ kind: Cause.Kind, starting commands: [ShellCommand]) -> CausesOrSkipped {
      let commands = diagnostics.unmasking("pve-cluster") + commands
      return .problem(kind, absence.message, commands: commands, cure: .startOfPmxcfs)
    }
    switch absence {
    case .waiting:
      return .problem(
        .pmxcfsWaiting, absence.message,
        advice: "pmxcfs goes on by itself once the membership is complete; ask again in a minute")
    case .dead:
      if let hostNameFault {
        return .found(postponedRestart(.pmxcfsDead, absence, for: hostNameFault))
      }
      return problem(.pmxcfsDead, starting: [commands.restartAfterHang])
    case .stopped:
      if let hostNameFault { return .found([hostNameFault]) }
      return problem(.pmxcfsStopped, starting: [commands.start])
    case .forcedLocal(let process):
      if let hostNameFault {
        return .found(postponedRestart(.pmxcfsLocal, absence, for: hostNameFault))
      }
      return problem(.pmxcfsLocal, starting: [Commands.ending("\(process)"), commands.start])
    case .standalone:
      // Local mode is right for a machine that is in no cluster.
      guard machine.configuration?.describesCluster == true else { return .skipped }
      if proxmox.file != nil, machine.runsWithoutClusterName { return namelessCluster(machine) }
      if let hostNameFault {
        return .found(postponedRestart(.pmxcfsLocal, absence, for: hostNameFault))
      }
      return .found([standalone(machine, stop: commands.stop, start: commands.start)])
    case .notJoined, .left:
      if let hostNameFault {
        return .found(postponedRestart(.pmxcfsNotJoined, absence, for: hostNameFault))
      }
      return problem(.pmxcfsNotJoined, starting: commands.restart)
    }
  }

  /// Returns the cause if pmxcfs has the cluster's database, and only looks standalone because
  /// corosync runs without a `cluster_name`.
  private static func namelessCluster(_ machine: MachineCheckInput) -> CausesOrSkipped {
    let hasName = machine.configuration?.totem.clusterName != nil
    return .problem(
      .pmxcfsNotJoined, "corosync runs without a cluster_name, so pmxcfs lists no cluster",
      advice: hasName ? nil : "add totem.cluster_name to corosync.conf",
      cure: hasName ? .restart(.rolling, on: machine.place) : .byHand)
  }

  /// Returns the causes for a pmxcfs that needs a restart, and would not start with its host name.
  private static func postponedRestart(
    _ kind: Cause.Kind, _ absence: PmxcfsState.Absence, for unusableName: Cause
  ) -> [Cause] {
    [Cause(kind: kind, message: absence.message, advice: "correct /etc/hosts first"), unusableName]
  }

  /// Returns the cause for a node whose pmxcfs has a database of its own.
  ///
  /// A pmxcfs without a database imports the local corosync.conf, joins, and gets the cluster's
  /// files. Copying corosync.conf to `/etc/pve` would join too, but the database with more writes
  /// then replaces the other one on all nodes.
  private static func standalone(
    _ machine: MachineCheckInput, stop: ShellCommand, start: ShellCommand
  ) -> Cause {
    var cause = Cause(kind: .pmxcfsLocal, message: PmxcfsState.Absence.standalone.message)
    if machine.hasOtherFile || machine.isChoiceOpen {
      cause.advice = "corosync.conf must be repaired first"
      return cause
    }
    let database = Pmxcfs.database.string
    let backup = "\(database).local"
    // If pmxcfs had to be killed, its latest writes are only in a log beside the database.
    let checkpoint: ShellCommand = "sqlite3 \(database) 'PRAGMA wal_checkpoint'"
    let commands = [stop, checkpoint, "mv --backup=numbered \(database) \(backup)", start]
    // The messages below complete this clause with the path of the backup.
    let effect = "its own files, such as guest configurations, are then only in"
    let hasSource = machine.others.contains { other in
      guard other.isQuorate, let proxmox = other.diagnostics?.proxmox else { return false }
      return proxmox.file != nil && proxmox.absence == nil
    }
    guard hasSource else {
      let line = machine.state.line(ShellCommand(inOrder: commands))
      cause.advice =
        "only if another node has the cluster's /etc/pve, join with a new database (\(effect) "
        + "\(backup)): \(command: line)"
      cause.cure = .startOfPmxcfs
      return cause
    }
    return Cause(
      kind: cause.kind,
      message: "\(cause.message); it must join with a new database, and \(effect) \(backup)",
      commands: commands, cure: .startOfPmxcfs)
  }

  /// Returns the cause if the local copy contradicts the shared file, or Proxmox VE can't read
  /// that.
  private static func fileFaults(_ machine: MachineCheckInput, _ proxmox: PmxcfsState) -> [Cause] {
    if machine.hasDisputedCopy, machine.state.isRunning {
      return [
        Cause(
          kind: .fileDiffers, message: SurveyedMachine.copyContradiction,
          advice: "compare the two files, and bring a node of the right one back online")
      ]
    }
    // Without quorum the files in /etc/pve are old, and can't be changed.
    let lacksQuorum = machine.state.quorum?.isQuorate == false
    guard !lacksQuorum, let file = proxmox.file else { return [] }
    return Configuration(Document(Array(file))).linesUnreadableForProxmox.prefix(1).map {
      Cause(
        kind: .sharedFileUnreadable, message: $0,
        cure: .editClusterFile(on: machine.place))
    }
  }

  /// Returns one note for the guests of all former nodes.
  private static func strandedGuests(_ machine: MachineCheckInput) -> [Cause] {
    // Without quorum, the files are old and can't be moved.
    guard machine.state.quorum?.isQuorate == true, machine.isUpToDate, let heir = machine.node,
      let all = machine.diagnostics?.strandedGuests, !all.isEmpty
    else { return [] }
    return [
      Cause(
        kind: .guestsStranded, message: all.map(\.message).joined(separator: "; "),
        details: all.map { $0.takeover(by: heir.label) }, isNote: true)
    ]
  }

  /// Returns the cause if pmxcfs can't start with the host name.
  private static func unusableName(
    _ machine: MachineCheckInput, _ proxmox: PmxcfsState, start: ShellCommand
  ) -> Cause? {
    guard let problem = machine.hostNameProblemForPmxcfs else { return nil }
    let advice = "map it to the node's real address in /etc/hosts"
    if proxmox.isMounted {
      return Cause(
        kind: .managementAddressMissing,
        message: "\(problem), so pmxcfs won't start after a reboot", advice: advice)
    }
    return Cause(
      kind: .pmxcfsStopped, message: "\(problem), so pmxcfs can't start, and /etc/pve is empty",
      advice: "\(advice), then run: \(machine.state.line(start))", cure: .startOfPmxcfs)
  }

  /// Returns the cause if the host name is not the node name, by which Proxmox VE finds a node.
  ///
  /// corosync works in spite of that, but the web interface and migrations do not.
  private static func wrongName(_ machine: MachineCheckInput, _ proxmox: PmxcfsState) -> Cause? {
    guard proxmox.file != nil else { return nil }
    if let cause = RenamedOnlyNode.cause(
      on: machine.place.name, machine.state, names: machine.names)
    {
      return cause
    }
    let shortName = machine.state.shortHostName
    guard let name = machine.node?.name?.value, name != shortName else { return nil }
    return Cause(
      kind: .hostNameDiffers,
      message: "the host name \"\(escaped(shortName))\" is not the node name \"\(escaped(name))\"",
      advice: "restore it in /etc/hostname and /etc/hosts, then reboot")
  }

  /// Returns the cause if the other nodes manage this one at an address that it does not have.
  private static func wrongAddress(_ machine: MachineCheckInput, _ proxmox: PmxcfsState) -> Cause? {
    guard proxmox.file != nil else { return nil }
    func isMissing(_ address: IPAddress) -> Bool { !machine.state.ipAddresses.contains(address) }
    let resolved = (machine.diagnostics?.names?[machine.state.hostName] ?? [])
      .compactMap { IPAddress($0) }.filter { !$0.isLoopback }
    let restart = machine.state.line("systemctl restart pve-cluster")
    if let address = resolved.first, resolved.allSatisfy(isMissing) {
      return Cause(
        kind: .managementAddressMissing,
        message: "the host name resolves to \(address), which no interface has",
        advice: "correct /etc/hosts, then run: \(restart)", cure: .startOfPmxcfs)
    }
    guard let address = proxmox.address.flatMap({ IPAddress($0) }), isMissing(address) else {
      return nil
    }
    return Cause(
      kind: .managementAddressMissing,
      message: "/etc/pve/.members has the address \(address), which no interface has",
      commands: ["systemctl restart pve-cluster"], cure: .startOfPmxcfs)
  }
}

extension MachineCheckInput {
  /// The reason why pmxcfs would not start with the host name, as one clause; nil if none is known.
  var hostNameProblemForPmxcfs: String? {
    // pmxcfs looks up the name without its domain, so only that lookup proves a missing address.
    if names?[state.shortHostName] == [] {
      return "the host name \"\(escaped(state.shortHostName))\" does not resolve"
    }
    let addresses = (names?[state.hostName] ?? []).compactMap { IPAddress($0) }
    guard let address = addresses.first, addresses.allSatisfy(\.isLoopback) else { return nil }
    return "the host name resolves to the loopback address \(address)"
  }
}
