/// The nodes that were renumbered because their position in a list has changed.
///
/// To the daemons that looks like new addresses for the old nodeids, but moving the links in steps
/// would be the wrong remedy.
struct ShiftedNodeIDs {
  /// A node of the new file whose nodeid, or former nodeid, belongs to another machine now.
  struct Shift {
    let node: Node
    let id: Sourced<NodeID>
    let formerID: NodeID
  }

  private(set) var shifts: [Shift] = []

  /// The nodeids in the new file whose addresses differ only because of the renumbering.
  private(set) var affected: Set<NodeID> = []

  init(_ subject: HazardSubject) {
    let formerNodes = Dictionary(keepingFirst: subject.old.nodes.map { (Self.machine(of: $0), $0) })
    let before = subject.old.nodesByID
    let after = subject.new.nodesByID
    for node in subject.new.nodes {
      guard let id = node.id, let formerID = formerNodes[Self.machine(of: node)]?.id?.value,
        id.value != formerID
      else { continue }
      // A nodeid that two nodes have is a mistake in the file, which has a finding of its own.
      let areIDsUnique = after[id.value] != nil && before[formerID] != nil
      let takesIDOfAnother = before[id.value] != nil
      let leavesIDToAnother = after[formerID] != nil
      guard areIDsUnique, takesIDOfAnother || leavesIDToAnother else { continue }
      shifts.append(Shift(node: node, id: id, formerID: formerID))
      affected.formUnion([id.value, formerID])
    }
  }

  /// The name and the first address of a node.
  private static func machine(of node: Node) -> [String?] {
    [node.name?.value, node.addresses.texts.first]
  }
}
