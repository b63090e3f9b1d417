/// An index of a document's sections and keys, for finding them by path.
public struct DocumentIndex: Sendable {
  /// The indexed document.
  public let document: Document

  /// The lines of the keys in each section, as indices into ``Document/lines``, in order.
  public let pairs: [[Int]]

  /// The sections directly inside each section, as indices into ``Document/sections``, in order.
  public let children: [[Int]]

  /// The sections by their full path, without the top level.
  ///
  /// Sections whose path is too long for the daemon are missing.
  private let byPath: [String: [Int]]

  /// The `logger_subsys` and `logging_daemon` sections, whose keys the daemon stores from the last
  /// to the first, so that the first line of a repeated key wins.
  private let readBackwards: Set<Int>

  /// The `totem.interface` sections.
  private let interfaces: Set<Int>

  private let madeConfiguration = LazyValue<Configuration>()

  /// The meaning of the document, made when it is first used.
  var configuration: Configuration { madeConfiguration { Configuration(document) } }

  /// Indexes a document; takes time linear in its size.
  public init(_ document: Document) { self.init(document, document.fileSections) }

  /// Indexes a document whose sections were already looked up in the catalogue.
  init(_ document: Document, _ sections: [SectionPathWithFacts]) {
    self.document = document
    var pairs = [[Int]](repeating: [], count: document.sections.count)
    for (index, line) in document.lines.enumerated() where line.kind == .pair {
      pairs[line.section].append(index)
    }
    self.pairs = pairs
    var children = [[Int]](repeating: [], count: document.sections.count)
    var byPath: [String: [Int]] = [:]
    for (index, section) in document.sections.enumerated() {
      guard let parent = section.parent else { continue }
      children[parent].append(index)
      // The daemon refuses longer paths, and deeply nested sections must not create many long ones.
      if section.pathLength < Section.pathLimit {
        byPath[sections[index].path, default: []].append(index)
      }
    }
    self.children = children
    self.byPath = byPath
    readBackwards = Set(
      ["logging.logger_subsys", "logging.logging_daemon"].flatMap { byPath[$0] ?? [] })
    interfaces = Set(byPath["totem.interface"] ?? [])
  }

  /// The indices of the sections with the full path `path`, such as `totem.interface`, in order.
  public func sections(_ path: String) -> [Int] { byPath[path] ?? [] }

  /// The line from which the daemon takes a key's value; nil if the section does not have the key.
  ///
  /// This is the last line with the key. In `logger_subsys` and `logging_daemon` it is the first
  /// one, except for `subsys` and `name`.
  public func pair(_ key: String, inSection section: Int) -> Line? {
    let lines = pairs(key, inSection: section)
    return firstLineWins(key.utf8, inSection: section) ? lines.first : lines.last
  }

  /// The lines of a section whose values the daemon uses, in the order in which their keys first
  /// occur.
  ///
  /// There is one line for each key. If `isCollected` is true for a key, all its lines are
  /// included.
  package func countingPairs(
    inSection section: Int, isCollected: (_ name: Range<Int>) -> Bool
  ) -> [Line] {
    var positionOfKey: [ArraySlice<UInt8>: Int] = [:]
    var counting: [Line] = []
    for index in pairs[section] {
      let line = document.lines[index]
      let name = document[line.name]
      if let earlier = positionOfKey[name], !isCollected(line.name) {
        // The key is repeated, and only one of its lines counts.
        if !firstLineWins(name, inSection: section) { counting[earlier] = line }
      } else {
        positionOfKey[name] = counting.count
        counting.append(line)
      }
    }
    return counting
  }

  private func firstLineWins(_ key: some Sequence<UInt8>, inSection section: Int) -> Bool {
    readBackwards.contains(section)
      && !key.elementsEqual("subsys".utf8) && !key.elementsEqual("name".utf8)
  }

  /// The value that the daemon uses for a key; nil if the section does not have the key.
  public func value(_ key: String, inSection section: Int) -> ArraySlice<UInt8>? {
    pair(key, inSection: section).map { document[$0.value] }
  }

  /// True for a `totem.interface` section.
  func isInterface(_ section: Int) -> Bool { interfaces.contains(section) }

  /// The sections that a path names, in the order of the file; the top level if `path` is nil.
  ///
  /// Without a selector these are all sections with the path, which the daemon either merges or
  /// numbers.
  public func sections(_ path: ConfigurationPath?) -> [Int] {
    guard let path else { return [0] }
    var matches = sections(path.names)
    for (depth, component) in path.components.enumerated() {
      guard let selector = component.selector else { continue }
      let names = path.components[...depth].map(\.name).joined(separator: ".")
      let chosen = Set(select(sections(names), of: names, by: selector))
      // Keeps the matches that are among the chosen sections, or inside one of them.
      matches = matches.filter { document.ancestors(of: $0).contains(where: chosen.contains) }
    }
    return matches
  }

  /// The line from which the daemon takes the value of the key at `path`; nil if there is none.
  ///
  /// If the daemon merges several sections, the last one with the key counts.
  public func pair(_ path: ConfigurationPath) -> Line? {
    guard path.last.selector == nil else { return nil }
    if RepeatableKey(names: path.names) != nil { return pairs(path).last }
    for section in sections(path.parent).reversed() {
      if let line = pair(path.last.name, inSection: section) { return line }
    }
    return nil
  }

  /// All lines with the key that a path names, including those that the daemon ignores.
  public func pairs(_ path: ConfigurationPath) -> [Line] {
    guard path.last.selector == nil else { return [] }
    let lines = sections(path.parent).flatMap { pairs(path.last.name, inSection: $0) }
    guard let chosen = RepeatableKey(names: path.names)?.value(chosenBy: path) else { return lines }
    return lines.filter { document[$0.value].elementsEqual(chosen.utf8) }
  }

  private func pairs(_ key: String, inSection section: Int) -> [Line] {
    pairs[section].lazy.map { document.lines[$0] }.filter {
      document[$0.name].elementsEqual(key.utf8)
    }
  }

  private func select(
    _ sections: [Int], of names: String, by selector: ConfigurationPath.Selector
  ) -> [Int] {
    switch selector {
    case .position(let position):
      sections.indices.contains(position) ? [sections[position]] : []
    case .value(let key, let value) where RepeatableKey(names: "\(names).\(key)") != nil:
      // A section can have several lines of a key such as `uid`, and any of them selects it.
      sections.filter { section in
        pairs(key, inSection: section).contains { document[$0.value].elementsEqual(value.utf8) }
      }
    case .value(let key, let value):
      sections.filter { isSelected($0, by: key, value) }
    }
  }

  /// True if a key of the section has this value; link numbers and node ids are compared as
  /// numbers.
  private func isSelected(_ section: Int, by key: String, _ value: String) -> Bool {
    if key == "linknumber", isInterface(section), let number = Int(value) {
      return linkNumber(ofInterface: section) == number
    }
    guard let written = self.value(key, inSection: section) else { return false }
    if key == "nodeid", let number = UInt32(value) {
      return UInt32(String(decoding: written, as: UTF8.self)) == number
    }
    return written.elementsEqual(value.utf8)
  }

  /// The link number of an `interface` section: 0 if `linknumber` is missing, nil if its value is
  /// not a number.
  public func linkNumber(ofInterface section: Int) -> Int? {
    guard let value = value("linknumber", inSection: section) else { return 0 }
    return Int(String(decoding: value, as: UTF8.self))
  }

  /// A value that the daemon uses, with a path that names only this value.
  public struct FoundValue: Sendable, Hashable {
    /// The path of the key, with selectors if several sections or lines have it.
    public let path: ConfigurationPath
    /// The bytes of the value, as written in the file.
    public let value: ArraySlice<UInt8>
  }

  /// The values that a path names, in the order of the file; empty if there are none.
  ///
  /// The path of a key gives its value in each matching section. The path of a section gives the
  /// values of all keys in the section and its subsections.
  public func values(at path: ConfigurationPath) -> [FoundValue] {
    let valuesOfKey = values(ofKey: path)
    if !valuesOfKey.isEmpty { return valuesOfKey }
    // No key has the path, so it is taken as that of a section.
    var found: [FoundValue] = []
    // A stack in place of recursion, with the next section of the file on top.
    var pending = Array(sections(path).map { ($0, identified($0, as: path)) }.reversed())
    while let (section, sectionPath) = pending.popLast() {
      found += values(directlyIn: section, at: sectionPath)
      // The daemon refuses longer paths, and deeply nested sections must not create many long ones.
      for child in children[section].reversed()
      where document.sections[child].pathLength < Section.pathLimit {
        let childPath = sectionPath.appending(document.text(document.sections[child].name))
        pending.append((child, identified(child, as: childPath)))
      }
    }
    return found
  }

  private func values(directlyIn section: Int, at path: ConfigurationPath) -> [FoundValue] {
    let names = path.names
    let lines = countingPairs(inSection: section) { key in
      RepeatableKey(names: "\(names).\(document.text(key))") != nil
    }
    return lines.map { line in
      FoundValue(path: path.appending(document.text(line.name)), value: document[line.value])
    }
  }

  /// The paths of the keys in all sections, in the order of the file.
  package var pathsOfKeys: [ConfigurationPath] {
    let topLevel = 0
    let names = children[topLevel].map { document.text(document.sections[$0].name) }
    return names.uniqued().flatMap { values(at: ConfigurationPath($0)) }.map(\.path)
  }

  /// The values of a key in each section that its path matches; empty for the path of a section.
  package func values(ofKey path: ConfigurationPath) -> [FoundValue] {
    guard path.last.selector == nil else { return [] }
    let key = path.last.name
    if let repeatable = RepeatableKey(names: path.names) {
      let lines = pairs(path)
      return lines.map { line in
        let chosen = lines.count == 1 ? path : repeatable.path(of: document.text(line.value), path)
        return FoundValue(path: chosen, value: document[line.value])
      }
    }
    let found = sections(path.parent).compactMap { section -> FoundValue? in
      guard let value = value(key, inSection: section) else { return nil }
      let parent = path.parent.map { identified(section, as: $0) }
      return FoundValue(path: parent?.appending(key) ?? path, value: value)
    }
    let distinct = Self.lastOfEachPath(found)
    // A single value needs no selectors.
    if distinct.count == 1 { return [FoundValue(path: path, value: distinct[0].value)] }
    return distinct
  }

  /// Keeps only the last of the values with the same path, as the daemon does for merged sections.
  private static func lastOfEachPath(_ values: [FoundValue]) -> [FoundValue] {
    var lastIndex: [ConfigurationPath: Int] = [:]
    for (index, value) in values.enumerated() { lastIndex[value.path] = index }
    return lastIndex.values.sorted().map { values[$0] }
  }

  /// The path of a section, with a selector if several sections can have this path.
  private func identified(_ section: Int, as path: ConfigurationPath) -> ConfigurationPath {
    guard path.last.selector == nil, let kind = RepeatableSection(names: path.names) else {
      return path
    }
    return distinguish([section], of: path, kind)[0]
  }
}

extension Document {
  /// The value that the daemon uses for a key, as written in the file; nil if there is none.
  ///
  /// The path must name one value. The nodes have an address each, so `nodelist.node.ring0_addr` is
  /// nil, and `nodelist.node[name=uno].ring0_addr` is the address of one node. To set a value, use
  /// ``change(_:)-(EditOperation...)`` with ``SetKey``.
  ///
  /// Takes time linear in the size of the file. ``Configuration`` has all values at once, and the
  /// defaults.
  public subscript(path: ConfigurationPath) -> String? {
    let found = DocumentIndex(self).values(ofKey: path)
    return found.count == 1 ? String(decoding: found[0].value, as: UTF8.self) : nil
  }
}
