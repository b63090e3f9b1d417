import CorosyncConf
import CorosyncReport

/// The check of the file with which corosync starts.
enum ConfigurationFileCheck: MachineCheck {
  static let subject = "file"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard machine.state.hasCorosync else { return .skipped }
    if let unreadable = machine.state.unreadableFile {
      return .problem(.fileRefused, unreadable.message, advice: unreadable.advice)
    }
    if machine.hasOtherFile, let file = machine.configuration {
      return machine.facts.node(in: file) == nil
        ? .found([unlistedMachine(file, machine)]) : .skipped
    }
    if machine.isChoiceOpen { return .skipped }
    if machine.configuration == nil, machine.state.file != nil {
      return .problem(
        .fileRefused, "\(machine.own) file has \(FileSizeLimit.excess)",
        advice: "replace it with a copy from another node")
    }
    guard let file = machine.configuration else {
      return .problem(
        .fileMissing, "\(escaped(machine.state.path)) is missing",
        cure: .fetchFile(mayBeNew: false, on: machine.place))
    }
    if file.isExample, !file.nodes.isEmpty {
      let state = machine.state.hasAndRunsExample ? "is running standalone, with" : "has only"
      return .problem(
        .exampleRuns, "corosync \(state) the package's example configuration",
        cure: .fetchFile(mayBeNew: true, on: machine.place))
    }
    return checkContent(of: file, machine)
  }

  /// Checks that corosync accepts the file.
  private static func checkContent(of file: Configuration, _ machine: MachineCheckInput)
    -> CausesOrSkipped
  {
    // Problems that have their own check are reported there.
    let hasBadNames = HostNameCheck.check(machine).hasProblems
    let told = KeyFileCheck.rules.union(hasBadNames ? HostNameCheck.rules : [])
    let findings = RuleSet.daemonOnly.check(file, options: RuleOptions(machine: machine.facts))
      .filter { $0.severity == .error && !told.contains($0.rule) }
    if let fault = machine.diagnostics?.accessFault {
      return .problem(
        .fileRefused, fault, advice: "correct that file, or move it out of the directory")
    }
    let isExplained =
      !findings.isEmpty || hasBadNames || machine.hasOtherKey || KeyFileCheck.fault(machine) != nil
      || machine.hasBuildConflict || WritableFolderCheck.check(machine).hasProblems
    if !isExplained, let refusal = machine.diagnostics?.refusal {
      let reason = refusal.isEmpty ? "" : ": \(escaped(refusal))"
      let message = "corosync refuses \(machine.own) file\(reason)"
      // If the members run this file, the fault is the machine's, and a repair would undo an edit.
      guard let members = machine.target?.working,
        !members.machines.contains(where: { $0.label == machine.place.name })
      else {
        return .problem(.fileRefused, message, cure: .editLocalFile(on: machine.place))
      }
      let advice = DaemonMessage.advice(for: refusal) ?? "correct that on the machine"
      return .problem(.fileRefused, message, advice: advice)
    }
    if findings.isEmpty { return machine.diagnostics?.isFileUntested == true ? .skipped : .sound }
    let causes: [Cause] = findings.prefix(3).map { finding in
      if finding.rule == "local-node-missing" { return unlistedMachine(file, machine) }
      let line = file.document.position(of: finding.range.lowerBound).line
      let canBeFixed = finding.fixIts.contains(where: \.isSafe)
      let fix = Cure.fixLocalFile(path: machine.state.path, on: machine.place)
      return Cause(
        kind: .fileRefused,
        message: "line \(line) of \(escaped(machine.state.path)): \(finding.message)",
        cure: canBeFixed ? fix : .editLocalFile(on: machine.place))
    }
    return .found(causes)
  }

  /// Returns the cause for a machine that is not in the file.
  ///
  /// If only one node of the file was not found on another machine, the advice names that one.
  private static func unlistedMachine(_ file: Configuration, _ machine: MachineCheckInput) -> Cause
  {
    let taken = machine.others.compactMap { $0.state.facts().node(in: file)?.position }
    let free = file.nodes.filter { !taken.contains($0.position) }.compactMap { $0.name?.value }
    let name = free.count == 1 && file.nodes.count > 1 ? free[0] : nil
    return Cause(
      kind: .nodeUnknown,
      message:
        "no node in \(machine.own) file matches the host name "
        + "\"\(escaped(machine.state.hostName))\" or a local address",
      commands: name.map { ["hostname \($0)", "hostname >/etc/hostname"] } ?? [],
      advice: "set the host name to the node name: hostname NAME && hostname >/etc/hostname")
  }
}
