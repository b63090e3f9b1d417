import CorosyncConf
import FoundationEssentials

/// The steps that stop and reload corosync, and start the services that need it.
extension RepairExecution {
  func stop() throws {
    performSaving(SaveDatabase(copies: copies), on: labels(where: \.savesDatabase))
    try requireQuorateMachines()
    let stalling = labels { $0.stallEnding != nil }
    for label in labels(where: { $0.stallEnding == .kill }) { killDaemon(on: label) }
    for service in SystemService.stack {
      let stopping = labels { steps in
        guard steps.stopsCorosync else { return false }
        return service == .corosync || steps.stoppedServices.contains(service)
      }
      perform(ControlService(service, .stop), on: stopping)
    }
    for label in stalling where failed.contains(label) {
      if (try? surveyor[label]?.state())?.isRunning == false { continue }
      failures.append(
        Objection(node: label, message: "corosync did not stop", advice: StallingNode.powerOff))
    }
    let stayingStopped = labels { $0.daemon == .stop }
    let causes = networkFaults.filter { !$0.machines.isDisjoint(with: stayingStopped) }
    noteCauses(causes, of: stayingStopped)
    try requireQuorateMachines()
  }

  /// Pacemaker then stops at once, like the other services that need corosync.
  private func killDaemon(on label: String) {
    guard let process = survey[label]?.diagnostics?.process,
      let start = survey[label]?.state.daemonStart
    else { return }
    perform(KillDaemon(process: process, start: start), on: [label])
  }

  func reload() throws {
    try requireQuorateMachines()
    let members = labels { $0.daemon == .reload }
    guard let first = members.first, let file = plan.target?.file else { return }
    // A reload on one member reaches all of them.
    _ = try ask(first, ReloadPartition())
    let isLoaded = wait {
      members.allSatisfy { member in
        guard let cluster = cluster(of: member) else { return false }
        return (cluster.version ?? 0) == file.version
      }
    }
    guard isLoaded else { throw Objection(message: "not all members have loaded the file") }
    // A running outsider that already has the reloaded key joins only now. If daemons have yet to
    // start, the next step waits for all members.
    if plan.machines.contains(where: \.startsCorosync) { return }
    let ids = Set(plan.expectedMembers.compactMap(id))
    wait {
      guard let cluster = cluster(of: first) else { return false }
      return ids.isSubset(of: cluster.members)
    }
  }

  func startDevices(on group: [String]) {
    let starting = labels { group.contains($0.label) && $0.startedServices.contains(.device) }
      .filter { !startedDevices.contains($0) }
    startedDevices.formUnion(starting)
    failures += answers(of: starting, to: ControlService(.device, .start)).failures()
  }

  func startServices() throws {
    startDevices(on: plan.expectedMembers)
    awaitQuorum(on: labels { !$0.startedServices.isEmpty })
    let services = plan.machines.flatMap(\.startedServices).uniqued()
    if services.contains(.pacemaker) { startPacemaker() }
    for service in services where service != .device && service != .pacemaker {
      perform(ControlService(service, .start), on: labels { $0.startedServices.contains(service) })
    }
    awaitResources()
  }

  /// Gives machines the time to get the vote of their device, and quorum.
  private func awaitQuorum(on machines: [String]) {
    // The vote of a device arrives a moment after its start.
    wait(within: .seconds(10)) {
      let answers = answers(of: machines.filter(startedDevices.contains), to: DeviceTask.readVote)
      // The output is the reason why the device does not vote.
      let reasons = answers.compactMap { try? $0.get() }
      return reasons.allSatisfy(\.isEmpty)
    }
    // A machine that does not answer, or has no quorum provider, is not waited for.
    func lacksQuorum(_ label: String) -> Bool { cluster(of: label)?.isQuorate == false }
    wait { !machines.contains(where: lacksQuorum) }
  }

  /// Starts Pacemaker on the machines on which that is safe.
  private func startPacemaker() {
    var starting: [String] = []
    for label in labels(where: { $0.startedServices.contains(.pacemaker) }) {
      if let reason = reasonToHoldPacemaker(on: label) {
        holdPacemaker(on: label, because: reason)
      } else {
        starting.append(label)
      }
    }
    perform(ControlService(.pacemaker, .start), on: starting)
  }

  /// Gives Pacemaker the time to elect a DC, and to start what it has stopped or is moving.
  private func awaitResources() {
    let hadResources = survey.machines.contains { !$0.activeResources.isEmpty }
    guard hadResources, failures.isEmpty else { return }
    wait(within: runner.options.verificationLimit + .seconds(60)) {
      // The final survey reports a failure.
      guard let now = try? surveyor.glance() else { return true }
      return RepairLosses(from: survey, to: now).resources.isEmpty
    }
  }

  /// Returns the harm that Pacemaker could do if it started on a machine now; nil if there is none.
  private func reasonToHoldPacemaker(on label: String) -> String? {
    guard let cluster = cluster(of: label), cluster.isQuorate != false else {
      return "the node has no quorum"
    }
    let others = survey.machines.filter { $0.label != label && $0.kinship == .own }
    if let own = survey[label]?.state.workloads.value,
      let objection = own.missingSBD(comparedTo: others.compactMap(\.state.workloads.value))
    {
      return objection.message
    }
    let joinsPacemaker = others.contains { other in
      let keepsRunning = other.state[.pacemaker].isRunning && !plan.stopsCorosync(on: other.label)
      guard keepsRunning, let id = id(of: other.label) else { return false }
      return cluster.members.contains(id)
    }
    let absent = (plan.target?.file.nodes ?? []).filter { node in
      !cluster.members.contains { $0 == node.id?.value.rawValue }
    }
    // A Pacemaker that starts on its own fences the absent nodes; one that joins another adds no
    // harm.
    if joinsPacemaker || absent.isEmpty { return nil }
    return "it would fence \(list(absent.map { escaped($0.label) }))"
  }
}
