import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import SystemPackage

/// The part of an ``Agent`` that answers each ``Query``.
///
/// It hands out values only: neither the machine, nor the file, nor the daemon.
final class NodeReader {
  private let machine: any MachineEnvironment
  private let state: StateDirectory

  /// The file and the daemon of a node; nil to find them anew for each request.
  private let opened: StoreAndDaemon?

  /// The file as it was last read for ``NodeState/files``, which the next change replaces.
  var snapshot: Snapshot?

  init(on machine: any MachineEnvironment, state: StateDirectory, live: StoreAndDaemon?) {
    self.machine = machine
    self.state = state
    opened = live
  }

  private var folder: JobFolder { JobFolder(in: state, clock: machine.clock) }
  private var machineReader: MachineReader { MachineReader(machine: machine, state: state) }

  private func live() throws(StoreError) -> StoreAndDaemon {
    if let opened { return opened }
    return try machine.live(path: nil, state: state.path, command: Agent.command)
  }

  private func editor() throws(StoreError) -> SafeEditor {
    var options = EditOptions()
    options.verificationLimit = LocalDaemonProcess.askLimit
    return try live().editor(options).reader
  }

  /// Throws if the machine is not in a job, or if a later program has taken that over.
  func require(_ job: JobRecord.Run) throws {
    try folder.exclusively(makingFolder: false) { try folder.require(job) }
  }

  // MARK: The node

  func state(for request: Read) -> NodeState {
    func read<Value>(_ part: Read.Part, _ value: () throws -> Value) -> Fetched<Value> {
      request.parts.contains(part) ? Fetched(reading: value) : .notAsked
    }
    return NodeState(
      machine: machineReader.state(for: request), files: read(.files, files),
      cluster: read(.cluster, cluster), comparison: read(.comparison, comparison),
      runningKeys: read(.runningKeys, runningKeys),
      unattendedChange: read(.unattendedChange) { try editor().unattendedChange() },
      hasTurn: read(.hasTurn) { TurnLock.isHeld(in: state) },
      pacemakerSnapshot: read(.pacemakerSnapshot) { try folder.pacemakerSnapshot() },
      separationFacts: read(.separationFacts) {
        machine.awaitPmxcfs()
        return machine.separationFacts()
      },
      repairFacts: request.repairFacts.map { wanted in
        Fetched { try RepairFactsReader(machine: machine, state: state).facts(wanted) }
      } ?? .notAsked)
  }

  func files() throws -> NodeFileAndOpenChanges {
    let (files, snapshot) = try NodeFileAndOpenChanges.read(from: live())
    self.snapshot = snapshot
    return files
  }

  private func cluster() throws -> ClusterState {
    guard let state = try editor().clusterState() else { throw NodeRefusal.noDaemon }
    return state
  }

  private func comparison() throws -> NodeComparison {
    let editor = try editor()
    guard let running = try editor.compareWithCluster() else { throw NodeRefusal.noDaemon }
    var comparison = NodeComparison(running)
    comparison.pmxcfsFault = editor.ownPmxcfsFault()
    return comparison
  }

  private func runningKeys() throws -> RunningKeys {
    let live = try live()
    guard let cluster = live.cluster else { throw NodeRefusal.noDaemon }
    return RunningKeys(
      try RunningConfiguration.read(
        from: cluster, host: machine.hostOfDaemon, release: live.release(),
        within: LocalDaemonProcess.askLimit))
  }

  func pendingRestart() throws -> PendingRestart? {
    try live().editor().reader.possiblyPendingRestart()
  }

  func pendingRestarts() throws -> PendingRestarts { try editor().pendingRestarts() }

  /// Returns what the rollback of this node's unfinished change or series would cost.
  func rollbackHarm(loadedBy loaded: Set<NodeID>) throws -> RollbackHarm {
    let editor = try editor()
    if let open = try editor.openEntries().first(where: \.isOfAllNodes) {
      guard let state = try editor.cluster?.state(within: .seconds(2)),
        open.canHoldRollback(in: state, loadedBy: loaded)
      else { return RollbackHarm() }
      return try editor.rollbackJudge(of: open).harm(in: state)
    }
    guard let series = try editor.openSeries().first else { return RollbackHarm() }
    return try editor.harm(ofUndoing: series)
  }

  func joinProgress(in file: Configuration) -> JoinProgress {
    guard let daemon = machine.daemon else { return JoinProgress() }
    guard let state = try? daemon.state(within: .seconds(1)) else {
      return JoinProgress(isRunning: true)
    }
    return JoinProgress(
      isRunning: true, members: Set(state.joinedIDs.map { $0.rawValue }),
      connected: Set(machine.connectedPeers(in: file).map(\.rawValue)))
  }

  // MARK: Files

  /// Returns a key file; `path` is nil for the one that this node's configuration uses.
  func key(at path: String?) throws -> [UInt8] {
    guard let path = try path ?? ownKeyPath() else {
      throw NodeRefusal("its configuration uses no key file")
    }
    guard let key = try state.fileSystem.contentIfPresent(of: FilePath(path)) else {
      throw NodeRefusal("it has no key file \(redacted(path))")
    }
    return key
  }

  private func ownKeyPath() throws -> String? {
    try editor().configuration(try live().store.ownCopy().read().bytes).keyPath
  }

  func access(of path: String) throws -> PortableFileAccess {
    guard let access = try state.fileSystem.fileAccess(at: FilePath(path)) else {
      throw NodeRefusal("it has no file \(redacted(path))")
    }
    return PortableFileAccess(access)
  }

  // MARK: Proxmox VE

  func awaitPmxcfs() -> Bool { machine.awaitPmxcfs() }

  func separationBackup(named name: String) -> SeparationBackup {
    let directory = FinishedSeparation.backups(in: state).appending(name)
    let database = directory.appending(FinishedSeparation.databaseCopy)
    let isComplete = (try? state.fileSystem.status(at: database)) != nil
    return SeparationBackup(path: directory.string, isComplete: isComplete)
  }

  // MARK: The network

  func endpoints(for requests: [LinkEndpoint.Request]) -> [LinkEndpoint] {
    machine.network.endpoints(for: requests)
  }

  func latencies() throws -> [UInt32: Double] {
    let editor = try editor()
    guard let cluster = editor.cluster, let node = try editor.clusterState()?.localNode else {
      return [:]
    }
    let watcher = LinkWatcher(
      try editor.liveConfiguration(), from: node, on: cluster, machine.network)
    return watcher.watch(where: { _ in false }).paths.lowestLatencies
  }

  func lookUp(_ request: NameLookups.Request) throws -> NameLookups {
    guard let resolver = machine.resolver else { throw NodeRefusal("it can't look up names") }
    return NameLookups(answering: request, by: resolver)
  }

  func probe(_ paths: [PathProbe.Ends]) -> [PathProbe.Result] { machine.probe(paths) }

  func probeMTU(_ paths: [PathProbe.Ends], size: Int) -> [PathMTUProbe.Result] {
    machine.probeMTU(paths, size: size)
  }
}

extension NodeRefusal {
  fileprivate static let noDaemon = NodeRefusal("corosync is not running there")
}

extension Fetched {
  init(reading read: () throws -> Value) {
    self.init(Result(catching: read).mapError { Objection(message: SafeEditError.problem(of: $0)) })
  }
}
