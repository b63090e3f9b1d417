import CorosyncConf

/// Finds the steps that bring each repairable machine to a ``RepairTarget``.
struct MachineStepPlanner {
  typealias Steps = RepairPlan.MachineSteps

  let target: RepairTarget
  let key: KeyChoice?
  let machines: [SurveyedMachine]
  let restartsAll: Bool
  let isSplitBrain: Bool

  private var file: Configuration { target.file }

  /// The steps of all machines, even if they are empty.
  var steps: [Steps] {
    var all = machines.map(steps(for:))
    // A reload reaches all members, and makes them read their key files again.
    // An interrupted repair may have handed out the key without that reload.
    let spreadsKey =
      all.contains { $0.startsCorosync || $0.replacesKey }
      || machines.contains(where: \.hasInterruptedRepair)
    let needsProvenKey = key?.isInUse == false && spreadsKey
    if needsProvenKey || all.contains(where: { $0.daemon == .reload }) {
      for index in all.indices where target.hasMember(machines[index]) && all[index].daemon == nil {
        all[index].daemon = .reload
      }
    }
    // Unless nodes join, the reason for which Pacemaker was held back may still apply.
    if all.allSatisfy({ $0.daemon == nil }) {
      for index in all.indices where isStillHeldBack(on: machines[index]) {
        all[index].startedServices.removeAll { $0 != .device }
      }
    }
    for index in all.indices { all[index].cause = cause(of: all[index], on: machines[index]) }
    return all
  }

  private func steps(for machine: SurveyedMachine) -> Steps {
    var steps = Steps(label: machine.label)
    if machine.state.bytes != file.document.bytes { steps.replacedFile = machine.state.bytes }
    steps.replacesKey = key != nil && machine.key(for: file)?.checksum != key?.checksum
    steps.closesChanges = machine.facts.openChange != nil
    steps.daemon = daemonAction(on: machine, replacesKey: steps.replacesKey)
    steps.savesDatabase = isSplitBrain && machine.isQuorate && machine.facts.proxmox != nil
    if steps.daemon == .restart {
      steps.stoppedServices = [.pacemaker, .device].filter { machine.state[$0].isRunning }
    }
    steps.putsPacemakerAside = steps.startsCorosync && hasForeignCIB(machine)
    steps.startedServices = services(toStartOn: machine, steps)
    return steps
  }

  // MARK: corosync

  private func daemonAction(on machine: SurveyedMachine, replacesKey: Bool) -> Steps.DaemonAction? {
    guard let running = machine.running else { return .start }
    if restartsAll { return .restart }
    if target.hasMember(machine) {
      if machine.runs(file) { return nil }
      return running.match(file) != .different || canReload(running) ? .reload : .restart
    }
    let hasOtherKey = key != nil && (replacesKey || machine.key(for: file)?.isInUse != true)
    let isWithAll = machine.state.cluster?.members.count ?? 0 >= file.nodes.count
    let mayBeOutdated = (hasOtherKey || machine.facts.usesOldAddresses) && !isWithAll
    let isRight = machine.runs(file) && !machine.isQuorate && !mayBeOutdated
    return isRight ? nil : .restart
  }

  /// True if a daemon loads the file without any risk.
  private func canReload(_ running: RunningConfiguration) -> Bool {
    Plan(from: running.configuration, to: file).isHarmless
  }

  // MARK: Services

  private func services(toStartOn machine: SurveyedMachine, _ steps: Steps) -> [SystemService] {
    let state = machine.state
    func canStart(_ service: SystemService) -> Bool {
      let own = state[service]
      return own.isInstalled && !own.isMasked && (!own.isRunning || steps.daemon == .restart)
    }
    let pending = machine.pendingServices
    var services: [SystemService] = []
    if file.quorum.device != nil, canStart(.device) { services.append(.device) }
    let needsPacemaker =
      steps.startsCorosync && usesPacemaker(machine) || pending.contains(.pacemaker)
    if needsPacemaker, canStart(.pacemaker) { services.append(.pacemaker) }
    let units = steps.daemon == .restart ? state.dependents.value?.unmanaged ?? [] : []
    return (services + units + pending.filter { !SystemService.stack.contains($0) }).uniqued()
  }

  private func usesPacemaker(_ machine: SurveyedMachine) -> Bool {
    func wantsPacemaker(_ machine: SurveyedMachine) -> Bool {
      machine.state[.pacemaker].isRunning || machine.state[.pacemaker].isEnabled
    }
    // Debian starts Pacemaker with the example, so there only the CIB says anything about the cluster.
    let name = file.totem.clusterName?.value
    let users = machines.filter { $0.kinship == .own && wantsPacemaker($0) }
      .filter { !$0.runsExample || name != nil && $0.state.pacemaker?.clusterName == name }
    if wantsPacemaker(machine), !users.isEmpty { return true }
    return machines.contains { $0.runsOwnCluster && $0.state[.pacemaker].isRunning }
  }

  /// True if an earlier repair has held Pacemaker back, and it would still fence an absent node.
  private func isStillHeldBack(on machine: SurveyedMachine) -> Bool {
    guard machine.isPacemakerHeldBack else { return false }
    guard target.hasMember(machine), let working = target.working else { return true }
    return working.ids.count < file.nodes.count
      && !working.machines.contains { $0.state[.pacemaker].isRunning }
  }

  /// True if the machine has a CIB that is not the cluster's, and could replace it.
  private func hasForeignCIB(_ machine: SurveyedMachine) -> Bool {
    guard let name = machine.state.pacemaker?.clusterName, name != file.totem.clusterName?.value
    else { return false }
    return machines.contains { other in
      guard target.hasMember(other), let pacemaker = other.state.pacemaker else { return false }
      return pacemaker.isRunning && pacemaker.clusterName != name
    }
  }

  // MARK: The reason

  /// True if the machine is a member, and runs the file as it was before the repair raised its version.
  private func hasLoadedFile(_ machine: SurveyedMachine) -> Bool {
    target.hasMember(machine)
      && (target.isRaised ? machine.running?.match(file) == .exact : machine.runs(file))
  }

  private func cause(of steps: Steps, on machine: SurveyedMachine) -> Cause? {
    let source = escaped(target.source)
    let (kind, message): (Cause.Kind, String)
    if machine.runsExample {
      (kind, message) = (.exampleRuns, "corosync runs the package's example configuration")
    } else if machine.isQuorate, !target.hasMember(machine), target.working != nil {
      (kind, message) = (
        .fileDiffers, "split brain: it is quorate in a partition without \(source)"
      )
    } else if machine.state.file == nil {
      (kind, message) = (.fileMissing, "\(escaped(machine.state.path)) is missing")
    } else if steps.replacedFile != nil, machine.file?.runsLike(file) != true {
      kind = target.hasMember(machine) ? .fileNotLoaded : .fileDiffers
      let right = target.working == nil ? "configuration of \(source)" : "running configuration"
      message = "corosync.conf differs from the \(right)"
    } else if steps.replacesKey, machine.key(for: file) == nil {
      (kind, message) = (.keyMissing, "the authkey is missing, or is too short")
    } else if steps.replacesKey {
      kind = .keyDiffers
      message = "the authkey differs from that of \(escaped(key?.holder ?? target.source))"
    } else if steps.daemon == .start {
      (kind, message) = (.corosyncNotStarted, "corosync is not running")
    } else if steps.daemon != nil, !hasLoadedFile(machine) {
      kind = target.hasMember(machine) ? .versionNotLoaded : .fileOutdated
      message = "corosync has not loaded the cluster's configuration and key"
    } else if steps.startedServices.contains(.device), steps.daemon == nil {
      (kind, message) = (.deviceStopped, "corosync-qdevice is not running")
    } else if steps.startedServices.contains(.pacemaker), steps.daemon == nil {
      (kind, message) = (.pacemakerStopped, "an earlier repair has left Pacemaker stopped")
    } else {
      return nil
    }
    return .repairable(kind, message)
  }
}
