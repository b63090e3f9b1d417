import CorosyncConf

/// The steps that stop, reload and start corosync and the services that need it.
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

  func start() throws {
    perform(.repair(.putPacemakerAside), on: labels(where: \.putsPacemakerAside))
    let starting = labels(where: \.startsCorosync)
    for group in plan.startsOneByOne ? starting.map({ [$0] }) : [starting] {
      perform(.service(.corosync, .start), on: group)
      startDevices(on: group)
      let waiting = starting.drop { !group.contains($0) }.dropFirst(group.count)
      let expected = plan.expectedMembers.filter { !failed.contains($0) && !waiting.contains($0) }
      let started = group.filter { !failed.contains($0) }
      let ids = Set(expected.compactMap(id))
      let hasJoined = wait {
        started.allSatisfy { cluster(of: $0).map { ids.isSubset(of: $0.members) } ?? false }
      }
      let anchor = plan.target?.working?.ids.map(\.rawValue) ?? []
      let isApart = started.contains {
        cluster(of: $0)?.members.contains(where: anchor.contains) != true
      }
      guard !hasJoined, isApart, !waiting.isEmpty else { continue }
      for label in waiting {
        let message = "corosync was not started, because it could form a second quorate partition"
        fail(label, Objection(node: label, message: message))
      }
      return
    }
  }

  private func startDevices(on group: [String]) {
    let starting = labels { group.contains($0.label) && $0.startedServices.contains(.device) }
      .filter { devices.insert($0).inserted }
    failures += answers(of: starting, to: .service(.device, .start)).failures()
  }

  func startServices() throws {
    startDevices(on: plan.expectedMembers)
    let services = plan.machines.flatMap(\.startedServices).uniqued().filter { $0 != .device }
    let served = labels { !$0.startedServices.isEmpty }
    // The vote of a device arrives a moment after its start.
    wait { served.allSatisfy { cluster(of: $0)?.isQuorate != false } }
    for service in services.filter({ $0 == .pacemaker }) + services.filter({ $0 != .pacemaker }) {
      var starting: [String] = []
      for label in labels(where: { $0.startedServices.contains(service) }) {
        if service == .pacemaker, let reason = reasonToHoldPacemaker(on: label) {
          fail(label, Objection(node: label, message: "Pacemaker was not started: \(reason)"))
        } else {
          starting.append(label)
        }
      }
      perform(.service(service, .start), on: starting)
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
