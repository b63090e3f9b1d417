import CorosyncConf

/// The check for values of the file that corosync has loaded, and will use only after a restart.
enum PendingRestartCheck: MachineCheck {
  static let subject = "restart"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard machine.isUpToDate, !machine.steps.startsCorosync else { return .skipped }
    guard let keys = machine.diagnostics?.keysForRestart, let file = machine.configuration else {
      return .skipped
    }
    return .problem(
      .restartNeeded,
      "corosync needs a restart to apply \(list(keys.map { file.secrets.redacted($0) }))",
      cure: .restart(.ifNeeded, on: machine.place))
  }
}
