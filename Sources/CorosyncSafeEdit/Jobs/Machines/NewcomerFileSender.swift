package import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// Copies the configuration, and the key file if that is requested, to the machine of a new node.
package struct NewcomerFileSender {
  private let machine: Result<ReachedMachine, UnreachableNode>
  private let editor: SafeEditor
  private let withKey: Bool

  /// The report of the machine before it was given any file, or the reason why it gets none.
  package var report: Result<MachineState, UnreachableNode> { machine.map(\.report) }

  /// Connects to the machine, and checks it before its vote counts.
  ///
  /// Throws ``SafeEditError/objected(_:)`` if it can't join, or if it can't be reached for the key.
  package static func connect(
    to node: AddNode, withKey: Bool, _ editor: SafeEditor, by reach: NodeReach
  )
    throws(SafeEditError) -> NewcomerFileSender
  {
    let addresses = node.addresses.sorted { $0.key < $1.key }.map(\.value)
    let destination = reach.destination(
      label: node.name, id: nil, name: node.name, addresses: addresses)
    let found = reach.machines(
      at: [destination], from: nil, state: editor.store.journal.directory.path)
    guard let newcomer = found.machines.first else {
      if withKey { throw .objected(found.missing.map(NewcomerPreflight.finding)) }
      return NewcomerFileSender(
        machine: .failure(found.missing[0]), editor: editor, withKey: withKey)
    }
    var check = try NewcomerPreflight(
      newcomer, name: node.name, addresses: addresses,
      key: withKey ? editor.ownKeyFile() : nil, forced: editor.options.forced)
    check.addBuildConflict(with: try editor.liveConfiguration())
    guard check.findings.isEmpty else { throw .objected(check.findings) }
    return NewcomerFileSender(machine: .success(newcomer), editor: editor, withKey: withKey)
  }

  /// Sends the files that this node has now.
  package func send() throws {
    let live = try editor.liveConfiguration()
    var key: Data?
    if withKey, let path = live.keyPath { key = Data(try editor.localMachine.read(path)) }
    let files = FilesForNewcomer(
      configuration: Data(live.document.bytes), key: key,
      command: editor.store.journal.process.command)
    let request = PutFiles(files: try files.withAccess(of: live, in: editor.store))
    try machine.get().ask(PutPacemakerAside())
    try machine.get().ask(request)
  }
}

extension FilesForNewcomer {
  /// Returns the files with the owners and modes that they have on this member.
  func withAccess(of live: Configuration, in store: ConfigurationStore) throws(SafeEditError)
    -> FilesForNewcomer
  {
    let fileSystem = store.journal.directory.fileSystem
    var files = self
    do {
      files.configurationAccess = try fileSystem.fileAccess(at: store.file.realPath)
        .map(PortableFileAccess.init)
      if let path = live.keyPath {
        files.keyAccess = try fileSystem.fileAccess(at: FilePath(path)).map(PortableFileAccess.init)
      }
    } catch {
      throw .store(.call(error))
    }
    return files
  }
}
