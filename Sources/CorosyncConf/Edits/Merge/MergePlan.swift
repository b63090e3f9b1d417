/// The changes that `theirs` needs in order to include the changes from `base` to `mine`.
///
/// A section that one side removed and the other left alone is removed. If the other side changed
/// it, that is a conflict, and so is a key that the two sides changed differently.
struct MergePlan {
  private(set) var conflicts: [MergeConflict] = []

  /// The sections to remove, and those to add with everything in them.
  private(set) var removed: [ConfigurationPath] = []
  private(set) var added: [ConfigurationPath] = []

  /// The new values of keys in sections that stay, in the order of the file; nil removes a key.
  private(set) var changes: [(path: ConfigurationPath, value: [UInt8]?)] = []

  private let base: DocumentIndexForMerge
  private let theirs: DocumentIndexForMerge
  private let mine: DocumentIndexForMerge
  private let choices: [ConfigurationPath: MergeChanges.Side]

  /// The sections that are added, removed or kept as a whole.
  private(set) var settled: Set<ConfigurationPath> = []

  init(
    base: DocumentIndexForMerge, theirs: DocumentIndexForMerge, mine: DocumentIndexForMerge,
    choices: [ConfigurationPath: MergeChanges.Side]
  ) {
    self.base = base
    self.theirs = theirs
    self.mine = mine
    self.choices = choices
    let changed = (theirs: base.changedSections(in: theirs), mine: base.changedSections(in: mine))
    for path in (base.sectionOrder + mine.sectionOrder).uniqued() { decide(section: path, changed) }
    for path in (base.keyOrder + mine.keyOrder).uniqued() { decide(key: path) }
  }

  private mutating func decide(
    section path: ConfigurationPath,
    _ changed: (theirs: Set<ConfigurationPath>, mine: Set<ConfigurationPath>)
  ) {
    if let parent = path.parent, settled.contains(parent) {
      settled.insert(path)
      return
    }
    let wasThere = base.sections[path] != nil
    switch (theirs.sections[path] != nil, mine.sections[path] != nil) {
    case (true, true): return
    case (false, true) where !wasThere: added.append(path)
    case (false, true) where changed.mine.contains(path):
      if choose(MergeConflict(path: path, theirs: .removed, mine: .changed)) { added.append(path) }
    case (true, false) where changed.theirs.contains(path):
      if choose(MergeConflict(path: path, theirs: .changed, mine: .removed)) {
        removed.append(path)
      }
    case (true, false): removed.append(path)
    case (false, _): break
    }
    settled.insert(path)
  }

  private mutating func decide(key path: ConfigurationPath) {
    // `config_version` is not merged: whoever writes the file raises it.
    guard let section = (mine.keys[path] ?? base.keys[path]).map(\.section),
      section.map({ !settled.contains($0) }) ?? true, path != .configVersion
    else { return }
    let values = (
      old: base.keys[path]?.value, theirs: theirs.keys[path]?.value, mine: mine.keys[path]?.value
    )
    guard values.mine != values.old, values.mine != values.theirs else { return }
    let conflict = MergeConflict(
      path: path, theirs: Self.remains(values.theirs), mine: Self.remains(values.mine))
    if values.theirs == values.old || choose(conflict) { changes.append((path, values.mine)) }
  }

  private static func remains(_ value: [UInt8]?) -> MergeConflict.Remains {
    value.map { .value(String(decoding: $0, as: UTF8.self)) } ?? .removed
  }

  /// Returns true if ``MergeChanges/Side/mine`` was chosen for a conflict; records the conflict if
  /// no side was chosen.
  private mutating func choose(_ conflict: MergeConflict) -> Bool {
    guard let side = choices[conflict.path] else {
      conflicts.append(conflict)
      return false
    }
    return side == .mine
  }

  /// The values of all keys in the merged file.
  var values: [ConfigurationPath: [UInt8]] {
    let removed = Set(removed)
    let added = Set(added)
    func isIn(_ sections: Set<ConfigurationPath>, _ section: ConfigurationPath?) -> Bool {
      !sections.isEmpty
        && DocumentIndexForMerge.chain(from: section).contains(where: sections.contains)
    }
    var values = theirs.keys.filter { !isIn(removed, $0.value.section) }.mapValues(\.value)
    for (path, key) in mine.keys where isIn(added, key.section) { values[path] = key.value }
    for (path, value) in changes { values[path] = value }
    return values
  }
}

/// The comments that one side of a merge added and removed.
struct CommentsToMerge {
  /// The position of a comment in a file.
  enum Position: Hashable {
    case before(ConfigurationPath)
    case end(of: ConfigurationPath?)
  }

  /// A comment in a section, at any position.
  private struct Comment: Hashable {
    let section: ConfigurationPath?
    let text: ArraySlice<UInt8>

    init(_ line: Line, in table: DocumentIndexForMerge) {
      section = table.paths[line.section]
      text = table.document[line.content].drop(while: \.isBlank)
    }
  }

  /// The lines to add, without their line ends, by their position.
  private(set) var added: [Position: [[UInt8]]] = [:]

  /// The positions in ``added``, in the order of the file.
  private(set) var places: [Position] = []

  /// The comment lines to remove from `theirs`.
  private(set) var removed: [Line] = []

  /// Compares the comments outside of the sections in `settled`, which are added, removed or kept
  /// as a whole.
  init(
    base: DocumentIndexForMerge, theirs: DocumentIndexForMerge, mine: DocumentIndexForMerge,
    without settled: Set<ConfigurationPath>
  ) {
    func counts(_ line: Line, in table: DocumentIndexForMerge) -> Bool {
      line.kind == .comment && !(table.paths[line.section].map(settled.contains) ?? false)
    }
    let old = Self.count(base)
    let others = Self.count(theirs)
    let own = Self.count(mine)
    var known = old.merging(others) { max($0, $1) }
    var waiting: [ConfigurationPath?: [[UInt8]]] = [:]
    for line in mine.document.lines {
      let section = mine.paths[line.section]
      switch line.kind {
      case .comment:
        guard counts(line, in: mine) else { continue }
        let comment = Comment(line, in: mine)
        if let count = known[comment], count > 0 {
          known[comment] = count - 1
        } else {
          waiting[section, default: []].append(Array(mine.document[line.content]))
        }
      case .pair:
        let key = ConfigurationPath(mine.document.text(line.name), in: section)
        place(&waiting, of: section, .before(key))
      case .open:
        guard let section else { continue }
        place(&waiting, of: mine.parent(of: line.section), .before(section))
      case .close: place(&waiting, of: section, .end(of: section))
      case .blank, .invalid: break
      }
    }
    place(&waiting, of: nil, .end(of: nil))
    var left = others
    for line in theirs.document.lines where counts(line, in: theirs) {
      let comment = Comment(line, in: theirs)
      let kept = own[comment] ?? 0
      if kept < old[comment] ?? 0, let count = left[comment], count > kept {
        left[comment] = count - 1
        removed.append(line)
      }
    }
  }

  private mutating func place(
    _ waiting: inout [ConfigurationPath?: [[UInt8]]], of section: ConfigurationPath?,
    _ place: Position
  ) {
    guard let lines = waiting.removeValue(forKey: section) else { return }
    if added[place] == nil { places.append(place) }
    added[place, default: []] += lines
  }

  private static func count(_ table: DocumentIndexForMerge) -> [Comment: Int] {
    let lines = table.document.lines.filter { $0.kind == .comment }
    return Dictionary(lines.map { (Comment($0, in: table), 1) }, uniquingKeysWith: +)
  }
}

/// Carries out a ``MergePlan`` in two passes, so that no edits overlap.
struct MergeWriter {
  let plan: MergePlan
  let comments: CommentsToMerge

  /// The source of the new keys and sections.
  let mine: DocumentIndexForMerge

  /// Returns the edits that remove lines and give keys their new values.
  func reductions(of theirs: DocumentIndexForMerge) -> [SourceEdit] {
    var removal = LineAndSectionRemover(from: theirs.document)
    for path in plan.removed {
      for section in theirs.sections[path] ?? [] { removal.add(section: section) }
    }
    for line in comments.removed { removal.add(line) }
    var edits: [SourceEdit] = []
    for (path, value) in plan.changes {
      guard let key = theirs.keys[path] else { continue }
      if let value {
        let replacement = theirs.document.replacement(ofValueOf: key.line, by: value)
        edits.append(SourceEdit(range: key.line.value, replacement: replacement))
      } else {
        for line in key.lines { removal.add(line) }
      }
    }
    return removal.edits + edits
  }

  /// Returns the edits that add the new keys, sections and comments.
  func additions(to theirs: DocumentIndexForMerge) -> [SourceEdit] {
    let lineEnd = theirs.document.lineEnd
    var left = comments.added
    func lines(before path: ConfigurationPath) -> [UInt8] {
      (left.removeValue(forKey: .before(path)) ?? []).flatMap { $0 + lineEnd }
    }
    var edits: [SourceEdit] = []
    for (section, keys) in newKeys(in: theirs).sorted(by: { $0.key < $1.key }) {
      let style = KeyLineStyle(section: section, in: theirs.index)
      let new = keys.flatMap { path, value in
        lines(before: path) + style.line(path.last.name, value)
      }
      edits.append(InsertionPoint(inSection: section, of: theirs.index).insert(new))
    }
    for path in plan.added {
      let parent = path.parent.flatMap { theirs.sections[$0]?.last } ?? 0
      let gap = isSetOff(path) ? lineEnd : []
      let new = gap + lines(before: path) + section(path, lineEnd)
      edits.append(InsertionPoint(atEndOfSection: parent, of: theirs.document).insert(new))
    }
    for place in comments.places {
      guard let texts = left[place] else { continue }
      edits.append(point(for: place, in: theirs).insert(texts.flatMap { $0 + lineEnd }))
    }
    return edits
  }

  /// Returns the new keys for existing sections of the file, by section.
  private func newKeys(
    in theirs: DocumentIndexForMerge
  ) -> [Int: [(path: ConfigurationPath, value: [UInt8])]] {
    plan.changes.reduce(into: [:]) { keys, change in
      guard let value = change.value, theirs.keys[change.path] == nil else { return }
      let section = mine.keys[change.path]?.section.flatMap { theirs.sections[$0]?.last } ?? 0
      keys[section, default: []].append((change.path, value))
    }
  }

  /// Returns the lines of a section with everything in it, as written in ``mine``.
  private func section(_ path: ConfigurationPath, _ lineEnd: [UInt8]) -> [UInt8] {
    let document = mine.document
    return (mine.sections[path] ?? []).flatMap { section -> [UInt8] in
      guard let lines = document.sections[section].lineIndices else { return [] }
      let open = document.lines[lines.lowerBound]
      let close = document.lines[lines.upperBound]
      return document[open.range.lowerBound..<close.contentEnd] + lineEnd
    }
  }

  /// Returns true if a section has a blank line before it in ``mine``.
  private func isSetOff(_ path: ConfigurationPath) -> Bool {
    guard let section = mine.sections[path]?.first,
      let open = mine.document.sections[section].openLine
    else { return false }
    return mine.document.lines[..<open].last { $0.kind != .comment }?.kind == .blank
  }

  /// Returns the place for a comment: before the same key or section, or at the end of the section.
  private func point(for place: CommentsToMerge.Position, in theirs: DocumentIndexForMerge)
    -> InsertionPoint
  {
    let around: ConfigurationPath?
    switch place {
    case .end(let section): around = section
    case .before(let path):
      let open = theirs.sections[path]?.first.flatMap { theirs.document.sections[$0].openLine }
      let start = theirs.keys[path]?.line ?? open.map { theirs.document.lines[$0] }
      if let start {
        let index = theirs.document.lineIndex(at: start.range.lowerBound) ?? 0
        return InsertionPoint(behind: index > 0 ? index - 1 : nil, in: theirs.document)
      }
      around = path.parent
    }
    let section = around.flatMap { theirs.sections[$0]?.last } ?? 0
    return InsertionPoint(atEndOfSection: section, of: theirs.document)
  }
}
