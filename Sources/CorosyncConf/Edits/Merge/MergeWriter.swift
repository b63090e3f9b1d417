/// Carries out a ``MergePlan``, which brings the changes of `mine` into the file `theirs`.
///
/// It takes two passes, so that no edits overlap: the reductions, and then the additions.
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
    // A comment above a new key or section is written with it. The last loop writes all others.
    var unwritten = comments.added
    func takeComments(before path: ConfigurationPath) -> [UInt8] {
      (unwritten.removeValue(forKey: .before(path)) ?? []).flatMap { $0 + lineEnd }
    }
    var edits: [SourceEdit] = []
    for (section, keys) in newKeys(in: theirs).sorted(by: { $0.key < $1.key }) {
      let style = KeyLineStyle(section: section, in: theirs.index)
      let new = keys.flatMap { path, value in
        takeComments(before: path) + style.line(path.last.name, value)
      }
      edits.append(InsertionPoint(inSection: section, of: theirs.index).insert(new))
    }
    for path in plan.added {
      let parent = theirs.lastSection(at: path.parent)
      let gap = hasBlankLineBefore(path) ? lineEnd : []
      let new = gap + takeComments(before: path) + linesOfSection(path, lineEnd)
      edits.append(InsertionPoint(atEndOfSection: parent, of: theirs.document).insert(new))
    }
    for place in comments.places {
      guard let texts = unwritten[place] else { continue }
      edits.append(point(for: place, in: theirs).insert(texts.flatMap { $0 + lineEnd }))
    }
    return edits
  }

  /// Returns the new keys for existing sections of the file, by section.
  private func newKeys(
    in theirs: DocumentIndexForMerge
  ) -> [Int: [(path: ConfigurationPath, value: [UInt8])]] {
    var keys: [Int: [(path: ConfigurationPath, value: [UInt8])]] = [:]
    for (path, value) in plan.changes where theirs.keys[path] == nil {
      guard let value else { continue }
      let section = theirs.lastSection(at: mine.keys[path]?.section)
      keys[section, default: []].append((path, value))
    }
    return keys
  }

  /// Returns the lines of a section with everything in it, as written in ``mine``.
  private func linesOfSection(_ path: ConfigurationPath, _ lineEnd: [UInt8]) -> [UInt8] {
    let document = mine.document
    return (mine.sections[path] ?? []).flatMap { section -> [UInt8] in
      guard let lines = document.sections[section].lineIndices else { return [] }
      let open = document.lines[lines.lowerBound]
      let close = document.lines[lines.upperBound]
      return document[open.range.lowerBound..<close.contentEnd] + lineEnd
    }
  }

  /// Returns true if a section has a blank line before it in ``mine``.
  private func hasBlankLineBefore(_ path: ConfigurationPath) -> Bool {
    guard let section = mine.sections[path]?.first,
      let open = mine.document.sections[section].openLine
    else { return false }
    return mine.document.lines[..<open].last { $0.kind != .comment }?.kind == .blank
  }

  /// Returns the place for a comment: before the same key or section, or at the end of the section.
  private func point(for place: CommentsToMerge.Position, in theirs: DocumentIndexForMerge)
    -> InsertionPoint
  {
    func end(of section: ConfigurationPath?) -> InsertionPoint {
      InsertionPoint(atEndOfSection: theirs.lastSection(at: section), of: theirs.document)
    }
    switch place {
    case .end(let section): return end(of: section)
    case .before(let path):
      guard let line = line(at: path, in: theirs) else { return end(of: path.parent) }
      let index = theirs.document.lineIndex(at: line.range.lowerBound) ?? 0
      let lineBefore = index > 0 ? index - 1 : nil
      return InsertionPoint(behind: lineBefore, in: theirs.document)
    }
  }

  /// Returns the line of a key, or the line that opens a section; nil if the file has neither.
  private func line(at path: ConfigurationPath, in file: DocumentIndexForMerge) -> Line? {
    if let key = file.keys[path] { return key.line }
    guard let section = file.sections[path]?.first,
      let open = file.document.sections[section].openLine
    else { return nil }
    return file.document.lines[open]
  }
}
