import CorosyncConf

/// The check of Proxmox VE's cluster file system, and of the file that it gives to this node.
enum ProxmoxCheck: MachineCheck {
  static let subject = "/etc/pve"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let diagnostics = machine.diagnostics, let proxmox = diagnostics.proxmox else {
      return .skipped
    }
    let isService = diagnostics.manager == .systemd
    let start: ShellCommand =
      isService ? "systemctl start pve-cluster" : diagnostics.manager.start("pmxcfs")
    if proxmox.isDead ?? false {
      let restart: ShellCommand =
        if isService {
          "systemctl restart pve-cluster"
        } else {
          "kill -KILL $(cat /run/pve-cluster.pid); umount -l /etc/pve && \(start)"
        }
      return .problem(
        .pmxcfsDead, "pmxcfs does not respond, so /etc/pve is inaccessible", commands: [restart])
    }
    let loopback = loopbackName(machine, proxmox, start: start)
    if !proxmox.isMounted {
      if let loopback { return .found([loopback]) }
      return .problem(
        .pmxcfsStopped, "pmxcfs is not running, so /etc/pve is empty", commands: [start])
    }
    if let process = proxmox.localProcess {
      return .problem(
        .pmxcfsLocal, "pmxcfs is running in local mode (pmxcfs -l)",
        commands: [InitSystem.ending(process), start])
    }
    let ofIdentity = loopback.map { [$0] } ?? identityFaults(machine, proxmox)
    return .found(ofIdentity + fileFaults(machine, proxmox))
  }

  private static func fileFaults(_ machine: MachineCheckInput, _ proxmox: PmxcfsState) -> [Cause] {
    // Without quorum the files in /etc/pve are old, and can't be changed.
    guard machine.diagnostics?.daemon?.quorum?.isQuorate != false, let file = proxmox.file else {
      return []
    }
    return Configuration(Document(Array(file))).linesUnreadableForProxmox.prefix(1).map {
      Cause(kind: .sharedFileUnreadable, message: $0, commands: ["corosync-edit edit"])
    }
  }

  /// Returns the cause if the host name has only loopback addresses, with which pmxcfs can't start.
  private static func loopbackName(
    _ machine: MachineCheckInput, _ proxmox: PmxcfsState, start: ShellCommand
  ) -> Cause? {
    let addresses = (machine.names?[machine.state.hostName] ?? []).compactMap { IPAddress($0) }
    guard let address = addresses.first, addresses.allSatisfy(\.isLoopback) else { return nil }
    let problem = "the host name resolves to the loopback address \(address)"
    let advice = "map it to the node's real address in /etc/hosts"
    if proxmox.isMounted {
      return Cause(
        kind: .managementAddressMissing,
        message: "\(problem), so pmxcfs won't start after a reboot", advice: advice)
    }
    return Cause(
      kind: .pmxcfsStopped, message: "\(problem), so pmxcfs can't start, and /etc/pve is empty",
      advice: "\(advice), then run: \(machine.state.line(start))")
  }

  /// Returns the faults of the host name and of its address, by which Proxmox VE finds a node.
  ///
  /// corosync works in spite of them, but the web interface and migrations do not.
  private static func identityFaults(_ machine: MachineCheckInput, _ proxmox: PmxcfsState)
    -> [Cause]
  {
    guard proxmox.file != nil else { return [] }
    let host = machine.state.hostName
    let shortName = String(host.prefix { $0 != "." })
    if let name = machine.node?.name?.value, name != shortName {
      return [
        Cause(
          kind: .hostNameDiffers,
          message:
            "the host name \"\(escaped(shortName))\" is not the node name \"\(escaped(name))\"",
          advice: "restore it in /etc/hostname and /etc/hosts, then reboot")
      ]
    }
    func isMissing(_ address: IPAddress) -> Bool { !machine.state.ipAddresses.contains(address) }
    let resolved = (machine.diagnostics?.names?[host] ?? []).compactMap { IPAddress($0) }
      .filter { !$0.isLoopback }
    let restart = machine.state.line("systemctl restart pve-cluster")
    if let address = resolved.first, resolved.allSatisfy(isMissing) {
      return [
        Cause(
          kind: .managementAddressMissing,
          message: "the host name resolves to \(address), which no interface has",
          advice: "correct /etc/hosts, then run: \(restart)")
      ]
    }
    guard let address = proxmox.address.flatMap({ IPAddress($0) }), isMissing(address) else {
      return []
    }
    return [
      Cause(
        kind: .managementAddressMissing,
        message: "/etc/pve/.members has the address \(address), which no interface has",
        commands: ["systemctl restart pve-cluster"])
    ]
  }
}
