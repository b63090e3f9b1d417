/// The whole configuration as the daemon reads it, in a tree with the names of the file.
///
/// The tree has every key of the ``Projection``, including those that ``Configuration`` does not
/// know. Its structure is that of the file, but merged sections are one section, and each key has
/// only the value that counts. `nodelist.node`, `totem.interface` with its `member`,
/// `logging.logger_subsys` and `logging.logging_daemon` are lists of sections; `uidgid.uid` and
/// `uidgid.gid` are lists of numbers.
package enum ConfigurationTree: Sendable, Hashable {
  /// A key or section inside a section.
  package struct Member: Sendable, Hashable {
    /// The name of the key or section.
    package let name: String
    /// The value of the key, or the content of the section.
    package let tree: ConfigurationTree

    /// Creates a member from its name and content.
    package init(_ name: String, _ tree: ConfigurationTree) {
      self.name = name
      self.tree = tree
    }
  }

  /// The value of a key.
  case value(CmapValue)

  /// The hidden value of a secret.
  case secret

  /// Sections or values with the same name, in the order of the daemon's numbers or of their names.
  indirect case list([ConfigurationTree])

  /// The members of a section, in the order of the map; each name occurs once.
  indirect case section([Member])

  /// Creates the tree of a configuration.
  ///
  /// Secrets such as `totem.key` are hidden unless `showsSecrets` is true.
  package init(_ projection: Projection, showsSecrets: Bool = false) {
    var builder = CmapKeyTreeBuilder(projection)
    for entry in projection.entries {
      let isHidden =
        !showsSecrets
        && Secrets.hides(entry.key.description, value: entry.value.stringBytes ?? [])
      builder.add(entry.key, isHidden ? .secret : .value(entry.value))
    }
    self = builder.tree(at: 0)
  }
}

/// The name of a member in a JSON object.
struct JSONMemberName: CodingKey {
  let stringValue: String
  var intValue: Int? { nil }

  init(stringValue: String) { self.stringValue = stringValue }
  init?(intValue: Int) { nil }
}

extension ConfigurationTree: Encodable {
  /// Encodes sections as objects and lists as arrays.
  ///
  /// Values are numbers if the daemon stores numbers, otherwise strings, with U+FFFD for bytes that
  /// are not UTF-8. A secret is null.
  package func encode(to encoder: any Encoder) throws {
    switch self {
    case .value(let value): try Self.encode(value, to: encoder)
    case .secret:
      var container = encoder.singleValueContainer()
      try container.encodeNil()
    case .list(let elements): try elements.encode(to: encoder)
    case .section(let members):
      // The depth is limited by the parts that a name in the map can have: 127.
      var container = encoder.container(keyedBy: JSONMemberName.self)
      for member in members {
        try container.encode(member.tree, forKey: JSONMemberName(stringValue: member.name))
      }
    }
  }

  private static func encode(_ value: CmapValue, to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    if let number = value.unsigned {
      try container.encode(number)
    } else if case .int32(let number) = value {
      try container.encode(number)
    } else {
      try container.encode(value.text)
    }
  }
}
