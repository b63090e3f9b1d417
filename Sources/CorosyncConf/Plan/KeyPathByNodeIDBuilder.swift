/// Names keys of nodes by the node's id instead of its position in the file.
struct KeyPathByNodeIDBuilder {
  private static let prefix = "nodelist.node."

  /// The selectors of the nodes, by their positions as the daemon's map writes them.
  private var selectors: [String: String] = [:]

  /// The nodes by their selectors, such as `nodeid=2`.
  private(set) var nodes: [String: Node] = [:]

  init(_ configuration: Configuration, comparedWith other: Configuration) {
    let writtenIDs = Set(other.nodes.filter { !$0.hasDerivedID }.compactMap(\.id?.value))
    for node in configuration.nodes {
      let position = String(node.position)
      var selector = Self.preferredSelector(of: node, idsInOtherFile: writtenIDs) ?? position
      // A second node with the same id is named by its position, so that it does not hide the first
      // one in the comparison.
      if nodes[selector] != nil { selector = position }
      selectors[position] = selector
      nodes[selector] = node
    }
  }

  /// Returns a selector by the node's id, or else by its name; nil if it has neither.
  private static func preferredSelector(of node: Node, idsInOtherFile: Set<NodeID>) -> String? {
    // A derived nodeid selects nothing in a file, unless the change spells it out.
    if let id = node.id?.value, !node.hasDerivedID || idsInOtherFile.contains(id) {
      return "nodeid=\(id)"
    }
    return node.name.map { "name=\(escaped($0.value))" }
  }

  /// Returns the entries by readable names, such as `nodelist.node[nodeid=2].ring0_addr`.
  func entries(
    of configuration: Configuration, in sections: Set<String>?
  ) -> [String: Projection.Entry] {
    let projection = configuration.projection
    let compared = (projection.entries + projection.unresolvedAccess).filter { entry in
      guard let sections else { return true }
      let topSection = entry.key.description.prefix { $0 != "." }
      return sections.contains(String(topSection))
    }
    return Dictionary(compared.map { (name(of: $0.key), $0) }) { _, last in last }
  }

  private func name(of key: CmapKey) -> String {
    let name = key.description
    guard key.hasPrefix(Self.prefix) else { return name }
    let rest = name.dropFirst(Self.prefix.count)
    let position = rest.prefix { $0 != "." }
    guard let selector = selectors[String(position)] else { return name }
    return "nodelist.node[\(selector)]\(rest.dropFirst(position.count))"
  }

  /// Returns the selector in a name that ``name(of:)`` made; nil for keys of no node.
  static func selector(in name: String) -> String? {
    let start = "nodelist.node["
    // A selector with the name of a node can contain brackets, and a key can't.
    guard name.hasPrefix(start), let end = name.lastIndex(of: "]") else { return nil }
    return String(name[name.index(name.startIndex, offsetBy: start.count)..<end])
  }
}
