/// Removes a node.
///
/// If the file has `expected_votes`, the value falls by the node's votes. The node is removed from
/// `auto_tie_breaker_node` if others are listed there. `two_node` is disabled unless two nodes are
/// left. It is enabled if two are left and neither would be quorate alone, which needs fencing; but
/// not in a file of Proxmox VE, not with `wait_for_all: 0`, and not in a running cluster whose
/// Pacemaker has fencing disabled.
public struct RemoveNode: EditOperation {
  /// The id of the node.
  public let id: NodeID

  private let setsTwoNode: Bool

  /// Creates the removal of a node.
  public init(_ id: NodeID) { self.init(id, settingTwoNode: true) }

  /// Creates the removal of a node; pass false if more nodes are added or removed right after it.
  package init(_ id: NodeID, settingTwoNode: Bool) {
    self.id = id
    setsTwoNode = settingTwoNode
  }

  /// Returns the edits that remove the node.
  ///
  /// Throws ``EditError`` if there is no such node, if it is the last one, or if corosync would
  /// ignore the remaining nodelist.
  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    let nodes = try EditableNodes(index)
    let node = try nodes.node(id)
    try checkRest(of: nodes, without: node)
    let adjustment = QuorumSectionUpdater(nodes.configuration)
    var removal = LineAndSectionRemover(from: nodes.document)
    for section in nodes.sections(of: node) { removal.add(section: section, withComments: true) }
    let edits =
      removal.edits + (try adjustment.tieBreakerEdits(removing: id))
      + (try adjustment.nodeChangeEdits(
        voteChange: -Int64(node.voteCount), newNodeCount: nodes.nodes.count - 1))
    return setsTwoNode ? try edits + adjustment.twoNodeEdits(after: edits) : edits
  }

  private func checkRest(of nodes: EditableNodes, without node: Node) throws(EditError) {
    guard let first = nodes.nodes.first(where: { $0.position != node.position }) else {
      throw .refused(
        "\(node.mention) can't be removed: it is the last node",
        instead: "to shut down the cluster, stop corosync on that node")
    }
    if node.position == 0, first.isUnfindable {
      throw .refused(
        "\(first.mention) would be listed first, and without a name or an address on link 0 "
          + "corosync ignores the whole nodelist",
        instead: "set its name to its host name first")
    }
  }
}
