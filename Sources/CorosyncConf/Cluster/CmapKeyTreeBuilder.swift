/// Builds a ``ConfigurationTree`` from the flat keys of the daemon's map.
struct CmapKeyTreeBuilder {
  private enum PathComponent {
    case name(Substring)
    /// An element of the list from the step before, by its number or name.
    case element(Substring)
  }

  /// A section, list or value of the unfinished tree, known by its index in ``places``.
  private struct TreeNode {
    typealias Child = (name: String, place: Int)

    var value: ConfigurationTree?
    var isList = false
    var children: [Child] = []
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
    if place(value, ofKey: name) { return }
    // Some keys do not fit into the tree: `a.b: 1` beside `a.b.c: 2`, or an unknown key of an
    // `interface`. They stay at the top level, with their whole names.
    places[child(name, of: 0)].value = value
  }

  /// Stores a value in its section; returns false if the key does not fit into the tree.
  private mutating func place(_ value: ConfigurationTree, ofKey name: String) -> Bool {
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
      return isInNumberedSection ? Self.steps(parts, listDepth: 2) : nil
    case ("totem", "interface"):
      return isInNumberedSection ? Self.interfaceSteps(parts) : nil
    case ("logging", "logger_subsys"), ("logging", "logging_daemon"):
      return Self.loggerSteps(parts, in: name, loggers[parts[1]] ?? [])
    default:
      return parts.map { .name($0) }
    }
  }

  private static func steps(_ parts: [Substring], listDepth: Int) -> [PathComponent] {
    parts.enumerated().map { depth, part in depth == listDepth ? .element(part) : .name(part) }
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
    // The longest run of parts that is the name of a section.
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
