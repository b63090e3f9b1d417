/// The node list as the daemon reads it, for operations that change it.
struct EditableNodes {
  let configuration: Configuration
  let index: DocumentIndex

  var nodes: [Node] { configuration.nodes }

  var document: Document { index.document }

  /// The nodes with each id; several if they share it.
  private let nodesByID: [NodeID?: [Node]]

  /// Reads the node list of a file.
  ///
  /// Throws ``EditError`` if the daemon can't read the file, if it has no nodes, or if a node has a
  /// section within it that the daemon takes for another node.
  init(_ index: DocumentIndex) throws(EditError) {
    try index.document.requireWellFormed()
    self.index = index
    configuration = index.configuration
    guard !configuration.nodes.isEmpty else {
      throw .refused(
        "the file has no nodelist", instead: "list its nodes in a nodelist section first")
    }
    nodesByID = Dictionary(grouping: configuration.nodes, by: \.id?.value)
    try refuseDividedSections()
  }

  /// Throws if the daemon reads one section as several nodes.
  private func refuseDividedSections() throws(EditError) {
    var seen: Set<Int> = []
    for node in nodes {
      for section in sections(of: node) where !seen.insert(section).inserted {
        throw .refused(
          "\(node.mention) has a nested section, and corosync \(document.release) treats what "
            + "follows as another node",
          instead: "move the keys out of the nested section first")
      }
    }
  }

  /// Returns the indices of a node's sections.
  ///
  /// There are several if the file has a second `nodelist`: the daemon numbers the nodes of each
  /// list from the start, and merges those with the same position.
  func sections(of node: Node) -> [Int] { configuration.nodeSections[node.position] ?? [] }

  /// Returns the node with an id.
  ///
  /// Throws ``EditError`` if no node has the id, or several nodes have it.
  func node(_ id: NodeID) throws(EditError) -> Node {
    guard let node = nodesByID[id]?.first else {
      let known = nodesByID.keys.compactMap(\.self).sorted().map { "\($0)" }.joined(separator: ", ")
      throw .refused(
        "no node has nodeid \(id)",
        instead: known.isEmpty ? "give the nodes a nodeid first" : "the nodes have \(known)")
    }
    if nodesByID[id]?.count != 1 {
      throw .refused(
        "several nodes have nodeid \(id)", instead: "give each node a unique nodeid first")
    }
    return node
  }

  /// Throws if a node has no id, or shares it with another one.
  func requireIDs() throws(EditError) {
    for node in nodes {
      guard let id = node.id?.value else {
        throw .refused(
          "\(node.mention) has no nodeid",
          instead: "give every node the nodeid that it currently uses (corosync-cmapctl "
            + "runtime.members)")
      }
      // If several nodes have the id, the first of them is reported together with the last.
      if let other = nodesByID[id]?.last, other !== node {
        throw .refused(
          "nodes \(node.label) and \(other.label) have the same nodeid \(id)",
          instead: "give each node a unique nodeid first")
      }
    }
  }

  /// Throws if a node has no name; `reason` is a clause that says why it needs one.
  func requireNames(because reason: String) throws(EditError) {
    try refuseEmptySections()
    guard let node = nodes.first(where: { $0.name?.value.isEmpty ?? true }) else { return }
    throw .refused(
      "\(node.mention) has no name, and \(reason)",
      advising: .nameAllNodes(firstPath: "\(path(of: node)).name"))
  }

  /// Throws if a section `node` has no keys; corosync takes it for a node without a name.
  func refuseEmptySections() throws(EditError) {
    // An empty section is not among `nodes`, so it leaves a gap in their positions.
    for (place, node) in nodes.enumerated() where node.position != place {
      throw .refused("an empty node section counts as a node without a name", instead: "remove it")
    }
  }

  /// Returns the path of a node's section.
  func path(of node: Node) -> String {
    node.id.map { "nodelist.node[nodeid=\($0.value)]" } ?? "nodelist.node[\(node.position)]"
  }

  /// Returns the lines with a node's addresses in the order of the file, even those without effect.
  func addressLines(of node: Node) -> [(link: LinkNumber, line: Int)] {
    sections(of: node).flatMap { index.pairs[$0] }.compactMap { line in
      let name = document.text(document.lines[line].name)
      return LinkNumber(ofAddressKey: name).map { ($0, line) }
    }
  }

  /// Throws if a node has an address key in a spelling that only corosync accepts, such as
  /// `ring01_addr`.
  func requirePlainAddressKeys() throws(EditError) {
    for line in nodes.flatMap({ sections(of: $0) }).flatMap({ index.pairs[$0] }) {
      let name = document.text(document.lines[line].name)
      guard name.hasPrefix("ring"), name.hasSuffix("_addr"), LinkNumber(ofAddressKey: name) == nil
      else { continue }
      throw .refused(
        "line \(document.lines[line].number) has the key \"\(name)\"",
        instead: "rename it to ringX_addr first, where X is a link number from 0 to 7")
    }
  }

  /// Throws if `name` is no host name, or if another node has it as its name or its address on link
  /// 0.
  ///
  /// `node` is the node that is renamed; nil for a new node.
  func check(newName name: String, for node: Node? = nil) throws(EditError) {
    guard HostNameValidator.isPlausible(name) else {
      throw .refused(
        "\"\(name)\" is not a valid host name",
        instead: "use the host name as printed by uname -n on that node")
    }
    let lowercased = name.lowercased()
    for other in nodes where other.position != node?.position {
      if other.name?.value.lowercased() == lowercased {
        throw .refused(
          "another node is already named \(name)", instead: "give every node a unique name")
      }
      if other.addresses[.lowest]?.value.lowercased() == lowercased {
        throw .refused(
          "\(name) is the address of \(other.mention) on link 0, so corosync could identify "
            + "either as the local node",
          instead: "give every node a unique name")
      }
    }
  }
}
