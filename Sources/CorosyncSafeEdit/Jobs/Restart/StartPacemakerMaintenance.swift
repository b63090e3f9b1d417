import CorosyncConf

/// The step that puts Pacemaker into maintenance mode, in which it stops without its resources.
struct StartPacemakerMaintenance: JobStep {
  let job: RestartClusterJob
  let title = "put Pacemaker into maintenance mode, so that its resources keep running"

  /// True also if no Pacemaker answers: the mode is stored in the CIB, and lasts while all are
  /// stopped.
  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    try job.maintenance(context).allSatisfy(\.isOn)
  }

  func run(_ context: JobContext) throws(StepFailure) { try job.setMaintenance(true, context) }

  /// The rollback is complete even if the mode has to stay on; the job's leftovers then say why.
  func undo(_ context: JobContext) throws(StepFailure) {
    guard context.mayHaveStoppedDaemons else { return try endInAllPartitions(context) }
    _ = try EndPacemakerMaintenance(job: job).endUnlessDisruptive(context)
  }

  /// Ends the mode of a job that has stopped nothing, whatever has failed meanwhile.
  ///
  /// Pacemaker must then deal with that failure as it would without the job. This node may be the one
  /// that is cut off, so each machine that still has the mode is told.
  private func endInAllPartitions(_ context: JobContext) throws(StepFailure) {
    context.dropSilentConnections(to: context.members)
    let unreachable = context.connect(context.members)
    let lost = context.members.filter { unreachable.map(\.label).contains($0.name) }
    let settings = QuorumSettings(Configuration(ofClusterNode: job.formerFile ?? job.file))
    let mayLostBeQuorate =
      !lost.isEmpty && settings.canBeQuorate(Set(lost.map(\.nodeID)), withDevice: true)
    context.machines.removeAll(where: lost.contains)
    // No change of the CIB succeeds before corosync has formed its new membership.
    try context.wait(extra: .seconds(60)) { () throws(StepFailure) in
      let running = try context.states(of: context.members, services: [.pacemaker])
        .filter { $0.state[.pacemaker].isRunning }.map(\.machine)
      let ended = (try? job.maintenance(context))?.filter { !$0.isOn }.map(\.machine) ?? []
      let holding = running.filter { !ended.contains($0) }
      _ = context.answers(of: holding, to: PacemakerTask.setMaintenance(false))
      return holding.isEmpty ? [] : [RestartClusterJob.maintenanceLeft]
    }
    let isQuorate = (try? context.cluster())?.state.quorum?.isQuorate == true
    if mayLostBeQuorate, !isQuorate {
      throw StepFailure(
        unreachable.map { Objection(unreachable: $0) } + [RestartClusterJob.maintenanceLeft])
    }
  }
}

/// The step that ends the maintenance mode of Pacemaker.
struct EndPacemakerMaintenance: JobStepWithoutUndo {
  let job: RestartClusterJob
  let title = "take Pacemaker out of maintenance mode"

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    // If a node is left out, the step is skipped, and the mode stays on: that node may run
    // resources, which Pacemaker would start a second time.
    if job.leavesNodesOut(context) { return true }
    return try job.isMaintenanceOff(context)
  }

  func run(_ context: JobContext) throws(StepFailure) {
    let disruptions = try endUnlessDisruptive(context)
    if disruptions.isEmpty { return }
    let check = Workloads.CheckID.resourcesDisrupted.rawValue
    let held = Objection(
      message: RestartClusterJob.maintenanceLeft.message,
      advice: "fix the cause and finish the job, or accept the disruption: "
        + "\(here: "corosync-edit recover --force \(check)")")
    throw StepFailure(disruptions + [held], allowsRetry: false)
  }

  /// Ends the mode unless Pacemaker would then disrupt resources; returns those disruptions.
  fileprivate func endUnlessDisruptive(_ context: JobContext) throws(StepFailure) -> [Objection] {
    do throws(StepFailure) {
      if try isDone(context) { return [] }
      // Pacemaker would fence a node that is missing, or start its resources a second time.
      try context.awaitPacemakers(on: job.machines(context.members, running: .pacemaker))
    } catch {
      throw StepFailure(error.reasons + [RestartClusterJob.maintenanceLeft])
    }
    let keeper = PacemakerStateKeeper(job, context)
    if let disruptions = keeper?.lastingDisruptions(), !disruptions.isEmpty { return disruptions }
    try job.setMaintenance(false, context)
    // The job's leftovers name every attribute that is still missing.
    try? keeper?.restoreRemoteNodes()
    return []
  }
}

extension RestartClusterJob {
  fileprivate static let maintenanceLeft = Objection(
    message: "Pacemaker stays in maintenance mode, and does not monitor its resources",
    advice:
      "when every node is online or powered off: \(PacemakerTool.setMaintenance(false).command)")

  /// Returns warnings of lost attributes, and of a maintenance mode that is not seen to be off.
  func leftoversOfPacemaker(_ context: JobContext) -> [Objection] {
    let keeper = PacemakerStateKeeper(self, context)
    let warnings = keeper?.warnings() ?? []
    if let isOff = try? isMaintenanceOff(context), isOff { return warnings }
    let disruptions = keeper?.disruptions() ?? []
    var leftovers = (warnings + disruptions).uniqued()
    if holdsResources { leftovers.append(Self.maintenanceLeft) }
    return leftovers
  }

  /// True if the user lets the job go on without a node that does not answer.
  fileprivate func leavesNodesOut(_ context: JobContext) -> Bool {
    // `starts` has an entry for each member with which the job began.
    context.members.count < starts.count
  }

  /// Returns true if at least one Pacemaker answers, and none is in maintenance mode.
  fileprivate func isMaintenanceOff(_ context: JobContext) throws(StepFailure) -> Bool {
    let modes = try maintenance(context)
    return !modes.isEmpty && !modes.contains(where: \.isOn)
  }

  /// Returns the machines whose Pacemaker answers, each with true if that is in maintenance mode.
  fileprivate func maintenance(
    _ context: JobContext
  ) throws(StepFailure) -> [(machine: Participant, isOn: Bool)] {
    try context.workloads(of: machines(context.members, running: .pacemaker))
      .compactMap { machine, workloads in
        guard let pacemaker = workloads.pacemaker else { return nil }
        return (machine, pacemaker.isInMaintenance)
      }
  }

  /// Switches the mode, and waits until all nodes have it, and Pacemaker has acted on it.
  fileprivate func setMaintenance(_ isOn: Bool, _ context: JobContext) throws(StepFailure) {
    let first = try maintenance(context).prefix(1).map(\.machine)
    try context.perform(PacemakerTask.setMaintenance(isOn), on: first)
    try context.wait { () throws(StepFailure) in
      try maintenance(context).filter { $0.isOn != isOn }.map {
        Objection(
          node: $0.machine.name,
          message: "its Pacemaker has not applied the maintenance-mode setting")
      }
    }
    // A resource that was on its way to another node must arrive before a node stops.
    if isOn { try context.perform(PacemakerTask.settle, on: first) }
  }
}
