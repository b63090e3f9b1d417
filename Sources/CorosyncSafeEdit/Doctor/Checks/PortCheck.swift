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
        advice: "find it with \"ss -ulpn\" as root, and stop it", needsRestart: true)
    }
    return .found(causes)
  }
}
