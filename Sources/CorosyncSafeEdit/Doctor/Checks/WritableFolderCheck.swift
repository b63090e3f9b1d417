import CorosyncConf

/// The check of the folders to which corosync writes; without them corosync exits or can't answer.
enum WritableFolderCheck: MachineCheck {
  static let subject = "disk"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    let ofFolders = checkFolders(machine)
    guard !ofFolders.hasProblems, let log = machine.unwritableLog else { return ofFolders }
    return .problem(
      .folderReadOnly, "\(redacted(log)) can't be written, but corosync logs to it",
      advice: "make that file writable, or move it away")
  }

  private static func checkFolders(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard var faults = machine.diagnostics?.folderFaults else { return .skipped }
    if machine.steps.replacedFile != nil {
      // The machine has looked at the folders of its own file, and the new one may name others.
      // A full disk would make the repair fail in any case.
      faults.removeAll { $0.kind != .full }
      if faults.isEmpty { return .skipped }
    }
    let causes: [Cause] = faults.map { fault in
      let path = redacted(fault.path)
      return switch fault.kind {
      case .missing:
        Cause(
          kind: .folderMissing, message: "\(path) is missing, but corosync must write to it",
          commands: ["mkdir -p \(fault.path)"])
      case .readOnly:
        Cause(
          kind: .folderReadOnly, message: "\(path) is read-only, but corosync must write to it",
          commands: [#"mount -o remount,rw "$(findmnt -no TARGET -T \#(fault.path))""#])
      case .full:
        Cause(
          kind: .diskFull, message: "no space is left in \(path), but corosync must write to it",
          advice: "free some space, and check with: \(command: "df -h \(fault.path)")")
      }
    }
    return .found(causes)
  }
}
