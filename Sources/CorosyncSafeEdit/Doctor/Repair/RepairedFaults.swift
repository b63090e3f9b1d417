import CorosyncConf

/// The words for the faults that the steps of one machine correct.
struct RepairedFaults {
  let machine: SurveyedMachine
  let steps: RepairPlan.MachineSteps

  /// What its daemon needs for its own sake, without a reload that only other members need.
  let action: RepairPlan.MachineSteps.DaemonAction?
  let target: RepairTarget
  let survey: Survey

  /// The cluster's file, without the raised `config_version` that the repair may give it.
  private var file: Configuration { target.original ?? target.file }
  private var isMember: Bool { target.hasMember(machine) }

  var causes: [Cause] {
    if machine.runsExample, !steps.isEmpty {
      return [.repairable(.exampleRuns, "corosync runs the package's example configuration")]
    }
    if action == .restart || action == .stop, hasRivalQuorum {
      return [.repairable(.fileDiffers, "split brain: it is quorate in a partition of its own")]
    }
    let ofFiles = [nodeIDFault ?? fileFault, keyFault].compactMap(\.self)
    if !ofFiles.isEmpty { return ofFiles }
    guard let fault = daemonFault ?? textFault else { return [] }
    return [fault]
  }

  /// True if the machine has quorum outside of the working partition.
  ///
  /// It does not count if it only has not noticed that the members have dropped it.
  private var hasRivalQuorum: Bool {
    guard machine.isQuorate, !isMember, let working = target.working else { return false }
    return !working.hasDropped(machine)
  }

  /// The fault if the machine has loaded a wrong nodeid, or would start with one.
  private var nodeIDFault: Cause? {
    guard action != nil || steps.replacedFile != nil, !machine.hasStaleCopy,
      let own = machine.loaded ?? machine.file, own.isOfSameCluster(as: file)
    else { return nil }
    let ofCluster = survey.nodeIDConflicts(in: file)
    if let conflict = ofCluster.first(where: { $0.label == machine.label }) {
      return .repairable(
        .fileDiffers,
        "corosync runs as nodeid \(conflict.running), but the cluster's file has nodeid "
          + "\(conflict.written) for this node")
    }
    let conflict = survey.nodeIDConflicts(in: own).first { !ofCluster.contains($0) }
    return conflict.map { .repairable(.fileDiffers, $0.clause(about: "it")) }
  }

  private var fileFault: Cause? {
    guard steps.replacedFile != nil else { return nil }
    guard machine.state.file != nil else {
      return .repairable(.fileMissing, "\(escaped(machine.state.path)) is missing")
    }
    guard let own = machine.file, own.isUsable else {
      let kind: Cause.Kind = isMember ? .fileNotLoaded : .fileDiffers
      return .repairable(kind, "corosync.conf is not a valid file of the cluster")
    }
    if own.runsLike(file, isExact: true) { return nil }
    if machine.hasStaleCopy { return .repairable(.fileDiffers, SurveyedMachine.copyContradiction) }
    if isMember, machine.runs(file) {
      if machine.sharedFile?.document.bytes == file.document.bytes {
        return .repairable(
          .copyOutdated, "/etc/corosync/corosync.conf differs from /etc/pve/corosync.conf")
      }
      return .repairable(.fileNotLoaded, "corosync.conf differs from the running configuration")
    }
    if own.version == file.version {
      let version = own.configVersion == nil ? "" : ", but has the same config_version"
      return .repairable(.fileDiffers, "corosync.conf differs from that of the cluster\(version)")
    }
    return .repairable(
      .fileOutdated,
      "corosync.conf has config_version \(versionText(own.configVersion)), but \(versionOfCluster)")
  }

  /// A difference that the daemons don't show, such as a comment, but which blocks changes.
  private var textFault: Cause? {
    guard isMember, let own = steps.replacedFile, own != file.document.bytes,
      let other = target.working?.machines.first(where: { $0.state.bytes == file.document.bytes })
    else { return nil }
    return .repairable(
      .fileNotLoaded,
      "corosync.conf matches the running configuration, but its text differs from the file on "
        + escaped(other.label))
  }

  private var versionOfCluster: String {
    let verb = target.isRunning ? "runs" : "has"
    return "the cluster \(verb) config_version \(versionText(file.configVersion))"
  }

  private var keyFault: Cause? {
    guard steps.replacesKey, let path = file.keyPath else { return nil }
    let name = "the key file \(redacted(path))"
    if machine.key(for: file) != nil {
      return .repairable(.keyDiffers, "\(name) differs from that of the cluster")
    }
    return .repairable(.keyMissing, "\(name) \(machine.state.keyFault(at: path) ?? "is missing")")
  }

  private var daemonFault: Cause? {
    // Why a daemon is stopped is for the checks of the machine to say.
    guard action == .reload || action == .restart else { return nil }
    let kind: Cause.Kind = isMember ? .versionNotLoaded : .fileOutdated
    if machine.runningVersion != file.version {
      let version = versionText(machine.state.cluster?.version)
      return .repairable(kind, "corosync runs config_version \(version), but \(versionOfCluster)")
    }
    guard machine.runs(file) else {
      return .repairable(kind, "corosync has not loaded the cluster's configuration")
    }
    if isMember, machine.running?.isDamaged == true {
      return .repairable(
        kind, "corosync has rejected its last reload, and has lost keys of its map")
    }
    if machine.facts.usesOldAddresses, !isMember {
      return .repairable(kind, "corosync uses addresses that the host names no longer resolve to")
    }
    // The only reason left is the key, except on a member that reloads for a raised config_version.
    if isMember, target.isRaised { return nil }
    let decryptionErrorCount = machine.diagnostics?.decryptionErrors?.count ?? 0
    guard decryptionErrorCount > 0 else { return nil }
    return .repairable(
      .keyDiffers, "corosync has not loaded its key file, and can't decrypt packets")
  }
}
