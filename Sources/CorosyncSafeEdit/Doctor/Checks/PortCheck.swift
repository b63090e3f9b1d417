import CorosyncConf

/// The check for other programs on the UDP ports of corosync.
enum PortCheck: MachineCheck {
  static let subject = "ports"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let diagnostics = machine.diagnostics else { return .skipped }
    let causes: [Cause] = diagnostics.portHolders.map { holder in
      let program = holder.program.map { "\"\(escaped($0))\"" } ?? "another program"
      let process = holder.process.map { " (process \($0))" } ?? ""
      return Cause(
        kind: .portTaken,
        message: "UDP port \(holder.port) is already in use by \(program)\(process)",
        commands: holder.process.map { ["kill \($0)"] } ?? [],
        advice: "find it with \"ss -ulpn\" as root, and stop it")
    }
    return .found(causes.isEmpty ? unboundPorts(machine) : causes)
  }

  /// knet does not try again to bind a port that another program held when corosync started.
  private static func unboundPorts(_ machine: MachineCheckInput) -> [Cause] {
    guard let file = machine.configuration, machine.isUpToDate else { return [] }
    let restart = Cure.restart(.rollingWithDeadLink, on: machine.place)
    return (machine.diagnostics?.unboundLinks(of: file) ?? []).map { link in
      Cause(
        kind: .portTaken,
        message: "corosync could not bind UDP port \(file.port(of: link)) when it started",
        cure: machine.steps.startsCorosync ? .repair : restart, link: link)
    }
  }
}

extension MachineDiagnostics {
  /// Returns the knet links of a loaded file for which corosync has no socket, although it could.
  func unboundLinks(of file: Configuration) -> [LinkNumber] {
    // knet opens a socket only for a peer.
    guard file.nodes.count > 1 else { return [] }
    guard failedReads?[PendingRestartCheck.subject] == nil else { return [] }
    // A daemon with other ports has not restarted since they were changed.
    guard file.totem.transport == .knet, let boundPorts, portHolders.isEmpty,
      boundPorts.isSubset(of: file.links.map(file.port)), keysForRestart == nil
    else { return [] }
    return file.links.filter { link in
      file.interfaces[link]?.transport?.value != "sctp" && !boundPorts.contains(file.port(of: link))
    }
  }
}
