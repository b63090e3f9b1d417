/// The sections and keys of a document, by paths that stay the same in changed copies of the file.
///
/// A node is identified by its `nodeid` and a link by its number. Sections that the daemon merges
/// have one path. The document is read once.
struct DocumentIndexForMerge {
  struct KeyWithLines {
    /// The path of the key's section; nil for the top level.
    let section: ConfigurationPath?

    /// All lines with the key, at least one.
    var lines: [Line]

    /// The line that the daemon uses, and its value.
    var line: Line
    var value: [UInt8]
  }

  let index: DocumentIndex

  /// The path of each section; nil for the top level.
  private(set) var paths: [ConfigurationPath?] = [nil]

  /// The indices of the sections with each path, at least one.
  private(set) var sections: [ConfigurationPath: [Int]] = [:]

  private(set) var keys: [ConfigurationPath: KeyWithLines] = [:]

  /// The paths of all sections and keys, without duplicates; a section comes before its content.
  private(set) var sectionOrder: [ConfigurationPath] = []
  private(set) var keyOrder: [ConfigurationPath] = []

  var document: Document { index.document }

  init(_ document: Document) {
    index = DocumentIndex(document)
    var counts: [String: Int] = [:]
    for section in document.sections.indices.dropFirst() {
      let path = identify(section, &counts)
      paths.append(path)
      if sections[path] == nil { sectionOrder.append(path) }
      sections[path, default: []].append(section)
    }
    for section in document.sections.indices { addKeys(of: section) }
  }

  /// Returns the path of a section, and counts the section in `counts`.
  ///
  /// `counts` has the number of earlier sections, by their path without selectors.
  private func identify(_ section: Int, _ counts: inout [String: Int]) -> ConfigurationPath {
    let name = document.text(document.sections[section].name)
    func path(_ selector: ConfigurationPath.Selector? = nil) -> ConfigurationPath {
      ConfigurationPath(name, selector, in: parent(of: section))
    }
    let plain = path()
    guard let kind = RepeatableSection(names: plain.names) else { return plain }
    let position = counts[plain.names, default: 0]
    counts[plain.names] = position + 1

    // The usual selector is a value in the section, such as `[linknumber=1]` or `[name=uno]`.
    var pathByValue = index.distinguish([section], of: plain, kind)[0]
    // For a node the id is better, because it stays when the node gets another name.
    if plain.names == "nodelist.node", let id = index.value("nodeid", inSection: section) {
      pathByValue = path(.value(key: "nodeid", value: String(decoding: id, as: UTF8.self)))
    }
    // Two sections that the daemon keeps apart must not share a path.
    let isTaken = !kind.isMerged && sections[pathByValue] != nil
    return isTaken ? path(.position(position)) : pathByValue
  }

  private mutating func addKeys(of section: Int) {
    let sectionPath = paths[section]
    let document = document
    func keyPath(of line: Line) -> ConfigurationPath {
      let path = ConfigurationPath(document.text(line.name), in: sectionPath)
      // Each line of a key such as `uid` counts, so it has a path of its own: `uidgid[uid=33].uid`.
      guard let repeatable = RepeatableKey(names: path.names) else { return path }
      return repeatable.path(of: document.text(line.value), path)
    }
    for line in index.pairs[section].map({ document.lines[$0] }) {
      let path = keyPath(of: line)
      if keys[path] == nil {
        keyOrder.append(path)
        keys[path] = KeyWithLines(
          section: sectionPath, lines: [], line: line, value: Array(document[line.value]))
      }
      keys[path]?.lines.append(line)
    }
    // The loop above has taken the first line of each key; now the line that the daemon uses
    // replaces it. Sections are read in order, so among merged sections the last one counts.
    for line in index.countingPairs(inSection: section, isCollected: { _ in false }) {
      let path = keyPath(of: line)
      keys[path]?.line = line
      keys[path]?.value = Array(document[line.value])
    }
  }

  /// Returns the path of the section around another one; nil for the top level.
  func parent(of section: Int) -> ConfigurationPath? {
    document.sections[section].parent.flatMap { paths[$0] }
  }

  /// Returns the index of the last section with a path; that of the top level if there is none.
  func lastSection(at path: ConfigurationPath?) -> Int {
    guard let path else { return 0 }
    return sections[path]?.last ?? 0
  }

  /// Returns the sections in which any key of `new` differs, and those around them.
  func changedSections(in new: Self) -> Set<ConfigurationPath> {
    var changed: Set<ConfigurationPath> = []
    for path in keyOrder + new.keyOrder where keys[path]?.value != new.keys[path]?.value {
      for sectionPath in Self.chain(from: new.keys[path]?.section ?? keys[path]?.section) {
        // If a section is in the set already, so are those around it.
        guard changed.insert(sectionPath).inserted else { break }
      }
    }
    return changed
  }

  /// Returns the paths of a section and of those around it, the innermost first.
  static func chain(from section: ConfigurationPath?) -> some Sequence<ConfigurationPath> {
    sequence(state: section) { next in
      defer { next = next?.parent }
      return next
    }
  }
}
