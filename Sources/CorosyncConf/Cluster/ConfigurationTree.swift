/// The whole configuration as the daemon reads it, in a tree with the names of the file.
///
/// The tree has every key of the ``Projection``, including those that ``Configuration`` does not
/// know. Its structure is that of the file, but merged sections are one section, and each key has
/// only the value that counts. `nodelist.node`, `totem.interface` with its `member`,
/// `logging.logger_subsys` and `logging.logging_daemon` are lists of sections; `uidgid.uid` and
/// `uidgid.gid` are lists of numbers.
public enum ConfigurationTree: Sendable, Hashable {
  /// A key or section inside a section.
  public struct Member: Sendable, Hashable {
    /// The name of the key or section.
    public let name: String
    /// The value of the key, or the content of the section.
    public let tree: ConfigurationTree

    /// Creates a member from its name and content.
    public init(_ name: String, _ tree: ConfigurationTree) {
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
  public init(_ projection: Projection, showsSecrets: Bool = false) {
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
  public func encode(to encoder: any Encoder) throws {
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

struct CmapKeyTreeBuilder {
  private enum PathComponent {
    case name(Substring)
    /// An element of the list from the step before, by its number or name.
    case element(Substring)
  }

  /// A section, list or value of the unfinished tree, known by its index in ``places``.
  private struct TreeNode {
    var value: ConfigurationTree?
    var isList = false
    var children: [(name: String, place: Int)] = []
    var index: [String: Int] = [:]
  }

  private var places = [TreeNode()]

  /// The names of the logging sections, which follow `logging.logger_subsys.` and
  /// `logging.logging_daemon.` in keys.
  private var loggers: [Substring: Set<Substring>] = [:]

  init(_ projection: Projection) {
    for instance in projection.instances {
      switch instance.role {
      case .loggerSubsystem(let name): note(Self.text(name), of: "logger_subsys")
      case .loggingDaemon(let name, nil): note(Self.text(name), of: "logging_daemon")
      case .loggingDaemon(let name, let subsystem?):
        note("\(Self.text(name)).\(Self.text(subsystem))", of: "logging_daemon")
        // The keys of a section with the name `corosync` are stored under `logger_subsys`.
        note(Self.text(subsystem), of: "logger_subsys")
      default: break
      }
    }
  }

  private mutating func note(_ name: String, of section: Substring) {
    loggers[section, default: []].insert(name[...])
  }

  private static func text(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }

  // MARK: Adding

  mutating func add(_ key: CmapKey, _ value: ConfigurationTree) {
    let name = key.description
    let parts = name.split(separator: ".", omittingEmptySubsequences: false)
    if parts.count == 4, name.hasPrefix("uidgid.config."), let id = UInt32(parts[3]) {
      if set(.value(.uint32(id)), at: [.name(parts[0]), .name(parts[2]), .element(parts[3])]) {
        return
      }
    } else if let steps = steps(of: name, parts) {
      if case .element(let link) = steps.dropFirst(2).first, parts[1] == "interface",
        let number = UInt8(link)
      {
        set(.value(.uint8(number)), at: steps[..<3] + [.name("linknumber")])
      }
      if set(value, at: steps[...]) { return }
    }
    // `a.b: 1` beside `a.b.c: 2`, or an unknown key of an `interface`, does not fit into the tree.
    places[child(name, of: 0)].value = value
  }

  /// The steps from the root to a key; nil if the key is inside a list but in none of its elements.
  private func steps(of name: String, _ parts: [Substring]) -> [PathComponent]? {
    guard parts.count > 2 else { return parts.map { .name($0) } }
    switch (parts[0], parts[1]) {
    case ("nodelist", "node"):
      return parts.count > 3 && parts[2].utf8.isNumber ? Self.steps(parts, listDepth: 2) : nil
    case ("totem", "interface"):
      return parts.count > 3 && parts[2].utf8.isNumber ? Self.interfaceSteps(parts) : nil
    case ("logging", "logger_subsys"), ("logging", "logging_daemon"):
      return Self.loggerSteps(parts, in: name, loggers[parts[1]] ?? [])
    default:
      return parts.map { .name($0) }
    }
  }

  private static func steps(_ parts: [Substring], listDepth: Int) -> [PathComponent] {
    parts.enumerated().map { $0 == listDepth ? .element($1) : .name($1) }
  }

  private static func interfaceSteps(_ parts: [Substring]) -> [PathComponent] {
    let steps = steps(parts, listDepth: 2)
    guard parts.count == 5, parts[3] == "member", parts[4].utf8.isNumber else { return steps }
    return steps.dropLast() + [.element(parts[4]), .name("memberaddr")]
  }

  /// The steps to a key of a logging section, whose name can have dots in it.
  private static func loggerSteps(
    _ parts: [Substring], in name: String, _ names: Set<Substring>
  ) -> [PathComponent]? {
    let start = parts[2].startIndex
    let last = (2..<max(2, parts.count - 1)).last { part in
      names.contains(name[start..<parts[part].endIndex])
    }
    guard let last else { return nil }
    return [.name(parts[0]), .name(parts[1]), .element(name[start..<parts[last].endIndex])]
      + parts[(last + 1)...].map { .name($0) }
  }

  /// Stores a value at the end of the steps; returns false if that conflicts with the tree so far.
  @discardableResult
  private mutating func set(_ value: ConfigurationTree, at steps: ArraySlice<PathComponent>) -> Bool
  {
    var place = 0
    for step in steps {
      guard places[place].value == nil else { return false }
      let isEmpty = places[place].children.isEmpty
      switch step {
      case .name(let name):
        guard !places[place].isList else { return false }
        place = child(String(name), of: place)
      case .element(let name):
        guard places[place].isList || isEmpty else { return false }
        places[place].isList = true
        place = child(String(name), of: place)
      }
    }
    guard places[place].children.isEmpty else { return false }
    places[place].value = value
    return true
  }

  private mutating func child(_ name: String, of place: Int) -> Int {
    if let known = places[place].index[name] { return known }
    places.append(TreeNode())
    places[place].index[name] = places.count - 1
    places[place].children.append((name, places.count - 1))
    return places.count - 1
  }

  // MARK: Building

  /// The tree below a place; it is at most 127 deep, as no name in the map has more parts.
  func tree(at place: Int) -> ConfigurationTree {
    let node = places[place]
    if let value = node.value { return value }
    if node.isList { return .list(Self.inOrder(node.children).map { tree(at: $1) }) }
    return .section(node.children.map { ConfigurationTree.Member($0, tree(at: $1)) })
  }

  /// Sorts elements by their numbers; elements with names stay in the order of the map.
  private static func inOrder(_ children: [(name: String, place: Int)]) -> [(String, Int)] {
    let numbered = children.compactMap { child in Int(child.name).map { (number: $0, child: child) }
    }
    guard numbered.count == children.count else { return children }
    return numbered.sorted { $0.number < $1.number }.map(\.child)
  }
}
