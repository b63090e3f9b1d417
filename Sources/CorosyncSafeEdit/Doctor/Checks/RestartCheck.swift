import CorosyncConf

/// The check for values of the file that corosync has loaded, and will use only after a restart.
enum RestartCheck: MachineCheck {
  static let subject = "restart"

  static func causes(_ machine: MachineCheckInput) -> [Cause]? {
    guard let keys = machine.state?.keysForRestart, let file = machine.configuration,
      !machine.hasOtherVersion
    else { return nil }
    return [
      Cause(
        kind: .restartNeeded,
        message:
          "corosync uses \(list(keys.map { file.secrets.redacted($0) })) only after a restart",
        commands: ["corosync-edit restart --if-needed"])
    ]
  }
}
