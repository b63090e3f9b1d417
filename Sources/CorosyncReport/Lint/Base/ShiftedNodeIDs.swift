import CorosyncConf

/// The nodes that were renumbered because their position in a list has changed.
///
/// To the daemons that looks like new addresses for the old nodeids, but moving the links in steps
/// would be the wrong remedy.
struct ShiftedNodeIDs {
  private(set) var findings: [Diagnostic] = []

  /// The nodeids and addresses in the new file that differ only because of the renumbering.
  private var consequences: Set<Range<Int>> = []

  init(from old: Configuration, to new: Configuration) {
    let formerNodes = Dictionary(keepingFirst: old.nodes.map { (Self.machine(of: $0), $0) })
    let formerIDs = Set(old.nodes.map(\.id?.value))
    let owners = Dictionary(keepingFirst: new.nodes.map { ($0.id?.value, $0) })
    for node in new.nodes {
      guard let id = node.id, let formerID = formerNodes[Self.machine(of: node)]?.id?.value,
        id.value != formerID, formerIDs.contains(id.value) || owners[formerID] != nil
      else { continue }
      findings.append(
        Diagnostic(
          "node-id-changed", .error, at: id.range,
          "the nodeid of node '\(escaped(node.label))' changes from \(formerID) to \(id.value), "
            + "but a running cluster can't reassign a nodeid to another node; keep nodeid "
            + "\(formerID), and don't number nodes by their position"))
      consequences.insert(id.range)
      for affected in [node, owners[formerID] ?? node] {
        consequences.formUnion(affected.addresses.map(\.value.range))
      }
    }
  }

  /// Returns true if a hazard only follows from the renumbering.
  func explains(_ hazard: Hazard) -> Bool {
    ["node-id-changed", "link-address-changed"].contains(hazard.id)
      && hazard.range.map(consequences.contains) == true
  }

  /// The name and the first address of a node.
  private static func machine(of node: Node) -> [String?] {
    [node.name?.value, node.addresses.texts.first]
  }
}
