import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The files of machines that are not members, for changes of the node list that are no jobs.
extension SafeEditor {
  /// Connects to the machines of nodes at the same time, members or not; `local` is this node.
  ///
  /// A machine counts only if it is recognized as its node: see ``ExpectedNodeIdentity``.
  func machines(
    of nodes: [Node], from local: NodeID?, by reach: NodeReach
  ) -> (machines: [ReachedMachine], missing: [UnreachableNode]) {
    let identity = identities()
    return reach.machines(
      at: nodes.map { reach.destination(of: $0, expecting: identity($0)) }, from: local,
      state: store.journal.directory.path)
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
  func putFilesAside() throws(Objection) -> [String] {
    if case .done(let paths) = try answer(to: .leave) { paths } else { [] }
  }
}
