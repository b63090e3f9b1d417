import CorosyncConf

/// The check of the key file, which encryption needs and which must be the same on all nodes.
enum KeyFileCheck: MachineCheck {
  static let subject = "key file"

  /// The rules of `lint` for key files, whose findings this check replaces.
  static let rules: Set<RuleID> = ["key-file-missing", "key-file-exposed"]

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    // Only the file says which key file counts.
    guard machine.state.fileFault == nil else { return .skipped }
    guard machine.state.hasCorosync, machine.usesKey else { return .skipped }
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

  /// Returns the reason why the machine can't talk to the members with its key file; nil if it can.
  static func fault(_ machine: MachineCheckInput) -> Cause? {
    let other = machine.member?.state.keyFile
    guard let wanted = other ?? machine.state.keyFile, machine.usesKey else { return nil }
    let path = redacted(wanted.path)
    func unusable(_ fault: String) -> Cause {
      let message = "the key file \(path) \(fault)"
      if machine.member != nil { return machine.repairable(.keyMissing, message) }
      return Cause(
        kind: .keyMissing, message: message,
        advice: "copy it from another node with mode 0400; for a new cluster, run corosync-keygen")
    }
    guard let key = machine.state.keyFile, let checksum = key.checksum else {
      let fault = machine.state.keyFile?.fault.map { "can't be read: \(escaped($0))" }
      return unusable(fault ?? "is missing")
    }
    if let member = machine.member, let other = other?.checksum, other != checksum {
      return machine.repairable(
        .keyDiffers, "the key file \(path) differs from that of \(escaped(member.label))")
    }
    return key.facts.fault.map(unusable)
  }
}

extension MachineCheckInput {
  /// True if the cluster encrypts with a key file.
  fileprivate var usesKey: Bool {
    (member?.state.configuration ?? configuration)?.keyPath != nil
  }
}
