/// Sets or changes the `name` of a node.
public struct RenameNode: EditOperation {
  /// The id of the node.
  public let id: NodeID
  /// The new name, which must be the node's host name.
  public let name: String

  /// Creates the change of a node's name.
  public init(_ id: NodeID, to name: String) {
    self.id = id
    self.name = name
  }

  /// Returns the edits that rename the node.
  ///
  /// Throws ``EditError`` if there is no such node, or if the name is in use or can't be a host
  /// name.
  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    let nodes = try EditableNodes(index)
    let node = try nodes.node(id)
    if node.name?.value == name { return [] }
    try nodes.check(newName: name, for: node)
    if let old = node.name { return try nodes.document.replacingValue(at: old.range, with: name) }
    return [try insertion(for: node, in: nodes)]
  }

  /// Returns the edit that adds the name as the first of the node's keys.
  private func insertion(for node: Node, in nodes: EditableNodes) throws(EditError) -> SourceEdit {
    let document = nodes.document
    guard let section = nodes.sections(of: node).first else {
      throw .refused("\(node.mention) has no section", instead: "add one first")
    }
    let line = try KeyLineStyle(section: section, in: nodes.index).checkedLine("name", name)
    return InsertionPoint(behind: document.sections[section].openLine, in: document).insert(line)
  }
}
