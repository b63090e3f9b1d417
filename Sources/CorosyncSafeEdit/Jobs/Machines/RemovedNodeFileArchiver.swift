import CorosyncConf

/// Renames the configuration and key file on the machines of removed nodes.
package struct RemovedNodeFileArchiver {
  private let machines: [ReachedMachine]

  /// The nodes that can't be reached, and so keep their files.
  package let unreachable: [UnreachableNode]

  /// Connects to the machines before the nodes are removed, while the file has their addresses.
  package static func connect(to names: [String], _ editor: SafeEditor, by reach: NodeReach)
    throws(SafeEditError) -> RemovedNodeFileArchiver
  {
    let live = try editor.liveConfiguration()
    // The removal itself reports unknown names.
    let ids = names.compactMap { try? live.nodeID(of: $0) }
    let found = editor.machines(of: live.nodes(in: Set(ids)), from: nil, by: reach)
    return RemovedNodeFileArchiver(machines: found.machines, unreachable: found.missing)
  }

  /// Returns for each machine the new paths of its files, or the reason why it keeps them.
  package func putFilesAside() -> [(node: String, paths: Result<[String], Objection>)] {
    zip(machines, machines.ask(PutFilesAside())).map { ($0.label, $1) }
  }
}
