import CorosyncConf

/// The checks before the ``JobContext/outsiders`` of a ``LeaveClusterJob`` are stopped.
struct LeavePreflight {
  private let context: JobContext
  private let workloads: [(machine: Participant, value: Workloads)]

  /// Asks the machines what runs on top of their corosync.
  static func prepare(_ context: JobContext) throws(StepFailure) -> LeavePreflight {
    LeavePreflight(context: context, workloads: try context.workloads(of: context.machines))
  }

  var hasPacemaker: Bool { workloads.contains { $0.value.pacemaker != nil } }

  static func keepsQuorum(without ids: Set<NodeID>, _ live: Configuration, _ state: ClusterState)
    -> Bool
  {
    var rest = QuorumCluster(loading: live, over: live, seen: state)
    rest.leave(ids)
    return rest.hasQuorum
  }

  /// Throws unless the other nodes keep quorum.
  static func requireQuorum(
    without ids: Set<NodeID>, _ live: Configuration, _ state: ClusterState
  ) throws(StepFailure) {
    guard keepsQuorum(without: ids, live, state) else {
      let advice =
        if ids.count > 1 {
          "remove the nodes one at a time"
        } else {
          "first give the other nodes enough votes to stay quorate"
        }
      throw StepFailure("the other nodes would lose quorum when these stop", advice: advice)
    }
  }

  /// Repeats the checks of a new job, unless the nodes have left already.
  func repeatChecks() throws(StepFailure) {
    let (live, state) = try context.cluster()
    let ids = state.joinedIDs.intersection(context.outsiders.map { NodeID(rawValue: $0.id) })
    if ids.isEmpty { return }
    try Self.requireQuorum(without: ids, live, state)
    try checkWorkloads(live)
  }

  /// Throws if the stop would leave a resource stopped or unmanaged, or get a node fenced.
  func checkWorkloads(_ live: Configuration) throws(StepFailure) {
    try context.refuse(workloads.flatMap { objections(of: $0.value, on: $0.machine, live) })
    guard hasPacemaker else { return }
    let staying = workloads.filter { $0.machine.isMember && $0.value.pacemaker != nil }
    guard let status = staying.first?.value.pacemaker else {
      throw StepFailure("none of the remaining nodes runs Pacemaker, so all resources would stop")
    }
    try context.refuse(Self.objections(of: status, to: context.outsiders))
    if context.isForced(Workloads.CheckID.resourcesDisrupted) { return }
    try context.refuse(outages(status, asking: staying.map(\.machine)))
  }

  /// Returns the objections of a machine's SBD and DLM.
  private func objections(
    of own: Workloads, on machine: Participant, _ live: Configuration
  ) -> [Objection] {
    let isLeaving = !machine.isMember
    // Where Pacemaker runs, it stops the users of DLM in order, so that corosync can stop safely.
    let stopsUnmanaged = isLeaving && own.pacemaker == nil
    var objections = stopsUnmanaged ? own.objectionsToStop(costsQuorum: false) : own.readObjections
    if !isLeaving, own.hasDisklessSBD, live.quorum.twoNode?.value == true {
      objections.append(
        Objection(
          forcedBy: Workloads.CheckID.watchdogArmed, Workloads.twoNodeReset,
          advice: "first configure an SBD device, or disable SBD"))
    }
    return objections.map { $0.on(machine.name) }
  }

  /// Asks the scheduler which resources the remaining nodes can't take over.
  private func outages(
    _ status: PacemakerStatus, asking machines: [Participant]
  ) throws(StepFailure) -> [Objection] {
    let names = status.nodes.filter { node in context.outsiders.contains { $0.id == node.id } }
      .map(\.name)
    let usual = try context.forecast(on: machines)
    let without = try context.forecast(standby: names, on: machines)
    return without.outages(comparedTo: usual, leaving: names).map { outage in
      Objection(
        forcedBy: Workloads.CheckID.resourcesDisrupted,
        "without \(list(names.map { escaped($0) })), \(outage)",
        advice: "first allow it on another node, or disable it; to see the scores: crm_simulate -Ls"
      )
    }
  }

  /// Returns the reasons why Pacemaker would not move the resources of a node that stops.
  private static func objections(
    of status: PacemakerStatus, to leaving: [Participant]
  ) -> [Objection] {
    let holding = status.nodes.filter { node in
      status.nodesWithUnmanaged.contains(node.name) && leaving.contains { $0.id == node.id }
    }
    let unmanaged = holding.map { node in
      Objection(
        node: node.name,
        message: "it has unmanaged resources, which Pacemaker would leave running",
        advice: "first leave maintenance mode, or stop them; to see them: crm_mon -1")
    }
    return status.objections + unmanaged
  }
}
