import CorosyncConf
import CorosyncReport

/// The check of the last errors in corosync's log, for when no other check explains why it ended.
enum LastLogErrorCheck: MachineCheck {
  static let subject = "log"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    // The log of a running corosync belongs to the history of the cluster.
    guard let diagnostics = machine.diagnostics, !machine.state.isRunning else { return .skipped }
    if let (line, advice) = diagnostics.lastKnownError(of: "corosync") {
      let clause = line.hasSuffix(".") ? String(line.dropLast()) : line
      let message = "corosync exited, and logged: \(escaped(clause))"
      return .found([machine.ending(.corosyncFailed, message, advice: advice)])
    }
    // systemd knows more about the end of its services.
    guard diagnostics.hasEndedAbruptly,
      ["success", "", nil].contains(diagnostics.services?["corosync"]?.result)
    else { return .sound }
    return .found([machine.ending(.corosyncCrashed, "corosync crashed or was killed")])
  }
}
