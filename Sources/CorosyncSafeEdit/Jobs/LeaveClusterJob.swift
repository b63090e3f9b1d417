import CorosyncConf
import CorosyncStore
import FoundationEssentials

extension ClusterJob {
  /// Stops members permanently, and removes them from the file and from Pacemaker.
  ///
  /// Pacemaker moves their resources to the other nodes first. The job is refused if a resource
  /// could run on none of them.
  ///
  /// On Proxmox VE, `puttingFilesAside` must be true, and one node is separated: it ends with a
  /// writable `/etc/pve` of its own. That node can be this machine if it is no longer a member along
  /// with others.
  ///
  /// - Parameters:
  ///   - nodes: The names or nodeids of the members; on other clusters this machine can't be one.
  ///   - puttingFilesAside: True to rename the file and the key on these machines.
  /// - Returns: The job, which can be rolled back until the nodes are out of the file.
  public static func removeNodes(_ nodes: [String], puttingFilesAside: Bool = false) -> ClusterJob {
    removeNodes(nodes, puttingFilesAside: puttingFilesAside, separatingIfNeeded: false)
  }

  /// With `separatingIfNeeded`, a separation has nothing to do if the node is not in the file.
  package static func removeNodes(
    _ nodes: [String], puttingFilesAside: Bool, separatingIfNeeded: Bool
  ) -> ClusterJob {
    ClusterJob(subject: "remove \(nodes.sorted())") { context throws(StepFailure) in
      let runner = context.runner
      if puttingFilesAside, separatesNodes(path: runner.path, in: runner.state.fileSystem) {
        return try SeparateNodeJob.plan(nodes, ifNeeded: separatingIfNeeded, context)
      }
      return try LeaveClusterJob.plan(nodes, puttingFilesAside: puttingFilesAside, context)
    }
  }
}

/// The job that takes members out of the cluster; they are its ``JobContext/outsiders``.
struct LeaveClusterJob: Job {
  static let name = "leave"

  /// The names of the leaving nodes.
  let names: [String]

  /// The file before and after the job.
  let contents: [Data]

  /// The services of the leaving machines before the job.
  let former: ServiceStatesBeforeJob

  /// True to rename the file and the key on the leaving machines in the end.
  let putsFilesAside: Bool

  /// True if Pacemaker ran on any member before the job.
  let hasPacemaker: Bool

  private var nodes: String { list(names.map { escaped($0) }) }

  var steps: [any JobStep] {
    [
      StopAndDisableServices(
        title: "stop and disable the cluster services on \(nodes)", former: former),
      ChangeFile(title: "remove \(nodes) from the file", contents: contents),
    ]
  }

  var finalSteps: [any JobStep] { hasPacemaker ? [RemoveNodesFromPacemaker()] : [] }

  /// A member may have left since the plan, so that the others need the node that is to be stopped.
  func repeatChecks(_ context: JobContext) throws(StepFailure) {
    guard !context.isForced(Preflight.Check.quorum), !context.isForced(RuleID.quorumLost),
      let offline = context.offlineNodes(replacedBy: .outsiders)
    else { return }
    let names = list(offline.map { escaped($0.label) })
    throw StepFailure(
      "without \(names), the other nodes would lose quorum if \(nodes) stopped",
      advice: "bring \(names) back first")
  }

  func finish(_ context: JobContext) -> [Objection] {
    guard putsFilesAside else { return [] }
    return context.outsiders.compactMap { context[$0] }.ask(PutFilesAside()).failures().map {
      Objection(node: $0.node, message: "it keeps its files: \($0.message)")
    }
  }

  func summaryOfUndoing(_ context: JobContext) -> String? {
    former.stoppedDependents(on: context.outsiders, context).first
      .map { "the cluster is unchanged, but on \($0)" }
  }

  func summary(on _: [String]) -> String {
    "\(nodes) \(names.count == 1 ? "is" : "are") stopped and removed"
  }
}

// MARK: The plan

extension LeaveClusterJob {
  fileprivate static func plan(
    _ labels: [String], puttingFilesAside: Bool, _ context: JobContext
  ) throws(StepFailure) -> JobPlan {
    let (live, state) = try context.settledCluster()
    let ids = try members(labels, of: live, state, context)
    // Only the last removal adjusts two_node, when the final number of nodes is reached.
    let removals = ids.map { RemoveNode($0, settingTwoNode: $0 == ids.last) }
    let change = try context.dryRun(removals) {
      $0.hazardRules = $0.hazardRules.afterStopOfRemovedNodes
    }
    let wanted = try refusing(rethrowing(live.document.applying(removals), as: SafeEditError.edit))

    let leaving = live.nodes(in: Set(ids)).map { Participant($0, isMember: false) }
    let staying = live.nodes(in: state.joinedIDs.subtracting(ids))
    try context.reach(staying.map { Participant($0, isMember: true) } + leaving)
    let states = try context.states(of: leaving, services: SystemService.stack, with: [.dependents])
    try context.refuse(states.compactMap { $0.state.unreadableFile?.on($0.machine.name) })
    for (machine, seen) in states {
      guard seen.cluster?.node == machine.id, seen.runs(live) else {
        throw StepFailure("the machine reached as \(escaped(machine.name)) is not that member")
      }
    }
    let preflight = try LeavePreflight.prepare(context)
    try preflight.checkWorkloads(live)

    let job = LeaveClusterJob(
      names: leaving.map(\.name), contents: [live.document, wanted].map { Data($0.bytes) },
      former: ServiceStatesBeforeJob(stopping: states),
      putsFilesAside: puttingFilesAside,
      hasPacemaker: preflight.hasPacemaker)
    var work = WorkOfCaller()
    work.stopsRemovedNodes = true
    let review = try context.review(
      from: live, to: Configuration(wanted), in: state, besides: work,
      judged: change.edit.plan.hazards)
    return JobPlan(job: job, shown: job.shown.adding(review), change: change)
  }

  private var shown: ShownPlan {
    var shown = ShownPlan()
    shown.changes = ["\(nodes): disable the cluster services"]
    for name in names where !former.starters(on: name).isEmpty {
      let units = list(former.starters(on: name).map { escaped($0.name) })
      shown.changes.append("\(escaped(name)): disable \(units), which would start corosync at boot")
    }
    if putsFilesAside { shown.changes.append("\(nodes): rename the file and the key to *.removed") }
    return shown
  }

  /// Returns the ids of the nodes; throws unless this node can stop them and keep quorum.
  private static func members(
    _ labels: [String], of live: Configuration, _ state: ClusterState, _ context: JobContext
  ) throws(StepFailure) -> [NodeID] {
    guard try !context.editor().store.isOfProxmox else {
      throw StepFailure(
        "on Proxmox VE, a node that is only stopped keeps a read-only /etc/pve",
        advice: "to make it stand alone, add --with-files; or migrate its guests, power it off, "
          + "and run this without --stop")
    }
    var ids: [NodeID] = []
    for label in labels {
      let id = try refusing(rethrowing(live.nodeID(of: label), as: SafeEditError.edit))
      guard id != state.localNode else {
        throw StepFailure("\(escaped(label)) is this node; run this on a node that stays")
      }
      guard state.joinedIDs.contains(id) else {
        throw StepFailure(
          "\(escaped(label)) is not a member, so there is nothing to stop; leave out --stop")
      }
      if !ids.contains(id) { ids.append(id) }
    }
    try LeavePreflight.requireQuorum(without: Set(ids), live, state)
    return ids
  }
}

// MARK: The steps

/// The step that stops and disables corosync and the services that need it on the leaving machines.
private struct StopAndDisableServices: StoppingStep {
  let title: String
  let former: ServiceStatesBeforeJob

  func daemons(_ context: JobContext) -> [DaemonEffect] {
    let names = context.outsiders.namesByNodeID
    return former.effects(.stop, of: SystemService.stack.reversed(), on: names)
      + former.effectsOnDependents(.stop, on: names)
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    let starters = context.outsiders.flatMap { former.starters(on: $0.name) }.uniqued()
    let states = try context.states(of: context.outsiders, services: SystemService.stack + starters)
    return states.allSatisfy { machine, state in
      if state.isRunning { return false }
      let isStackOff = SystemService.stack.allSatisfy {
        !state[$0].isRunning && !state[$0].isEnabled
      }
      return isStackOff && former.starters(on: machine.name).allSatisfy { !state[$0].isEnabled }
    }
  }

  func stoppedMachines(_ context: JobContext) -> [Participant] { context.outsiders }

  func checkBeforeStop(_ context: JobContext) throws(StepFailure) {
    try LeavePreflight.prepare(context).repeatChecks()
  }

  func run(_ context: JobContext) throws(StepFailure) {
    let leaving = context.outsiders
    try stopPacemaker(context)
    for service in SystemService.stack {
      let machines = former.machines(leaving, where: service, \.isInstalled)
      try context.stop(service, on: machines)
      try context.perform(ControlService(service, .disable), on: machines)
    }
    try controlStarters(.disable, context)
    try context.wait { () throws(StepFailure) in
      let members = try context.cluster().state.joinedIDs
      return leaving.filter { members.contains(NodeID(rawValue: $0.id)) }
        .map { Objection(node: $0.name, message: "it is still a member") }
    }
  }

  private func controlStarters(_ action: SystemService.Action, _ context: JobContext)
    throws(StepFailure)
  {
    for machine in context.outsiders {
      for unit in former.starters(on: machine.name) {
        try context.perform(ControlService(unit, action), on: [machine])
      }
    }
  }

  /// Stops Pacemaker, which has as much time to move its resources as its service gives it.
  private func stopPacemaker(_ context: JobContext) throws(StepFailure) {
    let machines = former.machines(context.outsiders, where: .pacemaker, \.isRunning)
    try context.willStop(on: machines)
    let stopFailures = context.answers(of: machines, to: ControlService(.pacemaker, .stop))
      .failures()
    try context.wait(extra: .seconds(30 * 60)) { () throws(StepFailure) in
      let states = try context.states(of: machines, services: [.pacemaker])
      // A request that has merely timed out leaves the service stopping, and the wait goes on. If
      // the service is still active, the stop has really failed.
      let isServiceActive = states.contains { $0.state[.pacemaker].isRunning }
      if !stopFailures.isEmpty, isServiceActive { throw StepFailure(stopFailures) }
      // Unlike the state of the service, this shows whether Pacemaker's processes have ended.
      return states.compactMap { machine, state in
        guard let pacemaker = state.pacemaker, pacemaker.isRunning else { return nil }
        return Objection(node: machine.name, message: "its Pacemaker has not stopped")
      }
    }
  }

  func undo(_ context: JobContext) throws(StepFailure) {
    let leaving = context.outsiders
    try context.updateFile(ofStopped: leaving)
    for service in SystemService.stack.reversed() {
      try context.perform(
        ControlService(service, .enable), on: former.machines(leaving, where: service, \.isEnabled))
      try context.perform(
        ControlService(service, .start), on: former.machines(leaving, where: service, \.isRunning))
    }
    try controlStarters(.enable, context)
    try context.awaitMembership(of: leaving)
    former.startDependents(on: leaving, context)
    try context.awaitPacemakers(on: former.machines(leaving, where: .pacemaker, \.isRunning))
  }
}

/// The step that makes the Pacemakers of all members forget the machines that have left.
private struct RemoveNodesFromPacemaker: JobStepWithoutUndo {
  let title = "remove the node from Pacemaker"

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool { try known(context).isEmpty }

  /// Repeats the request until it has had its effect.
  func run(_ context: JobContext) throws(StepFailure) {
    try context.wait { () throws(StepFailure) in
      guard let (member, name) = try known(context).first else { return [] }
      try context.perform(PacemakerTask.forget(name), on: [member])
      return [
        Objection(
          node: member.name, message: "its Pacemaker still lists \(escaped(name))",
          advice: "run there: \(PacemakerTool.forget(name).command)")
      ]
    }
  }

  /// Returns the members whose Pacemaker knows a leaving node, each with its name for that node.
  private func known(
    _ context: JobContext
  ) throws(StepFailure) -> [(member: Participant, name: String)] {
    let carriers = try context.workloads(of: context.members).filter { $0.value.pacemaker != nil }
    if carriers.isEmpty { throw StepFailure("Pacemaker does not respond on any member") }
    // Pacemaker's node cache can still have a node that its configuration has lost.
    let caches = try context.outputs(of: PacemakerTask.listNodes, on: carriers.map(\.machine))
    var known: [(member: Participant, name: String)] = []
    for (carrier, cache) in zip(carriers, caches) {
      for node in context.outsiders {
        let configuredName = carrier.value.pacemaker?.nodes.first { $0.id == node.id }?.name
        if let name = configuredName ?? Self.name(of: node, inCache: cache) {
          known.append((carrier.machine, name))
        }
      }
    }
    return known
  }

  /// Returns the name of a node in Pacemaker's list, whose lines begin with a nodeid and a name.
  private static func name(of node: Participant, inCache output: [UInt8]) -> String? {
    let lines = String(decoding: output, as: UTF8.self).matches(of: /(?m)^(?<id>\d+) (?<name>\S+)/)
    guard let line = lines.first(where: { UInt32($0.output.id) == node.id }) else { return nil }
    return String(line.output.name)
  }
}

extension JobContext {
  /// Gives the cluster's file to those of some machines on which corosync is stopped.
  ///
  /// A node that was removed and added again has a file with an older `config_version`.
  func updateFile(ofStopped machines: [Participant]) throws(StepFailure) {
    let file = try cluster().live.document.bytes
    let outdated = try states(of: machines).filter { !$0.state.isRunning && $0.state.bytes != file }
    try perform(PutFiles(file, by: runner.command), on: outdated.map(\.machine))
  }
}
