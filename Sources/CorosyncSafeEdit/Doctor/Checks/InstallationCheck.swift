import CorosyncConf

/// The check that corosync is installed.
enum InstallationCheck: MachineCheck {
  static let subject = "package"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    if machine.state.hasCorosync { return .sound }
    return .problem(
      .corosyncMissing, "corosync is not installed",
      commands: machine.diagnostics?.installer.map { ["\($0) install corosync"] } ?? [],
      advice: "install its package")
  }
}
