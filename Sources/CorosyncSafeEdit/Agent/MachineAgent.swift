import CorosyncConf
import CorosyncStore
import FoundationEssentials
package import SystemPackage

/// The program that carries out the requests of jobs on a machine, whatever cluster that is in.
///
/// It keeps nothing in memory: all that a later program needs is in the ``JobFolder``.
package struct MachineAgent {
  let machine: any JobMachineEnvironment
  let state: StateDirectory
  var files: any FileSystem { state.fileSystem }
  var folder: JobFolder { JobFolder(in: state, clock: machine.clock) }

  init(on machine: any JobMachineEnvironment, state: FilePath?) throws(StoreError) {
    self.machine = machine
    self.state = try machine.stateDirectory(at: state)
  }

  /// Sends the report of this machine and answers requests on the standard input until it ends.
  ///
  /// - Parameter state: The folder of the lock and the journal; nil for the default one.
  package static func run(state: FilePath?) {
    defer { ProgramToUpload.remove() }
    try? MachineAgent(on: RealMachineEnvironment(), state: state)
      .serve(JSONLineChannel(reading: .standardInput, writing: .standardOutput))
  }

  /// Sends the report of the machine, and answers the requests of a channel until it ends.
  func serve(_ channel: JSONLineChannel) throws {
    try channel.send(machine.report())
    while let request = try channel.message(NodeTaskEnvelope.self, within: .seconds(3600)) {
      let answer: NodeAnswer
      do {
        try refuseAbandonedStop(request.task, on: channel)
        answer = try self.answer(to: request.task) ?? .done(doubts: [])
      } catch {
        answer = .refused(SafeEditError.problem(of: error))
      }
      try channel.send(NodeAnswerEnvelope(number: request.number, answer: answer))
    }
  }

  /// Throws for a task that stops a service, if its sender has hung up or gone on to another one.
  ///
  /// A request that a dead network has held back arrives when that works again. By then, the other
  /// nodes may need this one's vote.
  private func refuseAbandonedStop(_ task: NodeTask, on channel: JSONLineChannel) throws {
    switch task {
    case .machine(.service(_, .stop), _), .machine(.restoreFiles, _):
      if try channel.hasInput() { throw NodeRefusal("the request has arrived too late") }
    default: break
    }
  }

  /// Returns nil if the task is done, and has nothing to report.
  private func answer(to task: NodeTask) throws -> NodeAnswer? {
    switch task {
    case .join(let new):
      _ = try machine.putPacemakerAside()
      return .done(doubts: try take(new))
    case .leave: return .done(doubts: try putFilesAside())
    // This request only asks whether a command is at work on this machine.
    case .machine(.look(_, _, onlyTurn: true), _): return TurnLock.isHeld(in: state) ? .busy : nil
    // Slow tasks run without the lock, so that no job has to wait for them.
    case .machine(let task, _) where task.takesLong: return try perform(task)
    case .machine(let task, let run): return try performExclusively(task, of: run)
    default: throw NodeRefusal("it was asked as a machine, not as a node")
    }
  }

  /// Carries out a task under the lock of the job folder, so that no program takes over meanwhile.
  private func performExclusively(_ task: MachineTask, of run: JobRecord.Run?) throws -> NodeAnswer?
  {
    let writesRecord = if case .record = task { true } else { false }
    return try folder.exclusively(makingFolder: writesRecord) {
      // If the record of that job is gone already, there is nothing to close.
      if case .closeRecord(let id) = task, try folder.record()?.id != id { return nil }
      if let run { try require(run) }
      // The stop is noted, so that `doctor` can later name the command that has caused it.
      if case .service(.corosync, .stop) = task, let job = try folder.record() {
        PlannedStopLog(in: state).add(job.command, at: machine.clock.now())
      }
      // A rehearsal of links may still hold the ports that corosync needs.
      if case .service(.corosync, .start) = task { machine.network.awaitEndOfRehearsal() }
      return try perform(task)
    }
  }

  /// Throws if the machine is not in this job, or if a later program has taken the job over.
  private func require(_ run: JobRecord.Run) throws {
    guard let recorded = try folder.record()?.run, recorded.job == run.job else {
      throw NodeRefusal("it has no record of this job")
    }
    let isLaterRun = run.number > recorded.number
    guard isLaterRun || run == recorded else {
      throw NodeRefusal(
        "process \(recorded.process) on \(escaped(recorded.node)) has taken the job over")
    }
  }

  private func perform(_ task: MachineTask) throws -> NodeAnswer? {
    switch task {
    case .look(let services, let keys, _): return .machine(try look(services, keys))
    case .record(let record, let replaced): try write(record, replacing: replaced)
    case .closeRecord: try closeRecord()
    case .service(let service, let action): try perform(action, service)
    case .device(let task): return .output(Data(try machine.perform(task)))
    case .unregisterDevice:
      return try json(LeftoverDevice.unregister(from: machine.daemon))
    case .pacemaker(let task): return .output(Data(try machine.perform(task)))
    case .repair(let task):
      return .output(try MachineRepairer(machine: machine, state: state).perform(task))
    case .separation(let task):
      return .output(try MachineSeparator(machine: machine, state: state).perform(task))
    case .putPacemakerSnapshot(let snapshot): try folder.write(snapshot)
    case .readPacemakerSnapshot:
      return try json(folder.pacemakerSnapshot())
    case .examine(let logAge):
      let answer = DoctorMachineState(state: machine.examine(logAge: logAge))
      return try json(answer)
    case .changeMembers(let change):
      // The step goes on if its command is killed, and the next command has to wait for it.
      let turn = try? TurnLock(in: state)
      defer { withExtendedLifetime(turn) {} }
      let editor = try live().editor(change.options(reachingFrom: machine))
      return try json(editor.perform(change))
    case .awaitPmxcfs: return try json(machine.awaitPmxcfs())
    case .lookUp(let request):
      guard let resolver = machine.resolver else { throw NodeRefusal("it can't look up names") }
      return try json(NameLookups(answering: request, by: resolver))
    case .readWorkloads: return try json(machine.workloads())
    case .readEndpoints(let requests):
      return try json(machine.network.endpoints(for: requests))
    case .readDependents:
      let units = try DependentUnits(state: machine.state(of:))
      return try json(units)
    case .readPendingRestart:
      return try json(live().editor().possiblyPendingRestart())
    case .checkFile(let file): try check(Array(file))
    case .readKey(let path):
      guard let key = try files.contentIfPresent(of: FilePath(path)) else {
        throw NodeRefusal("it has no key file \(redacted(path))")
      }
      return .output(Data(key))
    case .putKey(let key, let path):
      // A temporary key file gets the access rights of the file that it will replace.
      let replaced = FilePath(TemporaryKeyFilePath(path: path)?.place ?? path)
      try files.putKey(Array(key), at: FilePath(path), access: files.fileAccess(at: replaced))
    case .dropNewKeys(let place): try dropNewKeys(of: place)
    case .putPacemakerKey(let key): try PacemakerFacts.putKey(Array(key))
    case .putFile(let new): return .done(doubts: try take(new))
    case .replaceFiles(let new): return .done(doubts: try replaceFiles(with: new))
    case .restoreFiles: try restoreFiles()
    }
    return nil
  }

  private func json(_ value: some Encodable) throws -> NodeAnswer {
    .output(try JSONEncoder().encode(value))
  }

  /// Writes the record of a job; `replaced` is the id of another job whose record may be dropped.
  private func write(_ record: JobRecord, replacing replaced: String?) throws {
    let recordedID = try folder.record()?.id
    let dropsOtherJob = recordedID == replaced && recordedID != record.id
    if recordedID == nil || dropsOtherJob {
      try folder.clear()
    } else {
      try require(record.run)
    }
    try folder.write(record)
  }

  private func closeRecord() throws {
    // If a rollback was killed and the job was then finished, its temporary file is still there.
    let hasReplacedFiles = (try? folder.replacedFiles()) != nil
    if hasReplacedFiles {
      try files.removeWhole(files.temporary(for: configurationPath))
    }
    // A repair may have given the file the last content of a series of changes, which ends that.
    let isRepair = try folder.record()?.repair != nil
    if isRepair { try? live().closeEndedSeries() }
    try folder.clear()
  }

  func live(_ path: String? = nil) throws(StoreError) -> StoreAndDaemon {
    try machine.live(path: path, state: state.path, command: NodeAgent.command)
  }

  /// The path of `corosync.conf`, without symbolic links if the file exists.
  var configurationPath: FilePath {
    get throws {
      let path = FilePath(LocalDaemonProcess.defaultFile)
      return try resolveIfPresent(path) ?? path
    }
  }

  /// Returns a path without symbolic links; nil only if the file does not exist.
  func resolveIfPresent(_ path: FilePath) throws -> FilePath? {
    try tolerating(.noSuchFileOrDirectory, try files.resolve(path))
  }

  /// Returns the basic facts of the machine; throws if its file exists but can't be read.
  func stateWithFile() throws -> MachineState {
    let state = machine.report()
    if let fault = state.fileFault { throw NodeRefusal(fault) }
    return state
  }

  /// Returns true if a change of the file is unfinished; throws if the journal can't be read.
  private func hasOpenChange() throws -> Bool {
    let store: ConfigurationStore
    do {
      store = try live().store
    } catch .call(let failure) where failure.errno == .noSuchFileOrDirectory {
      // A new machine has no corosync.conf.
      return false
    }
    return try !store.openEntries().isEmpty
  }

  private func look(_ services: [SystemService], _ keys: [String]) throws -> JobMachineState {
    var states: [String: SystemService.State] = [:]
    var checksums: [String: String] = [:]
    for service in services { states[service.name] = try machine.state(of: service) }
    for path in keys {
      checksums[path] = try files.contentIfPresent(of: FilePath(path)).map { Checksum($0).text }
    }
    // The journal is read before the report. If a change ends in between, it still counts as open.
    var hadOpenChange = true
    var journalFault: String?
    do {
      hadOpenChange = try hasOpenChange()
    } catch {
      // Steps that don't depend on the journal, and their rollback, must still be able to look.
      journalFault = "cannot tell whether a change is unfinished: \(error)"
    }
    return JobMachineState(
      report: machine.report(), record: try folder.record(), hasRunner: folder.hasRunner,
      hasReplacedFiles: try folder.replacedFiles() != nil, hasOpenChange: hadOpenChange,
      journalFault: journalFault, services: states, keys: checksums)
  }

  /// Carries out an action; if corosync does not start, throws the reason that it gives.
  private func perform(_ action: SystemService.Action, _ service: SystemService) throws {
    do {
      try machine.perform(action, service)
    } catch  where service == .corosync && action == .start {
      // If the file is the cause, this throws a better reason than that of the failed start.
      try check(stateWithFile().bytes)
      throw error
    }
  }

  /// Throws the reason why the machine's corosync would not start with a content.
  private func check(_ bytes: [UInt8]) throws {
    if let objection = machine.objection(to: bytes, in: state, advice: { _ in nil }) {
      throw NodeRefusal(objection.message)
    }
  }

  /// Removes the temporary key files that were to replace the key file at `place`.
  private func dropNewKeys(of place: String) throws {
    let directory = FilePath(place).removingLastComponent()
    var paths: [String] = []
    for name in try files.names(in: directory) {
      // A key that was only partly written has the extension "part".
      let keyName = name.extension == "part" ? name.stem : name.string
      let path = directory.appending(keyName).string
      if TemporaryKeyFilePath(path: path)?.place == place { paths.append(path) }
    }
    if paths.isEmpty { return }
    let mayBeNeeded = try hasOpenChange() || stateWithFile().configuration?.namesNewKeyFile == true
    if mayBeNeeded { throw NodeRefusal("it may still need the new key file") }
    for path in paths { try files.removeWhole(FilePath(path)) }
  }
}
