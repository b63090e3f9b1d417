import CorosyncConf

/// The situations in which no repair can be planned.
extension Survey {
  /// A change that must end before a repair may begin; nil if there is none.
  var changeInProgress: DoctorReport.Finding? {
    for machine in machines where machine.runsOwnCluster {
      let cause: Cause
      switch machine.facts.openChange {
      // Guards that only wait for each other must not block the repair that lets them meet.
      case .awaitsNodes where quoratePartitions.isEmpty: continue
      // This counts even without quorum: if the change has cost it, its guards will roll it back.
      case .inProgress, .awaitsNodes:
        cause = Cause(
          kind: .changeUnfinished,
          message: "a change is in progress, or is waiting for confirmation",
          advice: "try again when it has finished: see \(here: "corosync-edit status")", cure: .wait
        )
      case .unconfirmed where machine.isQuorate:
        cause = Cause(
          kind: .changeUnfinished, message: "a change was neither confirmed nor rolled back",
          cure: .recover(on: machine.place), work: UnfinishedWork(.change, .stopped))
      // Without quorum, an unconfirmed change is no reason to wait.
      case .unconfirmed, .stalled, nil: continue
      }
      return DoctorReport.Finding(node: machine.label, cause: cause)
    }
    return nil
  }

  /// Returns a member without ssh if only that could tell the right file or key; nil otherwise.
  func memberThatMustBeAsked(for target: RepairTarget, _ key: KeyChoice?)
    -> (label: String, cause: Cause)?
  {
    guard let working = target.working,
      let member = unreachable.first(where: { working.unreachedMembers.contains($0.label) })
    else { return nil }
    let runsNewerFile = working.machines.contains { machine in
      guard let highest = machine.highestMemberVersion else { return false }
      return highest > working.version
    }
    let isKeyUnproven = key?.isInUse == false
    let isKeyDisputed = isKeyUnproven && possibleKeys(of: working, with: target.file).count > 1
    guard runsNewerFile || isKeyDisputed else { return nil }
    let needed = runsNewerFile ? "the newest configuration" : "the key that the members use"
    let cause = Cause(
      kind: .machineAway,
      message: "only this member can tell \(needed): \(member.failure)", advice: member.solution)
    return (member.label, cause)
  }

  /// Returns the checksums of the key files that the members of a partition may be using.
  private func possibleKeys(of partition: Partition, with file: Configuration) -> Set<String> {
    var checksums: Set<String> = []
    for machine in machines where machine.kinship == .own {
      // The key of a node whose packets the members can't decrypt is no candidate.
      if partition.machines.contains(where: machine.hasKeyMismatch) { continue }
      if let key = machine.key(for: file) { checksums.insert(key.checksum) }
    }
    return checksums
  }

  /// Returns the nodes without ssh, by their labels, if one of them runs a newer file than any
  /// reached machine has.
  ///
  /// A daemon that starts with the older file exits when it meets that node. If it meets others
  /// first, they become quorate with an outdated configuration.
  func outsidersThatMustBeAsked(for target: RepairTarget) -> [String: Cause] {
    let stopped = possibleNodes.filter { !$0.state.isRunning }
    let known = possibleNodes.flatMap(\.configurations) + [target.file]
    guard target.working == nil else { return [:] }
    // A daemon that exits for an older file logs the version that it has met.
    guard let version = stopped.compactMap(\.diagnostics?.versionThatCausedExit).max(),
      known.allSatisfy({ $0.version < version })
    else { return [:] }
    // A member is alive even if it counts as silent, because the survey does not ping members.
    let answering = absentNodes(of: target.file).filter { isMember($0) || !isSilent($0) }
      .map(\.label)
    let suspects = unreachable.filter { answering.contains($0.label) }
    return suspects.keyed(by: \.label).mapValues { node in
      Cause(
        kind: .machineAway,
        message:
          "it may run config_version \(version), which no reachable node has: \(node.failure)",
        advice: node.solution)
    }
  }
}
