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

extension InstallationCheck {
  /// Returns the cause if the machine has a corosync that none of the checks is made for.
  static func unsupportedRelease(on machine: MachineState) -> Cause? {
    machine.unsupportedRelease.map { release in
      Cause(
        kind: .corosyncUnsupported, message: "corosync \(release) is not supported",
        advice: "corosync-edit needs corosync 3.1 or later to check or change a running cluster")
    }
  }
}

extension MachineState {
  /// The installed release if it is corosync 2 or older; otherwise nil.
  var unsupportedRelease: Release? {
    guard let release = installedRelease else { return nil }
    return release.isBeforeKnet ? release : nil
  }
}
