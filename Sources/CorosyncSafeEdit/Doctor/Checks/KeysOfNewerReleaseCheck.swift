import CorosyncConf

/// The check for settings in the file that only the newer corosync of another node knows.
enum KeysOfNewerReleaseCheck: MachineCheck {
  static let subject = "release"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let file = machine.configuration, let own = machine.state.installedRelease
    else { return .skipped }
    let newest = machine.others.compactMap(\.state.installedRelease).max()
    guard let newest, newest > own else { return .sound }
    func unknown(_ release: Release) -> [Diagnostic] {
      RuleSet.standard.only(["key-newer-than-release"])
        .check(Configuration(Document(file.document.bytes, release: release)))
    }
    let known = unknown(newest).count
    let findings = unknown(own)
    guard findings.count > known, let finding = findings.first else { return .sound }
    return .problem(
      .releaseOld, "corosync is older than on other nodes: \(finding.message)",
      commands: machine.diagnostics?.installer.map { ["\($0) install corosync"] } ?? [],
      advice: "install the version that the other nodes have")
  }
}
