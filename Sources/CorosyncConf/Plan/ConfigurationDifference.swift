/// The difference between two configurations as the daemon reads them.
///
/// Nodes are compared by their `nodeid`, links by their number, everything else by key. The order
/// of sections, repeated sections, comments and layout make no difference. A user or group that was
/// not looked up has its name in place of its id: `uidgid.config.gid.haclient`.
public struct ConfigurationDifference: Sendable {
  /// A key whose value changes.
  public struct Change: Sendable, Hashable {
    /// The path of the key as people write it: `nodelist.node[nodeid=2].ring0_addr`.
    public let name: String

    /// The key in the map of the new file, or of the old file if the new one doesn't have it.
    public let key: CmapKey

    /// The old value; nil if the key is new.
    public let old: CmapValue?

    /// The new value; nil if the key was removed.
    public let new: CmapValue?

    /// ``name`` for messages: escaped, and without secrets.
    package let label: String

    /// The values that must not be shown.
    private let secretValues: [CmapValue]

    fileprivate init(
      name: String, key: CmapKey, old: CmapValue?, new: CmapValue?, _ secrets: Secrets
    ) {
      self.name = name
      self.key = key
      self.old = old
      self.new = new
      label = secrets.redacted(name)
      secretValues = [old, new].compactMap(\.self).filter {
        secrets.hides($0.stringBytes ?? [], ofKey: key.description)
      }
    }

    /// True if the old or the new value, as given, must not be shown.
    package func hides(_ value: CmapValue) -> Bool { secretValues.contains(value) }
  }

  /// The changed keys, sorted by name; empty if the files mean the same.
  public let changes: [Change]

  /// The changes, grouped by node and link.
  ///
  /// A node or link that is added or removed counts once, with all its keys. Nodes come first, then
  /// links, then single keys by name.
  public let items: [Item]

  /// Compares two configurations; with `sections`, only in these top-level sections.
  public init(from old: Configuration, to new: Configuration, in sections: Set<String>? = nil) {
    let oldNames = KeyPathByNodeIDBuilder(old, comparedWith: new)
    let newNames = KeyPathByNodeIDBuilder(new, comparedWith: old)
    let before = oldNames.entries(of: old, in: sections)
    let after = newNames.entries(of: new, in: sections)
    lazy var secrets = new.secrets.including(old.secrets)
    var changes: [Change] = []
    for (name, entry) in before.merging(after, uniquingKeysWith: { $1 }) {
      let former = before[name]?.value
      let value = after[name]?.value
      if former == value { continue }
      changes.append(Change(name: name, key: entry.key, old: former, new: value, secrets))
    }
    self.changes = changes.sorted { $0.name < $1.name }
    items = DifferenceGrouper(from: old, oldNames, to: new, newNames).items(of: self.changes)
  }

  /// True if both files mean the same.
  public var isEmpty: Bool { changes.isEmpty }
}

extension ConfigurationDifference {
  /// A difference as people see it: a node, a link or a single key, with all keys that belong to
  /// it.
  public struct Item: Sendable {
    /// The kind of the difference.
    public let kind: Kind

    /// The changed keys, sorted by name; at least one.
    public let changes: [Change]
  }

  /// A kind of difference, with the node or link that it is about.
  public enum Kind: Sendable {
    /// A node that only the new file has.
    case nodeAdded(Node)
    /// A node that only the old file has.
    case nodeRemoved(Node)
    /// A node that gets another `nodeid` but keeps its name or address.
    case nodeRenumbered(from: Node, to: Node)
    /// A link that only the new file has, with the existing nodes that get an address on it.
    case linkAdded(LinkNumber, [Node])
    /// A link that only the old file has, with the remaining nodes that had an address on it.
    case linkRemoved(LinkNumber, [Node])
    /// A single key.
    case key
  }
}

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
    let places = Dictionary(keepingFirst: removed.map { ($0.value.position, $0.key) })
    for (selector, node) in removed { add(.nodeRemoved(node), selector) }
    for (selector, node) in after.nodes where before.nodes[selector] == nil {
      if let id = node.id?.value, let match = former.first(like: node),
        let formerID = match.id?.value, formerID != id || !node.hasDerivedID,
        let origin = places[match.position]
      {
        add(.nodeRenumbered(from: match, to: node), selector)
        nodes[origin] = .node(selector)
      } else {
        add(.nodeAdded(node), selector)
      }
    }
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
      return group(ofLink: key.dropFirst(4).dropLast(5))
    }
    guard change.name.hasPrefix("totem.interface."), parts.count > 3 else { return nil }
    return group(ofLink: parts[2])
  }

  private func group(ofLink number: Substring) -> NodeOrLink? {
    guard let number = UInt8(number) else { return nil }
    let group = NodeOrLink.link(LinkNumber(rawValue: number))
    return kinds[group] == nil ? nil : group
  }

  private static func order(_ kind: Kind) -> (Int, Int) {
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

/// Names keys of nodes by the node's id instead of its position in the file.
struct KeyPathByNodeIDBuilder {
  private static let prefix = "nodelist.node."
  private var selectors: [String: String] = [:]

  /// The nodes by their selectors, such as `nodeid=2`.
  private(set) var nodes: [String: Node] = [:]

  init(_ configuration: Configuration, comparedWith other: Configuration) {
    // A derived nodeid selects nothing in a file, unless the change spells it out.
    let written = Set(other.nodes.filter { !$0.hasDerivedID }.compactMap(\.id?.value))
    for node in configuration.nodes {
      let id = node.id.flatMap { !node.hasDerivedID || written.contains($0.value) ? $0 : nil }
      let best = id.map { "nodeid=\($0.value)" } ?? node.name.map { "name=\(escaped($0.value))" }
      // A second node with the same id is named by its position, so that it does not hide the first
      // one in the comparison.
      let selector = best.flatMap { nodes[$0] == nil ? $0 : nil } ?? "\(node.position)"
      selectors[String(node.position)] = selector
      nodes[selector] = node
    }
  }

  /// Returns the entries by readable names, such as `nodelist.node[nodeid=2].ring0_addr`.
  func entries(
    of configuration: Configuration, in sections: Set<String>?
  ) -> [String: Projection.Entry] {
    let projection = configuration.projection
    let compared = (projection.entries + projection.unresolvedAccess).filter { entry in
      sections?.contains(String(entry.key.description.prefix { $0 != "." })) ?? true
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

extension Configuration {
  /// The nodes by id, without nodes that share an id.
  ///
  /// Such nodes can't be told apart; a rule reports them.
  var nodesByID: [NodeID: Node] {
    Dictionary(grouping: nodes.filter { $0.id != nil }) { $0.id?.value ?? NodeID(rawValue: 0) }
      .compactMapValues { $0.count == 1 ? $0[0] : nil }
  }
}

/// Finds the node of the old file that is the same machine as a node of the new file.
///
/// A node is recognised by its name. If one of the two nodes has no name, an address on the same
/// link decides.
struct NodeMatcher {
  private struct AddressOnLink: Hashable {
    let link: LinkNumber
    let address: String
  }

  private let nodes: [Node]
  private var byName: [String: Int] = [:]
  private var byPlace: [AddressOnLink: Int] = [:]
  private var namelessByPlace: [AddressOnLink: Int] = [:]

  init(_ nodes: [Node]) {
    self.nodes = nodes
    for (index, node) in nodes.enumerated().reversed() {
      if let name = node.name { byName[name.value] = index }
      for place in Self.places(of: node) {
        byPlace[place] = index
        if node.name == nil { namelessByPlace[place] = index }
      }
    }
  }

  /// Returns the first node that is the same machine as `node`.
  func first(like node: Node) -> Node? {
    let places = node.name == nil ? byPlace : namelessByPlace
    let candidates =
      Self.places(of: node).compactMap { places[$0] }
      + [node.name.flatMap { byName[$0.value] }].compactMap(\.self)
    return candidates.min().map { nodes[$0] }
  }

  private static func places(of node: Node) -> [AddressOnLink] {
    node.addresses.map { AddressOnLink(link: $0, address: $1.value) }
  }
}
