package import CorosyncConf
package import CorosyncStore
import FoundationEssentials
package import SystemPackage

/// The program that carries out the requests of jobs on a machine, whatever cluster that is in.
///
/// It keeps nothing in memory: all that a later program needs is in the ``JobFolder``.
package struct MachineAgent {
  private let machine: any JobMachineEnvironment
  private let state: StateDirectory
  private var files: any FileSystem { state.fileSystem }
  private var folder: JobFolder { JobFolder(in: state, clock: machine.clock) }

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
        answer = try self.answer(to: request.task) ?? .done(doubts: [])
      } catch {
        answer = .refused("\(error)")
      }
      try channel.send(NodeAnswerEnvelope(number: request.number, answer: answer))
    }
  }

  private func answer(to task: NodeTask) throws -> NodeAnswer? {
    switch task {
    case .join(let new):
      _ = try machine.putPacemakerAside()
      return .done(doubts: try take(new))
    case .leave: return .done(doubts: try putFilesAside())
    case .machine(.look(_, _, onlyTurn: true), _): return TurnLock.isHeld(in: state) ? .busy : nil
    case .machine(let task, _) where task.takesLong: return try perform(task)
    case .machine(let task, let run):
      let isRecord = if case .record = task { true } else { false }
      return try folder.exclusively(makingFolder: isRecord) {
        if case .closeRecord(let id) = task, try folder.record()?.id != id { return nil }
        if let run { try require(run) }
        if case .service(.corosync, .stop) = task, let job = try folder.record() {
          PlannedStopLog(in: state).add(job.command, at: machine.clock.now())
        }
        if case .service(.corosync, .start) = task { machine.network.awaitEndOfRehearsal() }
        return try perform(task)
      }
    default: throw NodeRefusal("it was asked as a machine, not as a node")
    }
  }

  /// Throws if the machine is not in this job, or if a later program has taken the job over.
  private func require(_ run: JobRecord.Run) throws {
    guard let own = try folder.record()?.run, own.job == run.job else {
      throw NodeRefusal("it has no record of this job")
    }
    guard own.number < run.number || own == run else {
      throw NodeRefusal("process \(own.process) on \(escaped(own.node)) has taken the job over")
    }
  }

  private func perform(_ task: MachineTask) throws -> NodeAnswer? {
    switch task {
    case .look(let services, let keys, _): return .machine(try look(services, keys))
    case .record(let record, let replaced):
      if let own = try folder.record(), own.id != replaced || own.id == record.id {
        try require(record.run)
      } else {
        try folder.clear()
      }
      try folder.write(record)
    case .closeRecord:
      // An undo that was killed has left this file if the job was finished instead.
      if (try? folder.replacedFiles()) != nil {
        try files.removeWhole(files.temporary(for: configurationPath))
      }
      // A repair may have brought the file to the end of a series.
      if try folder.record()?.repair != nil { try? live().closeEndedSeries() }
      try folder.clear()
    case .service(let service, let action): try perform(action, service)
    case .device(let task): return .output(Data(try machine.perform(task)))
    case .unregisterDevice:
      return .output(try JSONEncoder().encode(LeftoverDevice.unregister(from: machine.daemon)))
    case .pacemaker(let task): return .output(Data(try machine.perform(task)))
    case .repair(let task):
      return .output(try MachineRepairer(machine: machine, state: state).perform(task))
    case .separation(let task):
      return .output(try MachineSeparator(machine: machine, state: state).perform(task))
    case .putPacemakerSnapshot(let snapshot): try folder.write(snapshot)
    case .readPacemakerSnapshot:
      return .output(try JSONEncoder().encode(folder.pacemakerSnapshot()))
    case .examine(let logAge):
      let answer = DoctorMachineState(state: machine.examine(logAge: logAge))
      return .output(try JSONEncoder().encode(answer))
    case .changeMembers(let change):
      // The step goes on if its command is killed, and the next command has to wait for it.
      let turn = try? TurnLock(in: state)
      defer { withExtendedLifetime(turn) {} }
      let editor = try live().editor(change.options(reachingFrom: machine))
      return .output(try JSONEncoder().encode(editor.perform(change)))
    case .awaitPmxcfs: return .output(try JSONEncoder().encode(machine.awaitPmxcfs()))
    case .lookUp(let request):
      guard let resolver = machine.resolver else { throw NodeRefusal("it can't look up names") }
      return .output(try JSONEncoder().encode(NameLookups(answering: request, by: resolver)))
    case .readWorkloads: return .output(try JSONEncoder().encode(machine.workloads()))
    case .readEndpoints(let requests):
      return .output(try JSONEncoder().encode(machine.network.endpoints(for: requests)))
    case .readDependents:
      let units = try DependentUnits(state: machine.state(of:))
      return .output(try JSONEncoder().encode(units))
    case .readPendingRestart:
      return .output(try JSONEncoder().encode(live().editor().possiblyPendingRestart()))
    case .checkFile(let file): try check(Array(file))
    case .readKey(let path):
      guard let key = try files.contentIfPresent(of: FilePath(path)) else {
        throw NodeRefusal("it has no key file \(redacted(path))")
      }
      return .output(Data(key))
    case .putKey(let key, let path):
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

  private func live(_ path: String? = nil) throws(StoreError) -> StoreAndDaemon {
    try machine.live(path: path, state: state.path, command: NodeAgent.command)
  }

  /// The path of `corosync.conf`, without symbolic links if the file exists.
  private var configurationPath: FilePath {
    get throws {
      let path = FilePath(LocalDaemonProcess.defaultFile)
      return try resolveIfPresent(path) ?? path
    }
  }

  /// Returns a path without symbolic links; nil only if the file does not exist.
  private func resolveIfPresent(_ path: FilePath) throws -> FilePath? {
    try tolerating(.noSuchFileOrDirectory, try files.resolve(path))
  }

  /// Returns the basic facts of the machine; throws if its file exists but can't be read.
  private func stateWithFile() throws -> MachineState {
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
    // A change that ends between the two looks must not hide that the report is out of date.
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

  private func dropNewKeys(of place: String) throws {
    let directory = FilePath(place).removingLastComponent()
    let paths = try files.names(in: directory).map { name in
      directory.appending(name.extension == "part" ? name.stem : name.string).string
    }.filter { TemporaryKeyFilePath(path: $0)?.place == place }
    if paths.isEmpty { return }
    guard try !hasOpenChange(), try stateWithFile().configuration?.namesNewKeyFile != true else {
      throw NodeRefusal("it may still need the new key file")
    }
    for path in paths { try files.removeWhole(FilePath(path)) }
  }
}

// MARK: The files of a cluster

extension MachineAgent {
  /// Writes the key file that a configuration uses, by default readable only for its owner.
  ///
  /// Returns its path; nil if the configuration uses no key or if the file already holds this key.
  /// Throws if it holds another key.
  @discardableResult
  package static func put(
    key: [UInt8], for configuration: Configuration, access: FileAccess? = nil,
    in files: any FileSystem = BoundedFileSystem()
  ) throws -> String? {
    guard let path = configuration.pathForReceivedKey, try !holds(key, path, files) else {
      return nil
    }
    try files.putKey(key, at: FilePath(path), access: access)
    return path
  }

  /// Returns true if a file holds this key, and false if there is none; throws if it holds another.
  private static func holds(_ key: [UInt8], _ path: String, _ files: any FileSystem) throws -> Bool
  {
    guard let own = try files.contentIfPresent(of: FilePath(path)) else { return false }
    guard own == key else {
      throw NodeRefusal("\(escaped(path)) holds a different key; move it away first")
    }
    return true
  }

  private func replaceFiles(with new: FilesForNewcomer) throws -> [String] {
    let path = FilePath(LocalDaemonProcess.defaultFile)
    var replaced = try folder.replacedFiles() ?? formerFiles(at: path, besides: new)
    try folder.write(replaced)
    if let aside = try machine.putPacemakerAside(), replaced.pacemakerFolder == nil {
      replaced.pacemakerFolder = aside
      try folder.write(replaced)
    }
    return try take(new)
  }

  private func formerFiles(at path: FilePath, besides new: FilesForNewcomer) throws
    -> JobFolder.ReplacedFiles
  {
    let file = Configuration(Document(Array(new.configuration)))
    var keyPath = new.key == nil ? file.keyPath : file.pathForReceivedKey
    if let path = keyPath, try Self.holds(Array(new.key ?? Data()), path, files) { keyPath = nil }
    return JobFolder.ReplacedFiles(
      configuration: try files.contentIfPresent(of: path).map { Data($0) },
      permissions: try resolveIfPresent(path).map { try files.status(at: $0).permissions } ?? 0o644,
      newKey: keyPath)
  }

  private func restoreFiles() throws {
    guard let replaced = try folder.replacedFiles() else { return }
    if machine.report().isRunning { try machine.perform(.stop, .corosync) }
    let path = try configurationPath
    if let bytes = replaced.configuration.map({ Array($0) }) {
      // A change that was cut short would otherwise be finished later.
      _ = try? live(path.string).editor().recover(isKeeping: true)
      if try files.contentIfPresent(of: path) != bytes {
        try files.putWhole(bytes, at: path, permissions: replaced.permissions)
      }
    } else {
      try files.removeWhole(path)
    }
    if let key = replaced.newKey { try files.removeWhole(FilePath(key)) }
    if let aside = replaced.pacemakerFolder { try machine.restorePacemaker(from: aside) }
    try folder.removeReplacedFiles()
  }

  /// Writes the files of a cluster if no corosync runs; returns warnings.
  private func take(_ new: FilesForNewcomer) throws -> [String] {
    guard !machine.report().isRunning else { throw NodeRefusal("corosync runs there") }
    let bytes = Array(new.configuration)
    let configuration = Configuration(Document(bytes))
    let hasKey = configuration.totem.crypto.key != nil
    if let key = new.key {
      try Self.put(key: Array(key), for: configuration, access: new.keyAccess?.here, in: files)
    }
    let ofMember = new.configurationAccess?.here
    let access = hasKey ? ofMember?.forSecret : ofMember
    guard let path = try resolveIfPresent(FilePath(LocalDaemonProcess.defaultFile)) else {
      try files.putWhole(
        bytes, at: FilePath(LocalDaemonProcess.defaultFile), permissions: hasKey ? 0o600 : 0o644,
        access: access)
      return []
    }
    if let access {
      try files.setAccess(access, at: path)
    } else if hasKey {
      try files.makePrivate(path)
    }
    // Only the sender knows what the user has forced, so it must check any content that the cluster
    // has never run: that of a new cluster, of a restart with a change, and of a moved network.
    var options = EditOptions()
    options.waiveChecksForRollback()
    options.forcedChecks.remove(.hardLinks)
    let editor = try live(LocalDaemonProcess.defaultFile).editor(options)
    try editor.leaveToOthers()
    do {
      let request = EditRequest(.copy(bytes), command: new.command, user: state.user)
      return try editor.applyUnattended(request).warnings
    } catch {
      throw error.reasons.first ?? Objection(error)
    }
  }

  /// Renames the configuration and its key file, so that corosync can't start; returns the new
  /// paths.
  private func putFilesAside() throws -> [String] {
    let report = try stateWithFile()
    guard !report.isRunning else { throw NodeRefusal("corosync runs there") }
    guard let file = try resolveIfPresent(FilePath(report.path)) else { return [] }
    return try [report.configuration?.keyPath, file.string].compactMap(\.self).compactMap { path in
      try putAside(path) { name throws(FileSystemError) in try files.place(FilePath(path), at: name)
      }
    }
  }
}

extension Configuration {
  /// The path for a key that a member has sent, which it does only if its corosync uses one.
  fileprivate var pathForReceivedKey: String? {
    keyPath ?? Configuration(Document(document.bytes, release: .next)).keyPath
  }
}
