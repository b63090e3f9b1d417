import CorosyncConf
import CorosyncReport

/// The check of the file with which corosync starts, and its comparison with the members' file.
enum ConfigurationFileCheck: MachineCheck {
  static let subject = "file"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard machine.state.hasCorosync else { return .skipped }
    if let unreadable = machine.state.unreadableFile {
      return .problem(.fileRefused, unreadable.message, advice: unreadable.advice)
    }
    if machine.configuration == nil, machine.state.file != nil {
      return .problem(
        .fileRefused, "\(machine.own) file has \(FileSizeLimit.excess)",
        advice: "replace it with a copy from another node")
    }
    guard let file = machine.configuration else {
      let message = "\(escaped(machine.state.path)) is missing"
      if machine.member != nil { return .found([machine.repairable(.fileMissing, message)]) }
      return .problem(
        .fileMissing, message,
        advice: "if it belongs to a cluster: \(here: "corosync-edit doctor --fix --from NODE")")
    }
    if let cause = difference(file, machine) { return .found([cause]) }
    if machine.state.runsExample, machine.member == nil {
      return .problem(
        .exampleRuns, "corosync is running standalone, with the package's example configuration",
        advice:
          "to join a cluster, run on one of its nodes: corosync-edit node add NAME --addr ADDRESS")
    }
    // Problems that have their own check are reported there.
    let hasBadNames = HostNameCheck.check(machine).hasProblems
    let told = KeyFileCheck.rules.union(hasBadNames ? HostNameCheck.rules : [])
    let findings = RuleSet.daemonOnly.check(file, options: RuleOptions(machine: machine.facts))
      .filter { $0.severity == .error && !told.contains($0.rule) }
    if let fault = machine.diagnostics?.accessFault {
      return .problem(
        .fileRefused, fault, advice: "correct that file, or move it out of the directory")
    }
    if findings.isEmpty, !hasBadNames, KeyFileCheck.fault(machine) == nil,
      let refusal = machine.diagnostics?.refusal
    {
      let reason = refusal.isEmpty ? "" : ": \(escaped(refusal))"
      return .problem(
        .fileRefused, "corosync refuses \(machine.own) file\(reason)", commands: machine.ownEdit,
        advice: DaemonMessage.advice(for: refusal))
    }
    if findings.isEmpty {
      let result = notLoaded(file, machine)
      return machine.diagnostics?.isFileUntested == true && !result.hasProblems ? .skipped : result
    }
    let causes: [Cause] = findings.prefix(3).map { finding in
      if finding.rule == "local-node-missing" { return unlistedMachine(file, machine) }
      let line = file.document.position(of: finding.range.lowerBound).line
      let canBeFixed = finding.fixIts.contains(where: \.isSafe)
      let fix: ShellCommand = "corosync-edit lint --fix \(machine.state.path)"
      return Cause(
        kind: .fileRefused,
        message: "line \(line) of \(escaped(machine.state.path)): \(finding.message)",
        commands: canBeFixed ? [fix] : machine.ownEdit)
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

  /// Returns the difference from the members' file; nil if there is none.
  private static func difference(_ file: Configuration, _ machine: MachineCheckInput) -> Cause? {
    guard let member = machine.member, let other = member.state.file,
      other != machine.state.file,
      !(machine.isWorkingMember && machine.outweighsMember)
    else { return nil }
    let label = escaped(member.label)
    if machine.state.runsExample {
      return machine.repairable(
        .exampleRuns, "corosync runs the package's example configuration, not \(label)'s")
    }
    if let cause = removal(machine) { return cause }
    let version = file.configVersion
    let running = member.state.cluster?.version
    let isOther = version == running
    // A member that runs the same `config_version` as the others needs only their file, no restart.
    if machine.isMember, machine.state.cluster?.version == running {
      return machine.repairable(
        .fileNotLoaded, "\(machine.own) file differs from that of \(label)")
    }
    let message =
      if isOther {
        "\(machine.own) file differs from that of \(label), but has the same config_version"
      } else {
        "\(label) runs config_version \(versionText(running)), "
          + "\(machine.own) file has \(versionText(version))"
      }
    return machine.repairable(isOther ? .fileDiffers : .fileOutdated, message)
  }

  /// Checks that corosync runs with the `config_version` of its file.
  private static func notLoaded(_ file: Configuration, _ machine: MachineCheckInput)
    -> CausesOrSkipped
  {
    guard machine.hasOtherVersion, machine.isMember, !machine.state.runsExample else {
      return .sound
    }
    let message =
      "corosync runs config_version \(versionText(machine.state.cluster?.version)), but "
      + "\(machine.own) file has \(versionText(file.configVersion))"
    return .found([machine.repairable(.versionNotLoaded, message)])
  }

  /// Returns the cause if the members have removed the node; nil if they still have it.
  private static func removal(_ machine: MachineCheckInput) -> Cause? {
    guard let node = machine.node, let member = machine.member,
      let file = member.state.configuration, !file.nodes.isEmpty,
      machine.state.facts().node(in: file) == nil,
      !file.nodes.contains(where: {
        $0.name?.value == node.name?.value || $0.id?.value == node.id?.value
      })
    else { return nil }
    let name = node.name?.value ?? machine.state.hostName
    var options: [String] = []
    for (link, address) in node.addresses {
      let prefix = link.rawValue == 0 ? "" : "\(link)="
      options += ["--addr", prefix + address.value]
    }
    if machine.configuration?.keyPath != nil { options.append("--with-key") }
    return Cause(
      kind: .nodeRemoved,
      message: "node \"\(escaped(name))\" is no longer in the nodelist on \(escaped(member.label))",
      advice: "to add it again, run on \(escaped(member.label)): "
        + "\(command: "corosync-edit node add \(name) \(options)")")
  }
}

extension MachineCheckInput {
  fileprivate var ownEdit: [ShellCommand] { ["corosync-edit edit --here"] }
}
