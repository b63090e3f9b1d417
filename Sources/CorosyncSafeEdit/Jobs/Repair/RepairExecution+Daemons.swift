import CorosyncConf
import FoundationEssentials

/// The steps that stop and reload corosync, and start the services that need it.
extension RepairExecution {
  func stop() throws {
    perform(.repair(.saveDatabase(copies: copies)), on: labels(where: \.savesDatabase))
    try requireQuorateMachines()
    for service in SystemService.stack {
      let stopping = labels { steps in
        steps.daemon == .restart
          && (service == .corosync || steps.stoppedServices.contains(service))
      }
      perform(.service(service, .stop), on: stopping)
    }
    try requireQuorateMachines()
  }

  func reload() throws {
    try requireQuorateMachines()
    let members = labels { $0.daemon == .reload }
    guard let first = members.first, let file = plan.target?.file else { return }
    _ = try ask(first, .repair(.reload))
    let isLoaded = wait {
      members.allSatisfy { cluster(of: $0).map { $0.version ?? 0 } == file.version }
    }
    guard isLoaded else { throw Objection(message: "not all members have loaded the file") }
    if plan.machines.contains(where: \.startsCorosync) { return }
    // A running node that already has the reloaded key joins only now.
    let ids = Set(plan.expectedMembers.compactMap(id))
    wait { cluster(of: first).map { ids.isSubset(of: $0.members) } ?? false }
  }

  func startDevices(on group: [String]) {
    let starting = labels { group.contains($0.label) && $0.startedServices.contains(.device) }
      .filter { devices.insert($0).inserted }
    failures += answers(of: starting, to: .service(.device, .start)).failures()
  }

  func startServices() throws {
    startDevices(on: plan.expectedMembers)
    let services = plan.machines.flatMap(\.startedServices).uniqued().filter { $0 != .device }
    let served = labels { !$0.startedServices.isEmpty }
    // The vote of a device arrives a moment after its start.
    wait(within: .seconds(10)) {
      answers(of: served.filter(devices.contains), to: .device(.readVote))
        .allSatisfy { (try? $0.get())?.isEmpty ?? true }
    }
    wait { served.allSatisfy { cluster(of: $0)?.isQuorate != false } }
    for service in services.filter({ $0 == .pacemaker }) + services.filter({ $0 != .pacemaker }) {
      var starting: [String] = []
      for label in labels(where: { $0.startedServices.contains(service) }) {
        if service == .pacemaker, let reason = reasonToHoldPacemaker(on: label) {
          holdPacemaker(on: label, because: reason)
        } else {
          starting.append(label)
        }
      }
      perform(.service(service, .start), on: starting)
    }
    awaitResources()
  }

  /// Gives Pacemaker the time to elect a DC, and to start what it has stopped or is moving.
  private func awaitResources() {
    guard survey.machines.contains(where: { !$0.activeResources.isEmpty }), failures.isEmpty else {
      return
    }
    wait(within: runner.options.proofLimit + .seconds(60)) {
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
      other.state[.pacemaker].isRunning && plan[other.label]?.daemon != .restart
        && id(of: other.label).map(cluster.members.contains) == true
    }
    let absent = (plan.target?.file.nodes ?? []).filter { node in
      !cluster.members.contains { $0 == node.id?.value.rawValue }
    }
    if joinsPacemaker || absent.isEmpty { return nil }
    return "it would fence \(list(absent.map { escaped($0.label) }))"
  }
}
