import CorosyncConf
import FoundationEssentials

/// The job that starts corosync anew on members, while the resources of Pacemaker keep running.
struct RestartClusterJob: Job {
  static let name = "restart"

  /// The names of the nodes in their order; those of one group are stopped together.
  let groups: [[String]]

  /// The file with which the nodes start.
  let file: Data

  /// True if the nodes get ``file`` while they are stopped, because a reload can't bring it.
  let replacesFile: Bool

  /// The file with which the nodes ran; nil if that is ``file``, or if it is not known.
  let formerFile: Data?

  /// The ``MachineState/daemonStart`` of each member before the job, by the name of its node.
  let starts: [String: String]

  /// The services of the members before the job.
  let former: ServiceStatesBeforeJob

  /// True if the cluster had quorum before the job.
  let wasQuorate: Bool

  /// The names of the nodes for which the quorum device voted before the job.
  let nodesWithDeviceVote: [String]

  /// True if the job puts Pacemaker into maintenance mode, and takes it out again.
  let holdsResources: Bool

  /// The names of the nodes that don't get ``file``, because they are not members; nil for none.
  let leftOut: [String]?

  /// The name that the restart gives the cluster; nil if it stays, or if Pacemaker does not run.
  var nameForPacemaker: String?

  /// The path at which all members get a key first; nil if they need none, or have one.
  var newKeyPath: String?

  /// True if the installed corosync can't run ``formerFile``, so that the stop can't be undone.
  var lacksWayBack: Bool?

  var stopsMembers: Bool { true }

  var steps: [any JobStep] {
    var first: [any JobStep] = []
    if let newKeyPath { first.append(ProvideKey(path: newKeyPath, file: file)) }
    if holdsResources { first.append(StartPacemakerMaintenance(job: self)) }
    return first + lastingSteps
  }

  var lastingSteps: [any JobStep] { lacksWayBack == true ? [] : restarts }

  private var restarts: [any JobStep] {
    guard !groups.isEmpty else { return [] }
    return groups.map { StopAndStartNodes(job: self, names: $0) } + [
      WaitForRestartedNodes(job: self)
    ]
  }

  var finalSteps: [any JobStep] {
    var steps = lacksWayBack == true ? restarts : []
    if let nameForPacemaker {
      steps.append(RenameClusterInPacemaker(job: self, name: nameForPacemaker))
    }
    if holdsResources { steps.append(EndPacemakerMaintenance(job: self)) }
    return steps
  }

  func warningsWithFewerMachines(_ context: JobContext) -> [String] {
    let isRolling = groups.allSatisfy { $0.count == 1 }
    guard isRolling, let (live, state) = try? context.cluster(),
      let states = try? context.states(of: context.members)
    else { return [] }
    let waiting = groups.joined().compactMap { name in
      states.first { $0.machine.name == name && runsFormerDaemon($0.machine, $0.state) }?.machine
    }
    return change(from: live, waiting: Set(waiting.map(\.name)), context)
      .warnings(restarting: waiting, in: state)
  }

  func summary(on names: [String]) -> String {
    let restarted = groups.joined().map { escaped($0) }.filter(names.contains)
    let rest = leftOut.map { ", but not on \(list($0.map { escaped($0) }, "or"))" } ?? ""
    let daemons = mainDaemons(on: names)
    let verb = daemons.count == 1 ? "was" : "were"
    return "\(list(daemons)) \(verb) restarted on \(list(restarted))\(rest)"
  }

  /// Returns corosync, and Pacemaker too if the job restarts it on one of these machines.
  fileprivate func mainDaemons(on names: [String]) -> [String] {
    let hasPacemaker = groups.joined().contains { name in
      names.contains(name) && former.wasRunning(.pacemaker, on: name)
    }
    return hasPacemaker ? ["corosync", "Pacemaker"] : ["corosync"]
  }

  func summaryOfUndoing(_ context: JobContext) -> String? {
    guard context.mayHaveStoppedDaemons else { return nil }
    // The rollback of a new file leaves all machines as they were, which needs no summary.
    if replacesFile {
      let isChangedByOthers = (try? otherFiles(context))?.isEmpty == false
      return isChangedByOthers ? "all nodes are running again, with someone else's file" : nil
    }
    guard let hasFormerFile = try? hasFormerFile(context) else {
      return "all nodes were started again, but their files could not be read afterwards"
    }
    if hasFormerFile { return "all nodes are running again, with the previous configuration" }
    return "all nodes are running again, but not all were restarted"
  }

  func finish(_ context: JobContext) -> [Objection] {
    // An earlier program may have died just before it started the dependent units.
    if context.isResumed { former.startDependents(on: context.members, context) }
    guard var absent = leftOut else { return [] }
    // A repair may have brought them back while the job was waiting.
    if context.isResumed, let (live, state) = try? context.cluster() {
      absent = live.nodes(awayFrom: state).map(\.label).filter(absent.contains)
    }
    let names = absent.map { escaped($0) }
    if names.isEmpty { return [] }
    return [
      Objection(
        message: "\(list(names)) \(names.count == 1 ? "was" : "were") left out, and can't join "
          + "without the new file",
        referral: Referral("for the next step"))
    ]
  }

  func leftovers(_ context: JobContext) -> [Objection] {
    former.stoppedDependents(on: context.members, context) + leftoversOfPacemaker(context)
  }

  /// Returns those of the machines on which a service ran before the job.
  ///
  /// Corosync counts for all members, even if it was down for a moment when the job looked.
  func machines(_ machines: [Participant], running service: SystemService) -> [Participant] {
    service == .corosync ? machines : former.machines(machines, where: service, \.isRunning)
  }
}

// MARK: Stopping and starting

extension RestartClusterJob {
  /// Stops corosync, after the services that need it; gives the machines a file if one is named.
  fileprivate func stop(
    _ machines: [Participant], giving file: Data? = nil, _ context: JobContext
  ) throws(StepFailure) {
    for service in SystemService.stack {
      try context.stop(service, on: self.machines(machines, running: service))
    }
    if let file { try context.perform(PutFiles(file, by: context.runner.command), on: machines) }
  }

  /// Starts the services that ran before on all members, and waits until the cluster is whole.
  fileprivate func start(_ context: JobContext) throws(StepFailure) {
    let members = context.members
    for service in [SystemService.corosync, .device] {
      try context.perform(ControlService(service, .start), on: machines(members, running: service))
    }
    // A Pacemaker that starts while nodes are missing would fence them.
    try context.wait { () throws(StepFailure) in try problemsOfCorosync(context) }
    let pacemakers = machines(members, running: .pacemaker)
    try context.perform(ControlService(.pacemaker, .start), on: pacemakers)
    former.startDependents(on: members, context)
    try context.awaitPacemakers(on: pacemakers)
    try PacemakerStateKeeper(self, context)?.restore()
  }

  private func problemsOfCorosync(_ context: JobContext) throws(StepFailure) -> [Objection] {
    let members = context.members
    // If a stop was refused for a link or a vote that has failed, no restart brings that back.
    let needsOnlyMembers = context.hasRefusedStop
    let missing = try context.missingMembers(
      on: members, of: members, needsQuorum: wasQuorate,
      needsLinks: !needsOnlyMembers && !context.isForced(Preflight.Check.links))
    guard missing.isEmpty, !needsOnlyMembers else { return missing }
    return try context.silentDevices(on: members.filter { nodesWithDeviceVote.contains($0.name) })
  }

  /// Returns the reasons why the cluster is not as whole as before the job.
  fileprivate func problems(_ context: JobContext) throws(StepFailure) -> [Objection] {
    try problemsOfCorosync(context)
      + context.offlinePacemakers(on: machines(context.members, running: .pacemaker))
  }

  /// True if the daemon from before the job still runs on a machine.
  func runsFormerDaemon(_ machine: Participant, _ state: MachineState) -> Bool {
    state.daemonStart == starts[machine.name]
  }

  /// Returns an objection for each member whose file is neither ``file`` nor the one that it
  /// replaces.
  fileprivate func otherFiles(_ context: JobContext) throws(StepFailure) -> [Objection] {
    let known = replacesFile ? [file, formerFile] : [file]
    let states = try context.statesWithFiles(of: context.members)
    return states.filter { !known.contains($0.state.file) }.map { machine, _ in
      Objection(node: machine.name, message: "its file was changed meanwhile")
    }
  }

  /// Throws if a stop has become dangerous since the job was planned, which may be long ago.
  ///
  /// A resumed job passes all checks of a new one, unless it is in the middle of stopping all nodes.
  fileprivate func checkBeforeStop(
    of group: [Participant], _ context: JobContext
  ) throws(StepFailure) {
    var objections = try otherFiles(context)
    let workloads = try context.workloads(of: context.members)
    let stopsAllMembers = group == context.members
    if stopsAllMembers, try hasStoppedService(context) {
      objections += workloads.flatMap { $0.value.objectionsToStop(costsQuorum: false) }
    } else {
      let (live, state) = try context.cluster()
      let names = Set(group.map(\.name))
      // This group and the later ones have not been restarted yet.
      let waiting = Set(groups.drop(while: names.isDisjoint).joined())
      let change = change(from: live, waiting: waiting, context)
      let preflight = RestartPreflight(
        context: context, live: live, state: state, workloads: workloads, groups: [group],
        change: change)
      if context.isResumed {
        objections += try preflight.objections(to: change.new)
      } else {
        objections += try preflight.objectionsOfWorkloads + preflight.objectionsOfBuilds()
      }
    }
    for (machine, workloads) in workloads {
      if workloads.pacemaker?.isInMaintenance == false {
        objections.append(
          Objection(node: machine.name, message: "its Pacemaker is not in maintenance mode"))
      }
    }
    try context.refuse(objections.uniqued())
  }

  /// Returns what is left to change while the nodes with these names wait for their restart.
  private func change(from live: Configuration, waiting: Set<String>, _ context: JobContext)
    -> RestartChange
  {
    func parse(_ bytes: Data) -> Configuration {
      Configuration(live.document.withContent(Array(bytes)))
    }
    return RestartChange(
      old: formerFile.map(parse) ?? live, new: parse(file),
      restarted: context.members.filter { !waiting.contains($0.name) })
  }

  private func hasStoppedService(_ context: JobContext) throws(StepFailure) -> Bool {
    try !context.states(of: context.members, services: SystemService.stack).allSatisfy(runsServices)
  }

  /// True if all services of the stack that ran on a machine before the job run now.
  fileprivate func runsServices(_ machine: Participant, _ state: MachineState) -> Bool {
    SystemService.stack.allSatisfy { service in
      if state[service].isRunning { return true }
      let ranBefore = !machines([machine], running: service).isEmpty
      return !ranBefore
    }
  }
}

// MARK: Rollback

extension RestartClusterJob {
  /// Makes all nodes run again; if one does not start with the file, all get the former values.
  fileprivate func undo(_ context: JobContext) throws(StepFailure) {
    if replacesFile { return try undoReplacementOfFile(context) }
    do {
      try start(context)
    } catch {
      // The nodes that don't start with the file get the former values, and then all others do.
      guard !context.hasRefusedStop, let formerFile, let failed = try failedGroup(context) else {
        throw error
      }
      try stopForRollback(failed, giving: formerFile, context)
      try start(context)
      return try bringAll(to: formerFile, context)
    }
    // An interrupted rollback may have given the former values to only some members.
    if let formerFile, try hasFormerFile(context) { try bringAll(to: formerFile, context) }
  }

  /// Starts all members with the former file, after stopping them if any has got the new one.
  private func undoReplacementOfFile(_ context: JobContext) throws(StepFailure) {
    let states = try context.states(of: context.members)
    if states.contains(where: { $0.state.file == file }) {
      try stopForRollback(context.members, giving: formerFile, context)
    }
    try start(context)
    // This throws if a file can't be read, because that file may still be the new one.
    _ = try context.statesWithFiles(of: context.members)
  }

  private func stopForRollback(
    _ machines: [Participant], giving file: Data? = nil, _ context: JobContext
  ) throws(StepFailure) {
    // Nothing may block a rollback. If attributes are lost, the forecast keeps maintenance mode on.
    try? PacemakerStateKeeper(self, context)?.save()
    try stop(machines, giving: file, context)
  }

  /// Gives all members the file that one of them has got, and restarts those that need it then.
  private func bringAll(to file: Data, _ context: JobContext) throws(StepFailure) {
    let editor = try context.editor { options in
      // On Proxmox VE, copies that differ are brought in line through the shared file.
      options.unifiesFiles = true
      options.nodeSetup.changesOwnCopies = false
      options.checks.forcedByCaller.insert(.base)
    }
    let request = context.runner.request(.candidate(Array(file), base: nil))
    try context.note(try refusing(editor.applyUnattended(request)))
    for (machine, restart) in try context.pendingRestarts() where !restart.keys.isEmpty {
      try stopForRollback([machine], context)
      try start(context)
    }
  }

  /// Returns the group that was stopped last if corosync has a problem, and runs on all other
  /// members; otherwise nil.
  private func failedGroup(_ context: JobContext) throws(StepFailure) -> [Participant]? {
    let states = try context.states(of: context.members)
    let stopped = states.filter { !runsFormerDaemon($0.machine, $0.state) }.map(\.machine.name)
    guard let names = groups.last(where: { $0.contains(where: stopped.contains) }) else {
      return nil
    }
    let others = states.filter { !names.contains($0.machine.name) }
    let areOthersRunning = others.allSatisfy { $0.state.cluster != nil }
    guard areOthersRunning, try !problemsOfCorosync(context).isEmpty else { return nil }
    return context.members.filter { names.contains($0.name) }
  }

  /// True if a member has the former values in its file.
  private func hasFormerFile(_ context: JobContext) throws(StepFailure) -> Bool {
    guard let wanted = formerFile.map({ Document(Array($0)).unversionedBytes }) else {
      return false
    }
    return try context.statesWithFiles(of: context.members).contains {
      Document($0.state.bytes).unversionedBytes == wanted
    }
  }
}

// MARK: The steps

/// The step that stops nodes together, and starts them again.
private struct StopAndStartNodes: StoppingStep {
  let job: RestartClusterJob
  let names: [String]

  var title: String {
    if names.count == 1 {
      "restart \(list(job.mainDaemons(on: names))) on \(escaped(names[0]))"
    } else if job.replacesFile {
      "stop all nodes, install the file, and start them"
    } else {
      "stop all nodes, and start them"
    }
  }

  func daemons(_ context: JobContext) -> [DaemonEffect] {
    let action = DaemonEffect.Action.restart(ofGroupWith: names.count)
    return SystemService.corosync.effects(action, on: names)
      + job.former.effects(action, of: [.pacemaker, .device], on: names)
      + job.former.effectsOnDependents(action, on: names)
  }

  func stoppedMachines(_ context: JobContext) -> [Participant] {
    context.members.filter { names.contains($0.name) }
  }

  private func states(_ context: JobContext) throws(StepFailure) -> [ParticipantState] {
    try context.states(of: stoppedMachines(context), services: SystemService.stack)
  }

  private func needsStop(_ machine: Participant, _ state: MachineState) -> Bool {
    let lacksNewFile = job.replacesFile && state.file != job.file
    return job.runsFormerDaemon(machine, state) || lacksNewFile
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    try states(context).allSatisfy { machine, state in
      !needsStop(machine, state) && job.runsServices(machine, state)
    }
  }

  func checkBeforeStop(_ context: JobContext) throws(StepFailure) {
    // A resumed job is checked in `run`, once the previous node is back.
    if !context.isResumed { try job.checkBeforeStop(of: stoppedMachines(context), context) }
  }

  func run(_ context: JobContext) throws(StepFailure) {
    let machines = stoppedMachines(context)
    if try states(context).contains(where: { needsStop($0.machine, $0.state) }) {
      if context.isResumed {
        // An earlier program may have died before the previous node was back, so that comes first.
        let isRolling = names.count < context.members.count
        if isRolling { try job.start(context) }
        try job.checkBeforeStop(of: machines, context)
      }
      try PacemakerStateKeeper(job, context)?.save()
      try job.stop(machines, giving: job.replacesFile ? job.file : nil, context)
    }
    try job.start(context)
  }

  var sharesUndoWithPreviousStep: Bool { names != job.groups.first }

  func undo(_ context: JobContext) throws(StepFailure) { try job.undo(context) }
}

private struct WaitForRestartedNodes: JobStepWithoutUndo {
  let job: RestartClusterJob
  let title = "wait until all nodes have rejoined"

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    guard try (job.otherFiles(context) + job.problems(context)).isEmpty else { return false }
    let attributesToRestore = try PacemakerStateKeeper(job, context)?.snapshot()?.pending
    return attributesToRestore == nil
  }

  func run(_ context: JobContext) throws(StepFailure) {
    // Another file may be from a rollback during which an earlier program has died. Failing here
    // makes this program continue that rollback.
    try context.refuse(job.otherFiles(context))
    try job.start(context)
  }
}
