import CorosyncConf

/// The check of the folders to which corosync writes; without them corosync exits or can't answer.
enum WritableFolderCheck: MachineCheck {
  static let subject = "disk"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    // The machine has looked at the folders that its own file names.
    guard let diagnostics = machine.diagnostics, machine.steps.replacedFile == nil else {
      return .skipped
    }
    let causes: [Cause] = diagnostics.folderFaults.map { fault in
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
