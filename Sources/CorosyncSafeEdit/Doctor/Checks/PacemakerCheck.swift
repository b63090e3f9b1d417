import CorosyncConf

/// The check of Pacemaker, which ends with corosync and does not always start again with it.
enum PacemakerCheck: MachineCheck {
  static let subject = "Pacemaker"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    if let cause = otherCluster(machine) ?? missingSBD(machine) { return .found([cause]) }
    let health = PacemakerHealth(of: machine)
    if let cause = health.failure ?? health.silence { return .found([cause]) }
    guard let status = machine.state.workloads.value?.pacemaker else {
      return checkStoppedPacemaker(on: machine)
    }
    guard speaksForCluster(machine, status) else { return .skipped }
    // A Pacemaker that has just started has no DC yet.
    if let absence = health.absence(in: status), absence.isNote || status.controller != nil {
      return .found([absence] + (absence.isNote ? [] : causes(in: status, seenBy: machine)))
    }
    return .found(causes(in: status, seenBy: machine))
  }

  /// Checks whether a Pacemaker that has not answered should be running.
  private static func checkStoppedPacemaker(on machine: MachineCheckInput) -> CausesOrSkipped {
    // With the example configuration, Pacemaker would run as a cluster of its own.
    if machine.steps.startsCorosync || machine.runsExample { return .skipped }
    // The file that the user chooses may restart corosync here, or leave this node out.
    if machine.isChoiceOpen { return .skipped }
    if machine.steps.startedServices.contains(.pacemaker) {
      let cause = Cause.repairable(
        .pacemakerStopped, "an earlier repair has left Pacemaker stopped")
      return .found([cause])
    }
    // A node that lacks quorum for want of certificates gets Pacemaker from the next repair.
    if machine.state.cluster?.isQuorate == false, let device = machine.configuration?.quorum.device,
      machine.state.lacksCertificates(for: device)
    {
      return .skipped
    }
    if machine.isPacemakerHeldBack, machine.state.cluster != nil {
      return .problem(
        .pacemakerStopped, "Pacemaker is stopped, because it would fence absent nodes",
        advice: "bring them back, or else "
          + machine.place.advice(toRun: "systemctl start pacemaker"),
        cure: .returnOfAbsentNodes)
    }
    let health = PacemakerHealth(of: machine)
    guard machine.state.cluster != nil, health.isWanted, !health.isStarted else { return .skipped }
    return .problem(
      .pacemakerStopped, "corosync is running, but Pacemaker is not",
      commands: [machine.diagnostics?.manager.start("pacemaker")].compactMap(\.self))
  }

  /// Returns the cause if Pacemaker runs, or could be started, without the other nodes' SBD.
  private static func missingSBD(_ machine: MachineCheckInput) -> Cause? {
    let others = machine.others.compactMap(\.state.workloads.value)
    // Workloads that could not be read in full prove nothing.
    guard let own = machine.state.workloads.value, own.readObjections.isEmpty else { return nil }
    let hasPacemaker =
      own.pacemaker != nil || machine.diagnostics?.services?["pacemaker"]?.load == "loaded"
    guard hasPacemaker, let objection = own.missingSBD(comparedTo: others) else { return nil }
    return Cause(
      kind: .sbdMissing, message: objection.message + ManualStop.missingSBD.cost(on: machine.state),
      advice: "\(Workloads.sbdSetup) && \(machine.state.systemctl(.stop)) && "
        + "systemctl start corosync pacemaker")
  }

  /// True if the view of a machine's Pacemaker is that of the cluster; false if the machine is cut
  /// off.
  ///
  /// A Pacemaker that is cut off takes all other nodes for unclean, even those that have fenced it.
  private static func speaksForCluster(_ machine: MachineCheckInput, _ status: PacemakerStatus)
    -> Bool
  {
    // If the plan has found the partition that keeps working, its members speak for the cluster.
    if let working = machine.target?.working {
      return working.machines.contains { $0.label == machine.place.name }
    }
    guard status.nodes.contains(where: \.isUnclean) else { return true }
    let cluster = machine.state.cluster
    let hasRival = machine.others.contains { other in
      other.isQuorate && other.state.cluster?.members != cluster?.members
    }
    let lacksQuorum = cluster?.isQuorate == false
    return !lacksQuorum && !hasRival
  }

  private static func causes(in status: PacemakerStatus, seenBy machine: MachineCheckInput)
    -> [Cause]
  {
    let advice =
      if status.controller == nil {
        "if this persists for more than a minute, check Pacemaker's log"
      } else {
        "its resources stay down until it is fenced or rejoins"
      }
    var unsettled = status.problems.prefix(1).map {
      Cause(kind: .pacemakerUnsettled, message: $0, advice: advice)
    }
    if unsettled.isEmpty, let cause = PacemakerHealth(of: machine).unaskedMembers(in: status) {
      unsettled = [cause]
    }
    guard status.isInMaintenance else { return unsettled }
    let maintenance = Cause(
      kind: .pacemakerInMaintenance,
      message: "Pacemaker is in maintenance mode, and does not monitor its resources",
      advice: "to leave maintenance mode: \(PacemakerTool.setMaintenance(false).command)",
      isNote: true)
    return unsettled + [maintenance]
  }

  /// Returns the cause if Pacemaker would start with another cluster's configuration; nil if not.
  ///
  /// The advice is given only while a member runs Pacemaker, which then has the right one.
  private static func otherCluster(_ machine: MachineCheckInput) -> Cause? {
    guard let own = machine.state.pacemaker, !own.isRunning, let name = own.clusterName else {
      return nil
    }
    let ofMembers = machine.others.filter(\.isQuorate).compactMap(\.state.pacemaker)
    guard let rightName = ofMembers.first(where: \.isRunning)?.clusterName, rightName != name else {
      return nil
    }
    let message =
      "\(machine.own) Pacemaker has the CIB of cluster \"\(escaped(name))\", "
      + "which could overwrite the members' CIB"
    if machine.steps.putsPacemakerAside { return .repairable(.pacemakerOfOtherCluster, message) }
    return Cause(
      kind: .pacemakerOfOtherCluster, message: message,
      commands: [PacemakerFacts.commandToPutAside])
  }
}
