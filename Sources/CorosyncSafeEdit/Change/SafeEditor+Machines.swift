import CorosyncConf
import CorosyncStore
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
