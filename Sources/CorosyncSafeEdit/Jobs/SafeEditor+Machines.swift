package import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The files of machines that are not members, for changes of the node list that are no jobs.
extension SafeEditor {
  /// Connects to the machines of nodes at the same time, members or not; `local` is this node.
  ///
  /// A machine counts only if it is recognized as its node: see ``ExpectedNodeIdentity``.
  package func machines(
    of nodes: [Node], from local: NodeID?, by reach: NodeReach
  ) -> (machines: [ReachedMachine], missing: [UnreachableNode]) {
    let identity = identities()
    return reach.machines(
      at: nodes.map { reach.destination(of: $0, expecting: identity($0)) }, from: local,
      state: store.journal.directory.path)
  }

  /// Connects to a machine that will become a node, for ``give(_:withKey:command:)``.
  package func newcomer(
    _ name: String, at addresses: [String], by reach: NodeReach
  ) throws(UnreachableNode) -> ReachedMachine {
    let destination = reach.destination(label: name, id: nil, name: name, addresses: addresses)
    let found = reach.machines(at: [destination], from: nil, state: store.journal.directory.path)
    guard let machine = found.machines.first else { throw found.missing[0] }
    return machine
  }

  /// Sends this node's file to a machine that will become a node, and the key file if `withKey` is
  /// true.
  package func give(_ newcomer: ReachedMachine, withKey: Bool, command: String) throws {
    let live = try liveConfiguration()
    let key = try (withKey ? live.keyPath : nil).map { Data(try FileReader.read($0)) }
    let files = FilesForNewcomer(
      configuration: Data(live.document.bytes), key: key, command: command)
    _ = try newcomer.answer(to: .join(files))
  }

  /// True if a content would take this machine to another cluster, with a configuration of
  /// Pacemaker that is not from there.
  package func joinsWithPacemaker(by bytes: [UInt8]) throws(SafeEditError) -> Bool {
    guard cluster == nil, LocalDaemonProcess.startsWith(store.file), PacemakerFacts.here() != nil
    else {
      return false
    }
    return try !liveConfiguration().isOfSameCluster(as: configuration(bytes))
  }
}

extension MachineTask {
  /// Returns the request that gives a machine a file, and leaves its key as it is.
  static func putFile(_ bytes: some Sequence<UInt8>, by command: String) -> MachineTask {
    .putFile(FilesForNewcomer(configuration: Data(bytes), key: nil, command: command))
  }
}

extension ReachedMachine {
  /// Renames the configuration and key file of a removed node; returns the new paths.
  ///
  /// Its corosync could otherwise start with them and form a cluster of its own.
  package func putFilesAside() throws(Objection) -> [String] {
    if case .done(let paths) = try answer(to: .leave) { paths } else { [] }
  }
}
