import CorosyncConf

/// The check of the key file, which encryption needs.
enum KeyFileCheck: MachineCheck {
  static let subject = "key file"

  /// The rules of `lint` for key files, whose findings this check replaces.
  static let rules: Set<RuleID> = ["key-file-missing", "key-file-exposed"]

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    // Only the file says which key file counts.
    guard machine.state.fileFault == nil else { return .skipped }
    guard machine.state.hasCorosync, machine.configuration?.keyPath != nil, !machine.hasOtherKey,
      !machine.isChoiceOpen
    else { return .skipped }
    if let fault = fault(machine) { return .found([fault]) }
    guard let key = machine.state.keyFile, key.permissions & 0o077 != 0 else { return .sound }
    return .found([
      Cause(
        kind: .keyExposed,
        message: "the key file \(redacted(key.path)) is readable by users other than root",
        // pvecm gives the key file of every new cluster this mode.
        commands: ["chmod 0400 \(key.path)"], isNote: machine.diagnostics?.proxmox != nil)
    ])
  }

  /// Returns the reason why corosync can't use the machine's key file; nil if it can.
  static func fault(_ machine: MachineCheckInput) -> Cause? {
    guard let path = machine.configuration?.keyPath, let fault = machine.state.keyFault(at: path)
    else { return nil }
    return Cause(
      kind: .keyMissing, message: "the key file \(redacted(path)) \(fault)",
      advice: "copy it from another node or a backup, with mode 0400; if no copy is left, run "
        + "corosync-keygen on one node")
  }
}
