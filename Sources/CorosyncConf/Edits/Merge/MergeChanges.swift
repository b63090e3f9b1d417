/// Merges the changes between two copies of a file into a third copy, which others have changed
/// meanwhile.
///
/// Keys are compared by their meaning. All other bytes of the file stay as they are, and new
/// comments are carried over. If both sides changed the same key differently, the merge fails with
/// both values, unless a side was chosen.
public struct MergeChanges: EditOperation {
  /// The side that wins if both changed a key or section differently.
  public enum Side: Sendable, Hashable {
    /// The file that others changed.
    case theirs
    /// The changes of ``MergeChanges/mine``.
    case mine
  }

  /// The file before both changes.
  public let base: Document

  /// The changed copy of ``base`` whose changes are merged.
  public let mine: Document

  /// The chosen sides, by the path of the conflict.
  public var choices: [ConfigurationPath: Side]

  /// Creates a merge of the changes from `base` to `mine`.
  public init(from base: Document, to mine: Document, choices: [ConfigurationPath: Side] = [:]) {
    self.base = base
    self.mine = mine
    self.choices = choices
  }

  /// Returns the edits that merge the changes.
  ///
  /// Throws ``EditError/conflicts(_:)`` if both sides changed a key or section differently and no
  /// side was chosen, and ``EditError/notMergeable(_:)`` if corosync can't read one of the files or
  /// the result.
  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    SourceEdit.difference(
      from: index.document.bytes, to: try merged(with: index.document))
  }

  private func merged(with document: Document) throws(EditError) -> [UInt8] {
    if document.bytes == base.bytes { return mine.bytes }
    if mine.bytes == base.bytes { return document.bytes }
    for (document, name) in [(base, "the previous file"), (document, "the file"), (mine, "yours")]
    where !document.isWellFormed {
      throw .notMergeable("\(name) has lines that corosync can't parse")
    }
    let base = DocumentIndexForMerge(self.base)
    let mine = DocumentIndexForMerge(self.mine)
    let theirs = DocumentIndexForMerge(document)
    let plan = MergePlan(base: base, theirs: theirs, mine: mine, choices: choices)
    guard plan.conflicts.isEmpty else { throw .conflicts(plan.conflicts) }
    let comments = CommentsToMerge(base: base, theirs: theirs, mine: mine, without: plan.settled)
    let writer = MergeWriter(plan: plan, comments: comments, mine: mine)
    let result: Document
    do {
      let reduced = try document.edited(writer.reductions(of: theirs))
      result = try reduced.edited(writer.additions(to: DocumentIndexForMerge(reduced)))
    } catch {
      throw .notMergeable("\(error)")
    }
    // The result must have exactly the planned values; otherwise nothing is changed.
    guard result.isWellFormed, DocumentIndexForMerge(result).keys.mapValues(\.value) == plan.values
    else {
      throw .notMergeable("corosync would not read the result as intended")
    }
    return result.bytes
  }
}

/// A key or section that the two sides of a merge changed in different ways.
public struct MergeConflict: Sendable, Hashable {
  /// The state in which one side of a merge has left the key or section.
  public enum Remains: Sendable, Hashable {
    /// The value of a key.
    case value(String)
    /// A section with new content.
    case changed
    /// No key or section of this path.
    case removed
  }

  /// The path of the key or section.
  public let path: ConfigurationPath

  /// The state in the file that others changed.
  public let theirs: Remains

  /// The state in ``MergeChanges/mine``.
  public let mine: Remains
}

extension MergeConflict: CustomStringConvertible {
  /// The conflict in one clause, without secrets: `"totem.token" is "4000" in the file and "5000"
  /// in yours`.
  public var description: String {
    "\"\(path.label)\" is \(text(theirs)) in the file and \(text(mine)) in yours"
  }

  /// Returns the state on one side in words, without secrets.
  public func text(_ remains: Remains) -> String {
    switch remains {
    case .value where Secrets.hides(path.last.name): "another secret"
    case .value(let value): "\"\(Secrets.hidden(inValue: value))\""
    case .changed: "changed"
    case .removed: "removed"
    }
  }
}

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

  private func identify(_ section: Int, _ counts: inout [String: Int]) -> ConfigurationPath {
    let name = document.text(document.sections[section].name)
    func path(_ selector: ConfigurationPath.Selector? = nil) -> ConfigurationPath {
      ConfigurationPath(name, selector, in: parent(of: section))
    }
    let plain = path()
    guard let kind = RepeatableSection(names: plain.names) else { return plain }
    let number = counts[plain.names, default: 0]
    counts[plain.names] = number + 1
    var best = index.distinguish([section], of: plain, kind)[0]
    // A node keeps its id when it gets another name.
    if plain.names == "nodelist.node", let id = index.value("nodeid", inSection: section) {
      best = path(.value(key: "nodeid", value: String(decoding: id, as: UTF8.self)))
    }
    return kind.isMerged || sections[best] == nil ? best : path(.position(number))
  }

  private mutating func addKeys(of section: Int) {
    let around = paths[section]
    let document = document
    func path(_ line: Line) -> ConfigurationPath {
      let path = ConfigurationPath(document.text(line.name), in: around)
      return RepeatableKey(names: path.names)?.path(of: document.text(line.value), path) ?? path
    }
    for line in index.pairs[section].map({ document.lines[$0] }) {
      let path = path(line)
      let value = Array(document[line.value])
      if keys[path] == nil { keyOrder.append(path) }
      keys[path, default: KeyWithLines(section: around, lines: [], line: line, value: value)].lines
        .append(line)
    }
    // If the daemon merges sections, the last one counts.
    for line in index.countingPairs(inSection: section, isCollected: { _ in false }) {
      let path = path(line)
      keys[path]?.line = line
      keys[path]?.value = Array(document[line.value])
    }
  }

  /// Returns the path of the section around another one; nil for the top level.
  func parent(of section: Int) -> ConfigurationPath? {
    document.sections[section].parent.flatMap { paths[$0] }
  }

  /// Returns the sections in which any key of `new` differs, and those around them.
  func changedSections(in new: Self) -> Set<ConfigurationPath> {
    var changed: Set<ConfigurationPath> = []
    for path in keyOrder + new.keyOrder where keys[path]?.value != new.keys[path]?.value {
      for around in Self.chain(from: new.keys[path]?.section ?? keys[path]?.section) {
        guard changed.insert(around).inserted else { break }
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
