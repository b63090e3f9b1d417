import CorosyncConf
import CorosyncStore

extension SafeEditor {
  /// Returns the lines that change on each other member whose file is neither this node's nor `bytes`.
  ///
  /// The preview of a change compares only with this node's file, and would hide these edits.
  package func differencesOnOtherNodes(to bytes: [UInt8]) throws(SafeEditError) -> [String] {
    guard cluster != nil, !store.isOfProxmox else { return [] }
    let own = try rethrowing(store.read()).bytes
    return try otherNodes(seesCluster: false).nodes.filter { $0.file != own && $0.file != bytes }
      .flatMap { node in
        ["\(escaped(node.label)) has its own changes, which will be replaced:"]
          + LineDifference(from: node.file, to: bytes).lines.map { "  \($0)" }
      }
  }
}
