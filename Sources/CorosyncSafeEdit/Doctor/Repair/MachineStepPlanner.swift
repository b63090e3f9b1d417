import CorosyncConf

/// Finds the steps that bring each repairable machine to a ``RepairTarget``.
struct MachineStepPlanner {
  typealias Steps = RepairPlan.MachineSteps

  /// The facts about the whole repair on which the steps of each machine depend.
  private struct Overview {
    /// True if a member reloads; that reaches all members.
    let reloadsMembers: Bool

    /// True if any corosync starts, stops, restarts or reloads.
    let touchesDaemons: Bool

    /// True if any corosync starts or restarts.
    let startsDaemons: Bool

    /// True if a Proxmox VE node has quorum with a stale local copy.
    let hasStaleQuorum: Bool
  }

  let daemons: DaemonPlanner
  let isSplitBrain: Bool

  private var target: RepairTarget { daemons.target }
  private var file: Configuration { target.file }
  private var machines: [SurveyedMachine] { daemons.machines }

  func addSteps(to plan: inout RepairPlan) {
    let decisions = machines.map(daemons.decision(for:))
    let actions = decisions.compactMap(\.action)
    let overview = Overview(
      reloadsMembers: actions.contains(.reload),
      touchesDaemons: !actions.isEmpty,
      startsDaemons: actions.contains(.start) || actions.contains(.restart),
      hasStaleQuorum: machines.contains { $0.hasStaleCopy && $0.hasQuorumToLose })

    for (machine, decision) in zip(machines, decisions) {
      let steps = steps(for: machine, decision, overview)
      if !steps.isEmpty { plan.machines.append(steps) }
      if decision.joins { plan.expectedMembers.append(machine.label) }
      if steps.startsCorosync {
        plan.warnings += warningsOfDisabledPacemaker(on: machine) + warningsOfDevice(on: machine)
      }
      if steps.stallEnding == .kill {
        plan.warnings.append(
          "corosync will be killed on \(escaped(machine.label)), because Pacemaker can't stop "
            + "there; that node runs no resources")
      }
      switch decision {
      case .stuck(let node):
        plan.obstacles[machine.label] = node.cause(
          hasFile: machine.state.bytes == file.document.bytes)
      case .cutOff, .stop: plan.cutOff.insert(machine.label)
      case .disabled: plan.obstacles[machine.label] = disabledCorosync(on: machine)
      case .reload(let objections), .restart(let objections): plan.objections += objections
      case .keep:
        let staysUntouched = steps.daemon == nil
        if staysUntouched, overview.startsDaemons, daemons.canReloadUnknownKey(on: machine) {
          plan.mayReloadKey.append(machine.label)
        }
      case .start: break
      }
    }
    // Guards that wait for each other go on once they meet, so only other work ends their change.
    if plan.machines.allSatisfy(onlyDismissesGuard) { plan.machines = [] }
  }

  private func onlyDismissesGuard(_ steps: Steps) -> Bool {
    var others = steps
    others.closesChanges = false
    return others.isEmpty && daemons.survey[steps.label]?.facts.openChange == .awaitsNodes
  }

  private func steps(
    for machine: SurveyedMachine, _ decision: DaemonPlanner.Decision, _ overview: Overview
  ) -> Steps {
    var steps = fileSteps(for: machine)
    // A raised config_version is written only if some daemon will load it. Otherwise the next
    // repair would mistake the file for somebody's edit.
    if target.isRaised, !overview.touchesDaemons { steps.replacedFile = nil }

    steps.daemon = decision.action
    if steps.daemon == .restart { steps.stallEnding = daemons.stalling(machine)?.ending }
    if case .keep = decision, overview.reloadsMembers, target.hasMember(machine) {
      steps.daemon = .reload
    }

    // When partitions rejoin, pmxcfs keeps the database of only one of them.
    let hasOwnWrites = isSplitBrain && machine.isQuorate
    let mayLoseWrites = hasOwnWrites || overview.hasStaleQuorum
    steps.savesDatabase = mayLoseWrites && overview.touchesDaemons && machine.facts.proxmox != nil

    if steps.daemon == .stop { planStayingStopped(&steps, on: machine) }
    if decision.joins {
      addServices(to: &steps, on: machine)
      // If no daemon is touched, no node joins, and a Pacemaker that was held back has to stay so.
      // The quorum device is then the only service to start.
      if !overview.touchesDaemons, isStillHeldBack(on: machine) {
        steps.startedServices = steps.startedServices.filter { $0 == .device }
      }
    }

    let faults = RepairedFaults(
      machine: machine, steps: steps, action: decision.action, target: target,
      survey: daemons.survey)
    steps.causes = faults.causes
    return steps
  }

  /// Returns what is wrong with the file and the key of a machine that gets no steps.
  func faultsOfFiles(on machine: SurveyedMachine) -> [Cause] {
    let faults = RepairedFaults(
      machine: machine, steps: fileSteps(for: machine), action: nil, target: target,
      survey: daemons.survey)
    return faults.causes
  }

  private func fileSteps(for machine: SurveyedMachine) -> Steps {
    var steps = Steps(label: machine.label)
    if machine.state.bytes != file.document.bytes { steps.replacedFile = machine.state.bytes }
    if let key = daemons.key {
      steps.replacesKey = machine.key(for: file)?.checksum != key.checksum
    }
    steps.closesChanges = machine.facts.openChange != nil
    return steps
  }

  // MARK: Services

  private func addServices(to steps: inout Steps, on machine: SurveyedMachine) {
    if steps.daemon == .restart {
      steps.stoppedServices = [.pacemaker, .device].filter { machine.state[$0].isRunning }
    }
    steps.putsPacemakerAside = steps.startsCorosync && hasForeignCIB(machine)
    steps.startedServices = services(toStartOn: machine, steps)
    if lacksVotesForQuorum(machine), steps.startedServices.contains(.pacemaker) {
      steps.startedServices.removeAll { $0 == .pacemaker }
      // Without a start of corosync, the record of an earlier repair has Pacemaker already.
      if steps.startsCorosync { steps.deferredServices = [.pacemaker] }
    }
  }

  /// True if a machine will have no quorum, because it can't get the vote of the quorum device.
  private func lacksVotesForQuorum(_ machine: SurveyedMachine) -> Bool {
    guard let device = file.quorum.device, machine.state.lacksCertificates(for: device) else {
      return false
    }
    let joining = machines.compactMap { $0.node(in: file)?.id?.value }
    let members = (target.working?.ids ?? []).union(joining)
    return !QuorumSettings(file).canBeQuorate(members, withDevice: false)
  }

  /// Stops what a restart would stop, and leaves the starts to a later repair.
  private func planStayingStopped(_ steps: inout Steps, on machine: SurveyedMachine) {
    var restart = steps
    restart.daemon = .restart
    addServices(to: &restart, on: machine)
    steps.stoppedServices = restart.stoppedServices
    steps.deferredServices = restart.startedServices
  }

  private func services(toStartOn machine: SurveyedMachine, _ steps: Steps) -> [SystemService] {
    let state = machine.state
    func canStart(_ service: SystemService) -> Bool {
      let own = state[service]
      guard own.isInstalled, !own.isMasked else { return false }
      // A running service needs a start only if the restart of corosync stops it.
      if own.isRunning { return steps.daemon == .restart }
      return !daemons.isDisabledOnPurpose(service, on: machine)
    }
    let leftByEarlierRepair = machine.pendingServices
    var services: [SystemService] = []
    // With ffsplit, corosync-qdevice exits as long as the running corosync gives the device no vote.
    let staysSilenced = steps.daemon == nil && machine.hasSilencedDevice(in: file)
    if let device = file.quorum.device, canStart(.device),
      !machine.state.lacksCertificates(for: device),
      !staysSilenced
    {
      services.append(.device)
    }
    let followsCorosync = steps.startsCorosync && shouldRunPacemaker(machine)
    let needsPacemaker = followsCorosync || leftByEarlierRepair.contains(.pacemaker)
    if needsPacemaker, canStart(.pacemaker) { services.append(.pacemaker) }
    // These units stop along with corosync.
    if steps.daemon == .restart, let dependents = state.dependents.value {
      services += dependents.unmanaged
    }
    services += leftByEarlierRepair.filter { !SystemService.stack.contains($0) }
    return services.uniqued()
  }

  /// True if Pacemaker should run on a machine once its corosync does.
  private func shouldRunPacemaker(_ machine: SurveyedMachine) -> Bool {
    if machine.wantsPacemaker, machines.contains(where: showsThatClusterUsesPacemaker) {
      return true
    }
    // If Pacemaker runs in the cluster now, it is for all nodes, even where it is not enabled.
    return machines.contains { $0.runsOwnCluster && $0.state[.pacemaker].isRunning }
  }

  private func showsThatClusterUsesPacemaker(_ machine: SurveyedMachine) -> Bool {
    guard machine.kinship == .own, machine.wantsPacemaker else { return false }
    if !machine.runsExample { return true }
    // Debian starts Pacemaker along with the package's example configuration. On such a machine it
    // counts only if its CIB has the cluster's name.
    guard let name = file.totem.clusterName?.value else { return false }
    return machine.state.pacemaker?.clusterName == name
  }

  private func warningsOfDisabledPacemaker(on machine: SurveyedMachine) -> [String] {
    guard machine.state[.pacemaker].isInstalled,
      daemons.isDisabledOnPurpose(.pacemaker, on: machine)
    else { return [] }
    return [
      "Pacemaker is disabled on \(escaped(machine.label)), and stays stopped; to start it "
        + "afterwards, \(machine.place.advice(toRun: "systemctl start pacemaker"))"
    ]
  }

  private func warningsOfDevice(on machine: SurveyedMachine) -> [String] {
    guard let device = file.quorum.device, machine.state.lacksCertificates(for: device) else {
      return []
    }
    let waits = lacksVotesForQuorum(machine) && shouldRunPacemaker(machine)
    // The setup needs all nodes; otherwise the result names the way to copy the certificates.
    let setup = CureAdvisor.commandToSetUpDevice(on: device.net.host?.value)
    let isComplete = machines.count == file.nodes.count
    return [
      "corosync-qdevice has no certificates on \(escaped(machine.label)), and stays stopped"
        + (waits ? ", as does Pacemaker" : "")
        + (isComplete ? "; afterwards, run: \(here: setup)" : "")
    ]
  }

  /// True if an earlier repair has held Pacemaker back, and it would still fence an absent node.
  private func isStillHeldBack(on machine: SurveyedMachine) -> Bool {
    guard machine.isPacemakerHeldBack else { return false }
    guard target.hasMember(machine), let working = target.working else { return true }
    let hasAbsentNodes = working.ids.count < file.nodes.count
    let runsOnAnyMember = working.machines.contains { $0.state[.pacemaker].isRunning }
    return hasAbsentNodes && !runsOnAnyMember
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

  private func disabledCorosync(on machine: SurveyedMachine) -> Cause {
    let enabled = daemons.servicesAtBoot(besides: machine).filter(
      ServicesAtBoot.candidates.contains)
    let command = ServicesAtBoot.commandToStart(
      withPacemaker: machine.state.usesPacemaker, enabledOnMembers: enabled)
    return Cause(
      kind: .corosyncNotStarted,
      message: "corosync is not running, and is disabled, so a repair does not start it",
      commands: [command])
  }
}

extension SurveyedMachine {
  fileprivate var wantsPacemaker: Bool {
    state[.pacemaker].isRunning || state[.pacemaker].isEnabled
  }
}

extension DaemonPlanner.Decision {
  fileprivate var action: RepairPlan.MachineSteps.DaemonAction? {
    switch self {
    case .start: .start
    case .reload: .reload
    case .restart: .restart
    case .stop: .stop
    case .keep, .cutOff, .disabled, .stuck: nil
    }
  }

  /// True if the machine should be a member after the repair.
  fileprivate var joins: Bool {
    switch self {
    case .keep, .start, .reload, .restart: true
    case .stop, .cutOff, .disabled, .stuck: false
    }
  }
}
