import CorosyncConf
import FoundationEssentials

extension SeparateNodeJob {
  /// Stops those of the services that are installed on the node.
  fileprivate func stop(_ services: [SystemService], _ context: JobContext) throws(StepFailure) {
    for service in services {
      let machines = former.machines(context.outsiders, where: service, \.isInstalled)
      try context.stop(service, on: machines)
    }
  }

  /// True if the members' file still has the leaving node.
  fileprivate func isInFile(_ context: JobContext) throws(StepFailure) -> Bool {
    try context.cluster().live.node(nameOrID: name) != nil
  }

  /// Returns the id of the leaving node as a set if it is still a member; otherwise an empty set.
  fileprivate func joinedIDs(in state: ClusterState, _ context: JobContext) -> Set<NodeID> {
    state.joinedIDs.intersection(context.outsiders.map { NodeID(rawValue: $0.id) })
  }
}

extension JobContext {
  /// False if the separation runs on the leaving node itself; the job then has no members.
  fileprivate var runsOnMember: Bool { !members.isEmpty }
}

/// The step that copies the node's database and files; a rollback leaves the copies.
struct BackUpNode: JobStepWithoutUndo {
  let job: SeparateNodeJob
  var title: String { "back up pmxcfs's database and the corosync files on \(escaped(job.name))" }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    let request = ReadSeparationBackup(name: job.backupName)
    return try context.perform(request, on: context.outsiders)
      .allSatisfy(\.isComplete)
  }

  func run(_ context: JobContext) throws(StepFailure) {
    try context.perform(
      CopyNodeFiles(name: job.backupName, keyPath: job.keyPath), on: context.outsiders)
  }
}

/// The step that gives the remaining one of two nodes a majority.
///
/// Unlike `two_node` or lowered expected votes, that never lets both nodes be quorate alone.
struct GiveMemberMoreVotes: JobStep {
  let job: SeparateNodeJob
  let contents: [Data]
  let title = "give the remaining node an extra vote"

  private var change: ChangeFile { ChangeFile(title: title, contents: contents) }
  var reloadedContents: [Data] { change.reloadedContents }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    // The later removal of the node also takes the extra vote away again.
    guard try job.isInFile(context) else { return true }
    return try change.isDone(context)
  }

  func run(_ context: JobContext) throws(StepFailure) { try change.run(context) }
  func undo(_ context: JobContext) throws(StepFailure) { try change.undo(context) }
}

/// The step that stops HA on the node, and then stops and disables corosync.
struct StopNodeServices: StoppingStep {
  let job: SeparateNodeJob
  var title: String { "stop HA and corosync on \(escaped(job.name))" }

  private static let disabled: [SystemService] = [.device, .corosync]

  func daemons(_ context: JobContext) -> [DaemonEffect] {
    job.former.effects(.stop, of: SeparateNodeJob.services.reversed(), on: [job.name])
      + job.former.effectsOnDependents(.stop, on: [job.name])
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    try context.states(of: context.outsiders, services: SeparateNodeJob.services)
      .allSatisfy { _, state in
        if state.isRunning { return false }
        let isAnyRunning = SeparateNodeJob.services.contains { state[$0].isRunning }
        let isAnyEnabled = Self.disabled.contains { state[$0].isEnabled }
        return !isAnyRunning && !isAnyEnabled
      }
  }

  func stoppedMachines(_ context: JobContext) -> [Participant] { context.outsiders }

  func run(_ context: JobContext) throws(StepFailure) {
    let preflight = SeparationPreflight(context)
    try job.stop(SystemService.proxmoxHA, context)
    // An HA guest may have arrived since the plan was made.
    try preflight.checkNode(leaving: job.others)
    if context.runsOnMember {
      let (live, state) = try context.cluster()
      try LeavePreflight.requireQuorum(without: job.joinedIDs(in: state, context), live, state)
    }
    try job.stop(Self.disabled, context)
    // The check is repeated, because only now has the node's copy of /etc/pve stopped changing.
    try preflight.checkNode(leaving: job.others)
    for service in Self.disabled {
      let machines = job.former.machines(context.outsiders, where: service, \.isInstalled)
      try context.perform(ControlService(service, .disable), on: machines)
    }
  }

  func undo(_ context: JobContext) throws(StepFailure) {
    let node = context.outsiders
    if context.runsOnMember { try context.updateFile(ofStopped: node) }
    for service in Self.disabled.reversed() {
      try context.perform(
        ControlService(service, .enable), on: job.former.machines(node, where: service, \.isEnabled)
      )
      try context.perform(
        ControlService(service, .start), on: job.former.machines(node, where: service, \.isRunning))
    }
    if context.runsOnMember { try context.awaitMembership(of: node) }
    try RestartHAServices(job: job).run(context)
    job.former.startDependents(on: node, context)
  }
}

/// The step that takes the stopped node, and any extra vote, out of the members' file.
struct RemoveNodeFromFile: JobStep {
  let job: SeparateNodeJob
  let contents: [Data]
  var title: String { "remove \(escaped(job.name)) from the file" }

  private var change: ChangeFile { ChangeFile(title: title, contents: contents) }
  var reloadedContents: [Data] { change.reloadedContents }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    if try job.isInFile(context) { return false }
    return try change.isDone(context)
  }

  func run(_ context: JobContext) throws(StepFailure) {
    try context.wait { () throws(StepFailure) in
      let isMember = !job.joinedIDs(in: try context.cluster().state, context).isEmpty
      return isMember ? [Objection(node: job.name, message: "it is still a member")] : []
    }
    try change.run(context)
  }

  func undo(_ context: JobContext) throws(StepFailure) {
    // If the node is still in the file, there is nothing to undo. In a job with an extra vote,
    // `change` can't always tell: its contents begin with that vote, which the file may lack.
    if job.fileWithMoreVotes != nil {
      let editor = try context.editor()
      try refusing(editor.awaitOpenChange())
      if try job.isInFile(context) { return }
    }
    try change.undo(context)
  }
}

/// The step that gives the node a writable `/etc/pve` without `corosync.conf`, and its own ID.
struct StandAlone: JobStepWithoutUndo {
  let job: SeparateNodeJob
  var title: String { "restart pmxcfs on \(escaped(job.name)) without a cluster" }

  func daemons(_ context: JobContext) -> [DaemonEffect] {
    SystemService.pveCluster.effects(.restart, on: [job.name])
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    let states = try context.states(of: context.outsiders, services: [.pveCluster])
    let hasNoCorosync = states.allSatisfy { _, state in
      let hasNoFile = state.file == nil && state.fileFault == nil
      return hasNoFile && !state.isRunning && state[.pveCluster].isRunning
    }
    guard hasNoCorosync else { return false }
    let facts = try SeparationPreflight(context).facts()
    if let shared = job.sharedClusterID, facts.clusterID == shared { return false }
    return facts.pmxcfs?.standsAlone == true
  }

  func run(_ context: JobContext) throws(StepFailure) {
    // The services may be running again, if the node has rebooted since the earlier steps.
    try job.stop(SeparateNodeJob.services, context)
    // The last node is still the same installation. The record of an earlier release has no ID.
    let request = MakeStandalone(keyPath: job.keyPath, renewsClusterID: !job.isLastNode)
    do {
      try context.perform(request, on: context.outsiders)
    } catch {
      let facts = try? SeparationPreflight(context).facts()
      guard let stopped = StoppedPmxcfs(of: job, facts) else { throw error }
      throw StepFailure(error.reasons + [stopped.objection(isHere: !context.runsOnMember)])
    }
  }
}

/// The step that starts the HA services that ran before the job.
struct RestartHAServices: JobStepWithoutUndo {
  let job: SeparateNodeJob
  var title: String { "start the HA services on \(escaped(job.name)), if they ran before" }

  func daemons(_ context: JobContext) -> [DaemonEffect] {
    job.former.effects(.start, of: SystemService.proxmoxHA, on: [job.name])
  }

  private func machines(_ service: SystemService, _ context: JobContext) -> [Participant] {
    job.former.machines(context.outsiders, where: service, \.isRunning)
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    for service in SystemService.proxmoxHA {
      let states = try context.states(of: machines(service, context), services: [service])
      if states.contains(where: { !$0.state[service].isRunning }) { return false }
    }
    return true
  }

  func run(_ context: JobContext) throws(StepFailure) {
    for service in SystemService.proxmoxHA.reversed() {
      try context.perform(ControlService(service, .start), on: machines(service, context))
    }
  }
}
