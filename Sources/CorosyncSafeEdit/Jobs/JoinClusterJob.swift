import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The job that makes machines members of a cluster: a running one, or a new one of them alone.
struct JoinClusterJob: Job {
  static let name = "join"

  /// The members' file before the job and after each of its changes, or the file of a new cluster.
  let contents: [Data]

  /// The name of the machine that joins a running cluster; nil for a new cluster.
  let newcomer: String?

  /// The services of the new machines before the job.
  let former: ServiceStatesBeforeJob

  /// The names of the new machines on which Pacemaker is started in the end; nil for none.
  var pacemakers: [String]?

  /// The services that the newcomer starts at boot, like the members; nil for a new cluster, and in
  /// the records of earlier releases, which enable all that they start.
  var servicesAtBoot: [SystemService]?

  /// True if the newcomer still runs as this node from before its removal; nil means false.
  ///
  /// That daemon would join with its old file as soon as the members list the node again.
  var runsAsNewNode: Bool?

  /// Nil unless the newcomer gets the quorum device of the members.
  var device: DeviceOfNewcomer?

  /// The file without `two_node`, if that is needed only until the second node has joined.
  var finalContent: Data?

  fileprivate var isNewCluster: Bool { newcomer == nil }

  var steps: [any JobStep] {
    let stop: any JobStep = StopServicesOnNewcomers(job: self)
    var join: [any JobStep] = [SendFilesToNewcomers(job: self), StartCorosync(job: self)]
    var enable = stepsToEnable(.corosync, byDefault: true)
    if let device {
      join = device.preparation + join + [device.start]
      if device.startsAtBoot {
        enable.append(EnableService(service: .device, machines: \.outsiders, former: former))
      }
    }
    let changesMembersFile = contents.count > 1
    guard let newcomer, changesMembersFile else { return [stop] + join + enable }

    let name = escaped(newcomer)
    // The members roll the addition back unless `keep` confirms it. So if this program dies, they
    // don't go on expecting the vote of a machine that has not joined.
    let add = ChangeFile(title: "add \(name) to the file", contents: contents, isGuarded: true)
    let keep: [any JobStep] = [ConfirmChangeStep(title: "keep \(name) in the file")]
    let mustStopFirst = runsAsNewNode ?? false
    let prepare: [any JobStep] = mustStopFirst ? [stop, add] : [add, stop]
    return prepare + join + keep + enable
  }

  // These can't be undone: once Pacemaker runs on a machine, it may have resources there.
  var finalSteps: [any JobStep] {
    var steps = device?.finalSteps ?? []
    if let finalContent { steps.append(TurnTwoNodeOff(job: self, result: finalContent)) }
    guard let pacemakers, !pacemakers.isEmpty else {
      return steps + stepsToEnable(.pacemaker, byDefault: false)
    }
    steps.append(StartPacemaker(machines: pacemakerMachines))
    return steps + stepsToEnable(.pacemaker, byDefault: !isNewCluster)
  }

  /// The last change of the file makes the steps look undone that have led to the one before.
  var lastingSteps: [any JobStep] { finalContent == nil ? steps : [] }

  /// Returns the step that enables a service, or none.
  ///
  /// `byDefault` decides if the job has no ``servicesAtBoot``.
  private func stepsToEnable(_ service: SystemService, byDefault: Bool) -> [any JobStep] {
    let startsAtBoot = servicesAtBoot?.contains(service) ?? byDefault
    guard startsAtBoot else { return [] }
    return [EnableService(service: service, machines: \.outsiders, former: former)]
  }

  /// Returns the new machines on which Pacemaker is started.
  func pacemakerMachines(_ context: JobContext) -> [Participant] {
    guard let pacemakers else { return [] }
    return context.outsiders.filter { pacemakers.contains($0.name) }
  }

  func repeatChecks(_ context: JobContext) throws(StepFailure) {
    let waiting: [ParticipantState] = try newcomers(context, services: [.corosync])
      .filter { !$0.runsFiles }.map { ($0.machine, $0.state) }
    try context.refuse(objections(to: waiting, joining: files(context).file, context))
    if isNewCluster { return }
    // The replaced machine may be back, as a member with the newcomer's nodeid. This check waits,
    // because a daemon that has just stopped counts as a member for some more seconds.
    try context.wait { () throws(StepFailure) in
      let (live, cluster) = try context.cluster()
      return waiting.compactMap { machine, state in
        let id = NodeID(rawValue: machine.id)
        guard cluster.joinedIDs.contains(id), !state.runs(as: machine, of: live) else { return nil }
        return Objection(
          node: machine.name, message: "another machine has joined with its nodeid",
          advice: "stop corosync on the old machine")
      }
    }
  }

  func finish(_ context: JobContext) -> [Objection] {
    // Starting a unit that requires Pacemaker would start that too, so the machines on which the
    // job has left Pacemaker stopped are skipped.
    let ranPacemaker = former.machines(context.outsiders, where: .pacemaker, \.isRunning)
    let leftStopped = ranPacemaker.filter { !pacemakerMachines(context).contains($0) }
    former.startDependents(on: context.outsiders.filter { !leftStopped.contains($0) }, context)
    return []
  }

  func leftovers(_ context: JobContext) -> [Objection] {
    former.stoppedDependents(on: context.outsiders, context)
  }

  func summary(on names: [String]) -> String {
    if let newcomer {
      return
        "\(escaped(newcomer)) has joined, and all \(names.count) nodes run the new configuration"
    }
    let name = configuration.totem.clusterName.map { " \"\(redacted($0.value))\"" } ?? ""
    return "cluster\(name) is running on \(list(names)), and is quorate"
  }

  private var configuration: Configuration {
    Configuration(Document(ofClusterNode: Array(contents.last ?? Data())))
  }

  /// Returns the file and the key that the machines get; the key is nil if the file uses none.
  func files(_ context: JobContext) throws(StepFailure) -> (file: Configuration, key: [UInt8]?) {
    let file = isNewCluster ? configuration : try context.cluster().live
    guard let path = file.keyPath else { return (file, nil) }
    var holder = context.here
    if isNewCluster {
      // A new cluster has no key yet, unless an earlier run has sent one to some of its machines.
      let states = try context.states(of: context.machines, keys: [path])
      let served = states.first { $0.state.hasReplacedFiles && !$0.state.keys.isEmpty }
      holder = served?.machine ?? Self.holders(ofUnrecorded: file, states).first
    }
    let existingKey = try context.key(at: path, on: holder)
    return (file, existingKey ?? context.newKey)
  }

  /// Returns the machines that have this file and a usable key already, from an earlier run of the
  /// job whose record is gone.
  static func holders(
    ofUnrecorded file: Configuration, _ states: [ParticipantState]
  ) -> [Participant] {
    let bytes = file.document.bytes
    // If a machine has the same key with another file, the key belongs to a cluster that was
    // changed since.
    let withOtherFile = states.filter { $0.state.bytes != bytes }
    let keysInOtherUse = withOtherFile.compactMap(\.state.keyFile?.checksum)
    var holders: [Participant] = []
    for (machine, state) in states where state.bytes == bytes {
      guard let key = state.keyFile, let checksum = key.checksum else { continue }
      let rightsOfGroupAndOthers = key.permissions & 0o077
      let isPrivate = rightsOfGroupAndOthers == 0
      if isPrivate, !keysInOtherUse.contains(checksum) { holders.append(machine) }
    }
    return holders
  }

  /// Returns the states of the new machines.
  fileprivate func newcomers(
    _ context: JobContext, services: [SystemService] = []
  ) throws(StepFailure) -> [Newcomer] {
    let (file, key) = try files(context)
    let checksum = key.map { Checksum($0).text }
    return try context.states(of: context.outsiders, services: services).map { machine, state in
      let hasKey = checksum == nil || checksum == state.keyFile?.checksum
      let hasFiles = hasKey && state.bytes == file.document.bytes
      return Newcomer(
        machine: machine, state: state, hasFiles: hasFiles, runsFiles: hasFiles && state.runs(file)
      )
    }
  }
}

/// A machine that joins a cluster.
private struct Newcomer {
  let machine: Participant
  let state: MachineState

  /// True if it has the cluster's file and key, and if its corosync also runs them.
  let hasFiles: Bool
  let runsFiles: Bool

  /// True if corosync runs, or one of the services that were asked for.
  var runsAnyService: Bool {
    state.isRunning || state.services.required.values.contains(where: \.isRunning)
  }

  /// True if its corosync has other members.
  var hasPeers: Bool {
    guard let cluster = state.cluster else { return false }
    return cluster.members.count > 1
  }

  /// True if it runs the cluster's files already, or has got them from this job.
  var needsNoFiles: Bool {
    if runsFiles { return true }
    return hasFiles && state.hasReplacedFiles
  }
}

/// The step that stops a cluster in which a new machine is alone, and the services that need it.
private struct StopServicesOnNewcomers: StoppingStep {
  let job: JoinClusterJob
  let title = "stop any standalone corosync there"

  private func running(_ context: JobContext) throws(StepFailure) -> [Newcomer] {
    try job.newcomers(context, services: SystemService.stack)
      .filter { !$0.runsFiles && $0.runsAnyService }
  }

  func daemons(_ context: JobContext) -> [DaemonEffect] {
    let known = try? running(context).map(\.machine)
    let names = (known ?? context.outsiders).namesByNodeID
    return job.former.effects(.stop, of: SystemService.stack.reversed(), on: names)
      + job.former.effectsOnDependents(.restart, on: names)
  }

  func stoppedMachines(_ context: JobContext) -> [Participant] { context.outsiders }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool { try running(context).isEmpty }

  func run(_ context: JobContext) throws(StepFailure) {
    let running = try running(context)
    // A machine with peers is a member of another cluster, unless it has its files from this job.
    if let newcomer = running.first(where: { $0.hasPeers && !$0.state.hasReplacedFiles }) {
      throw StepFailure("it runs \(newcomer.state.clusterText)", on: newcomer.machine.name)
    }
    for service in SystemService.stack {
      // corosync is always told to stop, whatever the state of its service says.
      let machines = running.filter { $0.state[service].isRunning || service == .corosync }
      try context.stop(service, on: machines.map(\.machine))
    }
  }

  func undo(_ context: JobContext) throws(StepFailure) {
    // A machine that still has the cluster's files must not start with them.
    let answers = context.look(at: context.outsiders)
    var restored: [Participant] = []
    var leftStopped: [Objection] = []
    for case (let machine, .success(let state)) in zip(context.outsiders, answers) {
      if !state.hasReplacedFiles {
        restored.append(machine)
      } else if job.former.wasRunning(.corosync, on: machine.name) {
        let message = "its own corosync is not started again while it has the cluster's files"
        leftStopped.append(Objection(node: machine.name, message: message))
      }
    }
    let starts = SystemService.stack.reversed().flatMap { service in
      context.answers(
        of: job.former.machines(restored, where: service, \.isRunning),
        to: ControlService(service, .start))
    }
    job.former.startDependents(on: restored, context)
    let failures = answers.failures() + leftStopped + starts.failures()
    if !failures.isEmpty { throw StepFailure(failures) }
  }
}

/// The step that gives the new machines the cluster's file and key.
private struct SendFilesToNewcomers: JobStep {
  let job: JoinClusterJob

  var title: String {
    let file = Configuration(Document(Array(job.contents.last ?? Data())))
    return file.keyPath == nil ? "copy the file" : "copy the file and the key"
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    try job.newcomers(context).allSatisfy(\.needsNoFiles)
  }

  func run(_ context: JobContext) throws(StepFailure) {
    let (file, key) = try job.files(context)
    var files = FilesForNewcomer(
      configuration: Data(file.document.bytes), key: key.map { Data($0) },
      command: context.runner.command)
    if !job.isNewCluster {
      let store = try context.editor().store
      files = try refusing(files.withAccess(of: file, in: store))
    }
    let machines = try job.newcomers(context).filter { !$0.runsFiles }.map(\.machine)
    try context.perform(ReplaceFiles(files: files), on: machines)
  }

  func undo(_ context: JobContext) throws(StepFailure) {
    try context.perform(RestoreFiles(), on: context.outsiders)
  }
}

/// The step that starts corosync on the new machines, and waits until they see all members.
private struct StartCorosync: JobStep {
  let job: JoinClusterJob
  let title = "start corosync, and wait until all nodes have joined"

  func daemons(_ context: JobContext) -> [DaemonEffect] {
    SystemService.corosync.effects(.start, on: context.outsiders.namesByNodeID)
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    try missingMembers(context).isEmpty
  }

  private func missingMembers(_ context: JobContext) throws(StepFailure) -> [Objection] {
    // The new node may be quorate only with the vote of the device, which the next step brings.
    try context.missingMembers(
      on: context.outsiders, of: context.machines, needsQuorum: job.device?.awaitsVote != true)
  }

  func run(_ context: JobContext) throws(StepFailure) {
    try context.perform(ControlService(.corosync, .start), on: context.outsiders)
    try context.wait { () throws(StepFailure) in try missingMembers(context) }
  }

  var voterStoppedByUndo: JobUndoCheck.Voter? { .outsiders }
  var sharesUndoWithPreviousStep: Bool { true }

  /// A machine stops corosync before it restores its files.
  func undo(_ context: JobContext) throws(StepFailure) {
    try context.perform(RestoreFiles(), on: context.outsiders)
  }
}

/// The step that ends the `two_node` with which the first node has waited for the second one.
private struct TurnTwoNodeOff: JobStepWithoutUndo {
  let job: JoinClusterJob
  let result: Data
  let title = "turn two_node off"

  private var change: ChangeFile {
    ChangeFile(title: title, contents: job.contents.suffix(1) + [result])
  }

  var reloadedContents: [Data] { change.reloadedContents }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    guard try change.isDone(context) else { return false }
    return try StartCorosync(job: job).isDone(context)
  }

  func run(_ context: JobContext) throws(StepFailure) {
    // The new node may have stopped since it has joined, and the first one now needs its vote.
    try StartCorosync(job: job).run(context)
    try change.run(context)
  }
}

/// The step that gives new machines one key for Pacemaker, starts it, and waits until it is online.
private struct StartPacemaker: JobStepWithoutUndo {
  let machines: (JobContext) -> [Participant]
  let title = "start Pacemaker with the cluster's key, and wait until it is online"

  func daemons(_ context: JobContext) -> [DaemonEffect] {
    SystemService.pacemaker.effects(.start, on: machines(context).namesByNodeID)
  }

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    try context.offlinePacemakers(on: machines(context)).isEmpty
  }

  func run(_ context: JobContext) throws(StepFailure) {
    let machines = machines(context)
    try distributeKey(to: machines, context)
    try context.requireSBD(on: machines)
    do {
      try context.perform(ControlService(.pacemaker, .start), on: machines)
      try context.awaitPacemakers(on: machines)
    } catch {
      // A Pacemaker that has exited because it can't be fenced stays up at its second start.
      let caution = Objection(
        message:
          "Pacemaker was not started again, because it may have exited to protect the cluster",
        advice: "before you finish the job, run there: journalctl -u pacemaker")
      throw StepFailure(error.reasons + [caution], allowsRetry: false)
    }
  }

  /// Gives the new machines the key of a member, or else that of the first machine that has one.
  ///
  /// Debian's package makes a different key on every machine.
  private func distributeKey(to machines: [Participant], _ context: JobContext) throws(StepFailure)
  {
    let path = PacemakerFacts.keyPath.string
    let states = try context.states(of: context.members + machines, keys: [path])
    guard let source = states.first(where: { !$0.state.keys.isEmpty }),
      let key = try context.key(at: path, on: source.machine)
    else { return }
    let others = states.filter { !$0.machine.isMember && $0.state.keys != source.state.keys }
    try context.perform(PutPacemakerKey(key: Data(key)), on: others.map(\.machine))
  }
}

extension MachineState {
  /// True if corosync runs with the nodeid of a machine and the cluster name of a file.
  func runs(as machine: Participant, of file: Configuration) -> Bool {
    cluster?.node == machine.id && cluster?.name == file.totem.clusterName?.value
  }
}
