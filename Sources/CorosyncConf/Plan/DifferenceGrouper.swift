/// Groups changed keys into the differences that people see.
struct DifferenceGrouper {
  typealias Change = ConfigurationDifference.Change
  typealias Item = ConfigurationDifference.Item
  private typealias Kind = ConfigurationDifference.Kind

  private enum NodeOrLink: Hashable {
    /// A node, by its selector in the names of changes, such as `nodeid=2`.
    case node(String)
    case link(LinkNumber)
  }

  /// The nodes of the old and of the new file, by their selectors.
  private let oldNodes: [String: Node]
  private let newNodes: [String: Node]

  /// The group of each node that is added, removed or renumbered, by its selector.
  ///
  /// The old and the new selector of a renumbered node have the same group.
  private var groupOfNode: [String: NodeOrLink] = [:]

  /// What happens to each node or link that has a group.
  private var kinds: [NodeOrLink: Kind] = [:]

  init(
    from old: Configuration, _ oldNames: KeyPathByNodeIDBuilder, to new: Configuration,
    _ newNames: KeyPathByNodeIDBuilder
  ) {
    oldNodes = oldNames.nodes
    newNodes = newNames.nodes
    findNodes(matchingWith: NodeMatcher(old.nodes))
    findLinks(from: old, to: new)
  }

  private mutating func findNodes(matchingWith oldNodeMatcher: NodeMatcher) {
    let removed = oldNodes.filter { newNodes[$0.key] == nil }
    let removedSelectorByPosition = Dictionary(
      keepingFirst: removed.map { ($0.value.position, $0.key) })
    for (selector, node) in removed { add(.nodeRemoved(node), selector) }
    for (selector, node) in newNodes where oldNodes[selector] == nil {
      if let oldNode = oldNodeMatcher.first(like: node),
        Self.isRenumbering(from: oldNode, to: node),
        let oldSelector = removedSelectorByPosition[oldNode.position]
      {
        // The keys under the old selector belong to the renumbering too, not to a removal.
        add(.nodeRenumbered(from: oldNode, to: node), selector)
        groupOfNode[oldSelector] = .node(selector)
      } else {
        add(.nodeAdded(node), selector)
      }
    }
  }

  /// Returns true if a machine whose selector has changed counts as renumbered.
  ///
  /// It needs an id in both files. An unchanged id is no renumbering if the new file derives it
  /// from the node's address.
  private static func isRenumbering(from oldNode: Node, to node: Node) -> Bool {
    guard let id = node.id?.value, let oldID = oldNode.id?.value else { return false }
    let keepsDerivedID = id == oldID && node.hasDerivedID
    return !keepsDerivedID
  }

  private mutating func add(_ kind: Kind, _ selector: String) {
    groupOfNode[selector] = .node(selector)
    kinds[.node(selector)] = kind
  }

  private mutating func findLinks(from old: Configuration, to new: Configuration) {
    let oldLinks = Set(old.links)
    let newLinks = Set(new.links)
    for link in newLinks.subtracting(oldLinks) {
      let staying = new.nodes.filter { $0.addresses[link] != nil && isInBoth($0) }
      if !staying.isEmpty { kinds[.link(link)] = .linkAdded(link, staying) }
    }
    for link in oldLinks.subtracting(newLinks) {
      let staying = old.nodes.filter { $0.addresses[link] != nil && isInBoth($0) }
      if !staying.isEmpty { kinds[.link(link)] = .linkRemoved(link, staying) }
    }
  }

  /// Returns true if both files have a node; without a written id, any node with a name counts.
  private func isInBoth(_ node: Node) -> Bool {
    guard let id = node.id?.value, !node.hasDerivedID else { return node.name != nil }
    return oldNodes["nodeid=\(id)"] != nil && newNodes["nodeid=\(id)"] != nil
  }

  /// Returns the differences: nodes first, then links, then single keys by name.
  func items(of changes: [Change]) -> [Item] {
    var grouped: [NodeOrLink: [Change]] = [:]
    var keys: [Item] = []
    for change in changes {
      if let group = group(of: change) {
        grouped[group, default: []].append(change)
      } else {
        keys.append(Item(kind: .key, changes: [change]))
      }
    }
    let items = grouped.compactMap { group, changes in
      kinds[group].map { Item(kind: $0, changes: changes) }
    }
    return items.sorted { Self.order($0.kind) < Self.order($1.kind) } + keys
  }

  /// Returns the node or link that a change is part of; nil if the key is listed by itself.
  private func group(of change: Change) -> NodeOrLink? {
    let parts = change.name.split(separator: ".")
    if let selector = KeyPathByNodeIDBuilder.selector(in: change.name) {
      if let group = groupOfNode[selector] { return group }
      // The `ringX_addr` of a node that stays belongs to link X.
      guard let key = parts.last, key.hasPrefix("ring"), key.hasSuffix("_addr") else { return nil }
      return group(ofLink: key.dropFirst("ring".count).dropLast("_addr".count))
    }
    // totem.interface.LINK.NAME
    guard change.name.hasPrefix("totem.interface."), parts.count > 3 else { return nil }
    return group(ofLink: parts[2])
  }

  /// Returns the group of a link that is added or removed; nil for any other link.
  private func group(ofLink number: Substring) -> NodeOrLink? {
    guard let number = UInt8(number) else { return nil }
    let group = NodeOrLink.link(LinkNumber(rawValue: number))
    return kinds[group] == nil ? nil : group
  }

  private static func order(_ kind: Kind) -> (rank: Int, number: Int) {
    switch kind {
    case .nodeRenumbered(_, let node): (0, node.position)
    case .nodeRemoved(let node): (1, node.position)
    case .nodeAdded(let node): (2, node.position)
    case .linkRemoved(let link, _): (3, Int(link.rawValue))
    case .linkAdded(let link, _): (4, Int(link.rawValue))
    case .key: (5, 0)
    }
  }
}
