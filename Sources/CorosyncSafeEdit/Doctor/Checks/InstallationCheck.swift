import CorosyncConf

/// The check that corosync is installed.
enum InstallationCheck: MachineCheck {
  static let subject = "package"

  static func causes(_ machine: Examination) -> [Cause]? {
    if machine.machine.hasCorosync { return [] }
    return [
      Cause(
        kind: .corosyncMissing, message: "corosync is not installed",
        commands: machine.health?.installer.map { ["\($0) install corosync"] } ?? [],
        advice: "install its package")
    ]
  }
}
