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
        message: "\(program)\(process) has UDP port \(holder.port), which corosync needs",
        commands: holder.process.map { ["kill \($0)"] } ?? [],
        advice: "\"ss -ulpn\", run by root, names it: stop it", needsRestart: true)
    }
    return .found(causes)
  }
}
