/// Builds a ``ConfigurationTree`` from the flat keys of the daemon's map.
struct CmapKeyTreeBuilder {
  private enum PathComponent {
    case name(Substring)
    /// An element of the list from the step before, by its number or name.
    case element(Substring)
  }

  /// A section, list or value of the unfinished tree.
  private struct TreeNode {
    typealias Child = (name: String, place: Int)

    /// The value of a key; nil for a section or list.
    var value: ConfigurationTree?
    var isList = false

    /// The children in the order in which they were added, and the same children by name.
    var children: [Child] = []
    var placeOfChild: [String: Int] = [:]
  }

  /// All nodes of the tree; the *place* of a node is its index here.
  private var nodes = [TreeNode()]
  private static let root = 0

  /// The names of the subsystems and daemons, under `logger_subsys` and `logging_daemon`.
  ///
  /// They are needed to split a key such as `logging.logger_subsys.A.B.debug`, because a name can
  /// have dots in it.
  private var loggers: [Substring: Set<Substring>] = [:]

  init(_ projection: Projection) {
    for instance in projection.instances {
      switch instance.role {
      case .loggerSubsystem(let name): addLogger(Self.text(name), of: "logger_subsys")
      case .loggingDaemon(let name, nil): addLogger(Self.text(name), of: "logging_daemon")
      case .loggingDaemon(let name, let subsystem?):
        addLogger("\(Self.text(name)).\(Self.text(subsystem))", of: "logging_daemon")
        // The keys of a section with the name `corosync` are stored under `logger_subsys`.
        addLogger(Self.text(subsystem), of: "logger_subsys")
      default: break
      }
    }
  }

  private mutating func addLogger(_ name: String, of section: Substring) {
    loggers[section, default: []].insert(name[...])
  }

  private static func text(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }

  // MARK: Adding

  mutating func add(_ key: CmapKey, _ value: ConfigurationTree) {
    let name = key.description
    if store(value, ofKey: name) { return }
    // Some keys do not fit into the tree: `a.b: 1` beside `a.b.c: 2`, or an unknown key of an
    // `interface`. They stay at the top level, with their whole names.
    nodes[child(name, of: Self.root)].value = value
  }

  /// Stores a value in its section; returns false if the key does not fit into the tree.
  private mutating func store(_ value: ConfigurationTree, ofKey name: String) -> Bool {
    let parts = name.split(separator: ".", omittingEmptySubsequences: false)
    // `uidgid.config.uid.33` becomes the element 33 of the list `uidgid.uid`.
    if parts.count == 4, name.hasPrefix("uidgid.config."), let id = UInt32(parts[3]) {
      return set(.value(.uint32(id)), at: [.name(parts[0]), .name(parts[2]), .element(parts[3])])
    }
    guard let steps = steps(of: name, parts) else { return false }
    // The map has the `linknumber` of an `interface` only as a part of its keys' names.
    if case .element(let link) = steps.dropFirst(2).first, parts[1] == "interface",
      let number = UInt8(link)
    {
      set(.value(.uint8(number)), at: steps[..<3] + [.name("linknumber")])
    }
    return set(value, at: steps[...])
  }

  /// The steps from the root to a key; nil if the key is inside a list but in none of its elements.
  private func steps(of name: String, _ parts: [Substring]) -> [PathComponent]? {
    guard parts.count > 2 else { return parts.map { .name($0) } }
    let isInNumberedSection = parts.count > 3 && parts[2].utf8.isNumber
    switch (parts[0], parts[1]) {
    case ("nodelist", "node"):
      return isInNumberedSection ? Self.stepsThroughList(parts) : nil
    case ("totem", "interface"):
      return isInNumberedSection ? Self.interfaceSteps(parts) : nil
    case ("logging", "logger_subsys"), ("logging", "logging_daemon"):
      return Self.loggerSteps(parts, in: name, loggers[parts[1]] ?? [])
    default:
      return parts.map { .name($0) }
    }
  }

  /// The steps to a key whose third part selects an element, as in `nodelist.node.0.name`.
  private static func stepsThroughList(_ parts: [Substring]) -> [PathComponent] {
    parts.enumerated().map { depth, part in depth == 2 ? .element(part) : .name(part) }
  }

  private static func interfaceSteps(_ parts: [Substring]) -> [PathComponent] {
    let steps = stepsThroughList(parts)
    // `totem.interface.0.member.1` becomes the key `memberaddr` in element 1 of the list `member`.
    guard parts.count == 5, parts[3] == "member", parts[4].utf8.isNumber else { return steps }
    return steps.dropLast() + [.element(parts[4]), .name("memberaddr")]
  }

  /// The steps to a key of a logging section; nil if it is in none of the `loggerNames`.
  ///
  /// In `logging.logger_subsys.A.B.debug` the section's name is `A` or `A.B`; the longest known
  /// name counts. `parts` are slices of `key`.
  private static func loggerSteps(
    _ parts: [Substring], in key: String, _ loggerNames: Set<Substring>
  ) -> [PathComponent]? {
    func loggerName(endingWith part: Int) -> Substring {
      key[parts[2].startIndex..<parts[part].endIndex]
    }
    let possibleEnds = parts.indices.dropFirst(2).dropLast()
    guard let end = possibleEnds.last(where: { loggerNames.contains(loggerName(endingWith: $0)) })
    else { return nil }
    return [.name(parts[0]), .name(parts[1]), .element(loggerName(endingWith: end))]
      + parts[(end + 1)...].map { .name($0) }
  }

  /// Stores a value at the end of the steps; returns false if that conflicts with the tree so far.
  @discardableResult
  private mutating func set(_ value: ConfigurationTree, at steps: ArraySlice<PathComponent>) -> Bool
  {
    var place = Self.root
    for step in steps {
      guard nodes[place].value == nil else { return false }
      let canBeList = nodes[place].isList || nodes[place].children.isEmpty
      switch step {
      case .name(let name):
        guard !nodes[place].isList else { return false }
        place = child(String(name), of: place)
      case .element(let name):
        guard canBeList else { return false }
        nodes[place].isList = true
        place = child(String(name), of: place)
      }
    }
    guard nodes[place].children.isEmpty else { return false }
    nodes[place].value = value
    return true
  }

  /// Returns the place of a child, which is added if it is missing.
  private mutating func child(_ name: String, of place: Int) -> Int {
    if let known = nodes[place].placeOfChild[name] { return known }
    nodes.append(TreeNode())
    nodes[place].placeOfChild[name] = nodes.count - 1
    nodes[place].children.append((name, nodes.count - 1))
    return nodes.count - 1
  }

  // MARK: Building

  /// The tree below a place, 0 for the root; it is at most 127 deep, as no name in the map has more
  /// parts.
  func tree(at place: Int) -> ConfigurationTree {
    let node = nodes[place]
    if let value = node.value { return value }
    if node.isList { return .list(Self.inOrder(node.children).map { tree(at: $0.place) }) }
    return .section(node.children.map { ConfigurationTree.Member($0.name, tree(at: $0.place)) })
  }

  /// Sorts elements by their numbers; elements with names stay in the order of the map.
  private static func inOrder(_ children: [TreeNode.Child]) -> [TreeNode.Child] {
    var numbered: [(number: Int, child: TreeNode.Child)] = []
    for child in children {
      guard let number = Int(child.name) else { return children }
      numbered.append((number, child))
    }
    return numbered.sorted { $0.number < $1.number }.map(\.child)
  }
}
