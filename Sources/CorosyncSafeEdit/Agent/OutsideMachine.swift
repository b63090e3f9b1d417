package import CorosyncConf
import CorosyncStore
import FoundationEssentials
import Glibc
package import SystemPackage

/// A machine whose corosync is in no cluster.
///
/// A new node receives the files of the cluster here, and a removed node puts its files aside.
package struct OutsideMachine {
  /// Writes the key file that a configuration uses, readable only for its owner.
  ///
  /// Returns its path; nil if the configuration uses no key or if the file already holds this key.
  /// Throws if it holds another key.
  @discardableResult
  package static func put(key: [UInt8], for configuration: Configuration) throws -> String? {
    guard let path = configuration.keyPath else { return nil }
    if let own = try? FileContent.read(path) {
      guard own != key else { return nil }
      throw NodeRefusal("\(escaped(path)) holds a different key; move it away first")
    }
    try ConfigurationFile.make(FilePath(path), with: key, permissions: 0o400)
    return path
  }

  private let state: FilePath?

  /// The reason why the machine can't take part in changes of a cluster.
  private let problem: String

  init(state: FilePath?, problem: String) { (self.state, self.problem) = (state, problem) }

  /// Sends the report of this machine and answers requests on the standard input until it ends.
  ///
  /// - Parameter state: The folder of the lock and the journal; nil for the default one.
  package static func run(state: FilePath?) {
    let channel = NodeChannel(reading: .standardInput, writing: .standardOutput)
    defer { ProgramCopy.remove() }
    EntryClaim.awaitStep()
    guard (try? channel.send(MachineReport.here())) != nil else { return }
    OutsideMachine(state: state, problem: "it was asked as a machine, not as a node").serve(channel)
  }

  /// Answers the requests of a channel until it ends.
  ///
  /// If a machine that is joining a cluster was not told to stay by then, its previous state is
  /// restored.
  func serve(_ channel: NodeChannel) {
    var entry: ClusterEntry?
    // While the machine is joining, the wait is shorter, because the command may be gone.
    while let request = try? channel.message(
      NodeRequest.self, within: .seconds(entry == nil ? 3600 : 600))
    {
      let answer: NodeAnswer
      do {
        answer = try self.answer(to: request.task, &entry)
      } catch {
        answer = .refused("\(error)")
      }
      guard (try? channel.send(NodeReply(number: request.number, answer: answer))) != nil else {
        break
      }
    }
    guard let entry else { return }
    EntryClaim.awaitLaterEntry()
    try? EntryClaim.exclusively { try entry.abandon() }
  }

  private func answer(
    to task: NodeTask, _ entry: inout ClusterEntry?
  ) throws -> NodeAnswer {
    switch task {
    case .join(let files):
      try Pacemaker.putConfigurationAside()
      return .done(doubts: try Self.take(files, state: state))
    case .leave: return .done(doubts: try Self.putFilesAside())
    case .verify: return .sight(try sight())
    case .machine(.entry(let step)): try EntryClaim.exclusively { try perform(step, &entry) }
    case .machine(let task): return try task.perform()
    default: return .refused(problem)
    }
    return .done(doubts: [])
  }

  private func perform(_ step: EntryTask, _ entry: inout ClusterEntry?) throws {
    switch step {
    case .take(let files): entry = try ClusterEntry(files, state: state)
    case .start: try entry?.start()
    case .stay: try entry?.stay()
    case .goBack:
      defer { entry = nil }
      try entry?.goBack()
    }
  }

  /// Returns the state of the cluster as the corosync of this machine sees it now.
  private func sight() throws -> NodeSight {
    let live = try LiveConfiguration(path: nil, state: state, command: "corosync-edit agent")
    let proof = try live.editor(EditOptions(), observer: SilentObserver()).runningProof()
    guard let proof else { throw NodeRefusal("no corosync runs there") }
    return NodeSight(proof)
  }

  /// Renames the configuration and its key file, so that corosync can't start; returns the new
  /// paths.
  private static func putFilesAside() throws -> [String] {
    guard Daemon.find() == nil else { throw NodeRefusal("corosync runs there") }
    guard let file = try? ConfigurationFile(path: FilePath(Daemon.file())).realPath else {
      return []
    }
    let key = Configuration(Document(try FileContent.read(file.string))).keyPath
    return try [key, file.string].compactMap(\.self).compactMap { path in
      try putAside(path) { name throws(FileSystemError) in
        try LocalFileSystem().place(FilePath(path), at: name)
      }
    }
  }

  /// Writes the files of a cluster if no corosync runs; returns warnings.
  static func take(_ files: NodeFiles, state: FilePath?) throws -> [String] {
    guard Daemon.find() == nil else { throw NodeRefusal("corosync runs there") }
    let configuration = Configuration(Document(Array(files.configuration)))
    let path = Daemon.defaultFile
    let hasKey = configuration.totem.crypto.key != nil
    if let key = files.key { try put(key: Array(key), for: configuration) }
    guard (try? ConfigurationFile(path: FilePath(path))) != nil else {
      try ConfigurationFile.make(
        FilePath(path), with: configuration.document.bytes, permissions: hasKey ? 0o600 : 0o644)
      return []
    }
    let live = try LiveConfiguration(path: path, state: state, command: "corosync-edit agent")
    if hasKey { try restrictToOwner(live.store.file.realPath) }
    let editor = live.editor(EditOptions(), observer: SilentObserver())
    try editor.leaveToOthers()
    let request = EditRequest(
      .copy(configuration.document.bytes), command: files.command, user: geteuid())
    do {
      return try editor.run(request).warnings
    } catch {
      guard case .refused(let edit) = error else { throw error }
      let reasons = edit.objections.findings.map(\.message) + edit.objections.hazards.map(\.message)
      throw NodeRefusal(reasons.first ?? "the file can't be used there")
    }
  }

  /// Makes a file readable only for its owner, before it contains a secret.
  private static func restrictToOwner(_ path: FilePath) throws(FileSystemError) {
    let files = LocalFileSystem()
    let file = try files.open(path, for: .reading)
    defer { files.close(file) }
    try files.setPermissions(of: file, to: 0o600)
  }
}

extension SafeEditor {
  /// Connects to a machine that will become a node, for ``give(_:withKey:command:)``.
  package func newcomer(
    _ name: String, at addresses: [String], by reach: NodeReach
  ) throws(UnreachableNode) -> ReachedMachine {
    try machine(
      reach.destination(label: name, id: nil, name: name, addresses: addresses), by: reach)
  }

  /// Connects to the machine at the name or the addresses of a node, whatever cluster it is in.
  package func machine(
    of node: Node, by reach: NodeReach
  ) throws(UnreachableNode) -> ReachedMachine {
    try machine(reach.destination(of: node), by: reach)
  }

  /// Sends this node's file to a machine that will become a node, and the key file if `withKey` is
  /// true.
  package func give(
    _ newcomer: ReachedMachine, withKey: Bool, command: String
  ) throws(SafeEditError) {
    let bytes = try rethrowing(store.read()).bytes
    var key: Data?
    if withKey, let path = configuration(bytes).keyPath {
      do {
        key = Data(try FileContent.read(path))
      } catch {
        throw .nodeRefused(
          newcomer.label, reason: "this node's key file can't be read: \(error)")
      }
    }
    let files = NodeFiles(configuration: Data(bytes), key: key, command: command)
    _ = try newcomer.done(.join(files))
  }

  /// True if a content would take this machine to another cluster, with a configuration of
  /// Pacemaker that is not from there.
  package func joinsWithPacemaker(by bytes: [UInt8]) throws(SafeEditError) -> Bool {
    let startFile = try? ConfigurationFile(path: FilePath(Daemon.defaultFile)).realPath
    guard cluster == nil, store.file.realPath == startFile, Pacemaker.here() != nil else {
      return false
    }
    return !configuration(try rethrowing(store.read()).bytes)
      .isOfSameCluster(as: configuration(bytes))
  }

  /// Renames the configuration and key file of a removed node; returns the new paths.
  ///
  /// Its corosync could otherwise start with them and form a cluster of its own.
  package func putFilesAside(on machine: ReachedMachine) throws(SafeEditError) -> [String] {
    try machine.done(.leave)
  }
}
