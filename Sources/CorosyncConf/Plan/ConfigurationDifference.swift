/// The difference between two configurations as the daemon reads them.
///
/// Nodes are compared by their `nodeid`, links by their number, everything else by key. The order
/// of sections, repeated sections, comments and layout make no difference. A user or group that was
/// not looked up has its name in place of its id: `uidgid.config.gid.haclient`.
public struct ConfigurationDifference: Sendable {
  /// A key whose value changes.
  public struct Change: Sendable, Hashable, CustomStringConvertible {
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

    /// The change in one line, without secrets: `totem.token: unset -> 5000`.
    public var description: String { PlanText.text(of: self) }

    /// True if `value`, which is ``old`` or ``new``, is a secret and must not be shown.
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
    let oldEntries = oldNames.entries(of: old, in: sections)
    let newEntries = newNames.entries(of: new, in: sections)
    // The secrets are searched for only if there is a change.
    lazy var secrets = new.secrets.including(old.secrets)
    var changes: [Change] = []
    for (name, entry) in oldEntries.merging(newEntries, uniquingKeysWith: { _, new in new }) {
      let oldValue = oldEntries[name]?.value
      let newValue = newEntries[name]?.value
      if oldValue == newValue { continue }
      changes.append(Change(name: name, key: entry.key, old: oldValue, new: newValue, secrets))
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
