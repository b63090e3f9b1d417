/// Finds nodes by name or nodeid, each in constant time.
struct NodeFinder {
  private let nodes: [Node]

  /// The first node with each name, or else with each nodeid.
  private let byText: [String: Node]

  init(_ configuration: Configuration) {
    nodes = configuration.nodes
    let byName = nodes.compactMap { node in node.name.map { ($0.value, node) } }
    let byID = nodes.compactMap { node in node.id.map { ($0.value.description, node) } }
    byText = Dictionary(keepingFirst: byName + byID)
  }

  /// Returns a node; throws if there is none.
  private func node(_ text: String) throws(EditError) -> Node {
    if let node = byText[text] { return node }
    let known = nodes.filter { $0.name != nil || $0.id != nil }.map(\.label)
    let advice =
      if nodes.isEmpty {
        "the file has no nodes"
      } else if known.isEmpty {
        "give every node a nodeid first"
      } else {
        "the nodes are \(known.joined(separator: ", "))"
      }
    throw .refused("no node has the name or nodeid \"\(redacted(text))\"", instead: advice)
  }

  /// Returns the id of a node; throws if there is no such node, or if it has no nodeid.
  func id(_ text: String) throws(EditError) -> NodeID {
    guard let id = try node(text).id?.value else {
      throw .refused("node \(text) has no nodeid", instead: "give every node one first")
    }
    return id
  }
}

extension Configuration {
  /// Returns the id of the node with a name or nodeid.
  ///
  /// Throws ``EditError`` if there is none, or if the node has no nodeid.
  public func nodeID(of text: String) throws(EditError) -> NodeID { try NodeFinder(self).id(text) }
}
