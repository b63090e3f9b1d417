/// Groups changed keys into the differences that people see.
struct DifferenceGrouper {
  typealias Change = ConfigurationDifference.Change
  typealias Item = ConfigurationDifference.Item
  private typealias Kind = ConfigurationDifference.Kind

  private enum NodeOrLink: Hashable {
    case node(String)
    case link(LinkNumber)
  }

  private let before: KeyPathByNodeIDBuilder
  private let after: KeyPathByNodeIDBuilder

  /// The group of each node that is added, removed or renumbered, by its selector, such as
  /// `nodeid=2`.
  private var nodes: [String: NodeOrLink] = [:]
  private var kinds: [NodeOrLink: Kind] = [:]

  init(
    from old: Configuration, _ before: KeyPathByNodeIDBuilder, to new: Configuration,
    _ after: KeyPathByNodeIDBuilder
  ) {
    self.before = before
    self.after = after
    findNodes(former: NodeMatcher(old.nodes))
    findLinks(from: old, to: new)
  }

  private mutating func findNodes(former: NodeMatcher) {
    let removed = before.nodes.filter { after.nodes[$0.key] == nil }
    let removedSelectors = Dictionary(keepingFirst: removed.map { ($0.value.position, $0.key) })
    for (selector, node) in removed { add(.nodeRemoved(node), selector) }
    for (selector, node) in after.nodes where before.nodes[selector] == nil {
      if let match = former.first(like: node), Self.isRenumbering(from: match, to: node),
        let formerSelector = removedSelectors[match.position]
      {
        // The keys under the old selector belong to the renumbering too, not to a removal.
        add(.nodeRenumbered(from: match, to: node), selector)
        nodes[formerSelector] = .node(selector)
      } else {
        add(.nodeAdded(node), selector)
      }
    }
  }

  /// Returns true if a machine whose selector has changed counts as renumbered.
  ///
  /// It does not if it has no id in one of the files, or if it keeps an id that is derived from its
  /// address.
  private static func isRenumbering(from former: Node, to node: Node) -> Bool {
    guard let id = node.id?.value, let formerID = former.id?.value else { return false }
    let keepsDerivedID = id == formerID && node.hasDerivedID
    return !keepsDerivedID
  }

  private mutating func add(_ kind: Kind, _ selector: String) {
    nodes[selector] = .node(selector)
    kinds[.node(selector)] = kind
  }

  private mutating func findLinks(from old: Configuration, to new: Configuration) {
    let formerLinks = Set(old.links)
    let links = Set(new.links)
    for link in links.subtracting(formerLinks) {
      let staying = new.nodes.filter { $0.addresses[link] != nil && isInBoth($0) }
      if !staying.isEmpty { kinds[.link(link)] = .linkAdded(link, staying) }
    }
    for link in formerLinks.subtracting(links) {
      let staying = old.nodes.filter { $0.addresses[link] != nil && isInBoth($0) }
      if !staying.isEmpty { kinds[.link(link)] = .linkRemoved(link, staying) }
    }
  }

  private func isInBoth(_ node: Node) -> Bool {
    guard let id = node.id?.value, !node.hasDerivedID else { return node.name != nil }
    return before.nodes["nodeid=\(id)"] != nil && after.nodes["nodeid=\(id)"] != nil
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

  private func group(of change: Change) -> NodeOrLink? {
    let parts = change.name.split(separator: ".")
    if let selector = KeyPathByNodeIDBuilder.selector(in: change.name) {
      if let group = nodes[selector] { return group }
      guard let key = parts.last, key.hasPrefix("ring"), key.hasSuffix("_addr") else { return nil }
      return group(ofLink: key.dropFirst("ring".count).dropLast("_addr".count))
    }
    guard change.name.hasPrefix("totem.interface."), parts.count > 3 else { return nil }
    return group(ofLink: parts[2])
  }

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
