import CorosyncConf

/// The check that corosync is installed.
enum InstallationCheck: MachineCheck {
  static let subject = "package"

  static func causes(_ machine: MachineCheckInput) -> [Cause]? {
    if machine.report.hasCorosync { return [] }
    return [
      Cause(
        kind: .corosyncMissing, message: "corosync is not installed",
        commands: machine.state?.installer.map { ["\($0) install corosync"] } ?? [],
        advice: "install its package")
    ]
  }
}
