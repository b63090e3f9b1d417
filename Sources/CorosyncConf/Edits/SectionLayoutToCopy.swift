/// The layout of one kind of section in a file, which new sections copy.
struct SectionLayoutToCopy {
  /// The blanks before the section's name, and before its closing brace.
  private let indentation: (open: [UInt8], close: [UInt8])

  /// The section's name as written, with the bytes between it and the line end.
  private let header: [UInt8]
  private let keyStyle: KeyLineStyle

  /// The names of the copied section's keys, in their order.
  private let keyOrder: [String]

  /// True if such sections have a blank line between them.
  let isSpaced: Bool

  /// Copies the layout of an existing section; `siblings` are all sections of its kind, in order.
  init(like section: Int, among siblings: [Int], in index: DocumentIndex) {
    let document = index.document
    let line = document.sections[section].openLine.map { document.lines[$0] }
    let open = line.map { document.indentation(of: $0) } ?? []
    let close = document.sections[section].closeLine.map {
      document.indentation(of: document.lines[$0])
    }
    indentation = (open, close ?? open)
    header = document[document.sections[section].name] + Self.brace(of: section, in: document)
    keyStyle = KeyLineStyle(section: section, in: index)
    keyOrder = index.pairs[section].map { document.text(document.lines[$0].name) }
    isSpaced = document.areSpaced(section, among: siblings)
  }

  /// Makes a layout for a kind of section that `parent` does not have yet.
  init(_ name: String, in parent: Int, of index: DocumentIndex) {
    let document = index.document
    let outer = KeyLineStyle(section: parent, in: index)
    indentation = (outer.indentation, outer.indentation)
    header = Array(name.utf8) + Self.brace(of: parent, in: document)
    keyStyle = KeyLineStyle(insideNewSectionBeside: outer, step: document.indentationStep)
    keyOrder = []
    isSpaced = document.spacesInnerSections
  }

  /// Returns the lines of a section with these keys, in the order of the copied section's keys.
  func lines(_ pairs: [KeyValue]) throws(EditError) -> [UInt8] {
    var lines = opening
    for (key, value) in inOrder(pairs) { lines += try keyStyle.checkedLine(key, value) }
    return lines + closing
  }

  /// The lines that open and close such a section.
  var opening: [UInt8] { indentation.open + header + keyStyle.lineEnd }
  var closing: [UInt8] { indentation.close + [.closeBrace] + keyStyle.lineEnd }

  /// The bytes between two such sections: a blank line, or nothing.
  var gap: [UInt8] { isSpaced ? keyStyle.lineEnd : [] }

  /// Returns the edit that adds a section behind a line, after a blank line if such sections have
  /// one between them.
  func insertion(
    of pairs: [KeyValue], behind line: Int?, in document: Document
  ) throws(EditError) -> SourceEdit {
    let kindBefore = line.map { document.lines[$0].kind }
    // No gap is needed at the start of the file or of a section, or behind a blank line.
    let needsNoGap = kindBefore == nil || kindBefore == .open || kindBefore == .blank
    let separator = needsNoGap ? [] : gap
    return InsertionPoint(behind: line, in: document).insert(try separator + lines(pairs))
  }

  /// Sorts keys like those of the copied section; keys that it lacks come last.
  private func inOrder(_ pairs: [KeyValue]) -> [KeyValue] {
    var rest = pairs
    var sorted: [KeyValue] = []
    for key in keyOrder {
      if let place = rest.firstIndex(where: { $0.key == key }) {
        sorted.append(rest.remove(at: place))
      }
    }
    return sorted + rest
  }

  /// Returns the blanks and the brace behind a section's name; a single blank and the brace if
  /// there is other text between them.
  private static func brace(of section: Int, in document: Document) -> [UInt8] {
    let plain: [UInt8] = [.space, .openBrace]
    guard let open = document.sections[section].openLine else { return plain }
    let name = document.sections[section].name
    let line = document.lines[open]
    let blanks = document[name.upperBound..<line.contentEnd].prefix { $0 != .openBrace }
    return blanks.allSatisfy(\.isBlank) ? Array(blanks) + [.openBrace] : plain
  }
}

extension Document {
  /// Returns true if there is a blank line between a section and its neighbour of the same kind.
  ///
  /// A section without such a neighbour counts as spaced if there is a blank line before or after
  /// it.
  fileprivate func areSpaced(_ section: Int, among siblings: [Int]) -> Bool {
    guard let place = siblings.firstIndex(of: section) else { return false }
    var between: Range<Int>?
    if place > 0 {
      between = lineIndices(between: siblings[place - 1], and: section)
    } else if place + 1 < siblings.count {
      between = lineIndices(between: section, and: siblings[place + 1])
    }
    guard let between else { return isPrecededByBlank(section) || isFollowedByBlank(section) }
    return lines[between].contains { $0.kind == .blank }
  }

  /// Returns the lines from the end of one section to the start of another; nil unless the first
  /// one is closed before the second one opens.
  private func lineIndices(between first: Int, and second: Int) -> Range<Int>? {
    guard let close = sections[first].closeLine, let open = sections[second].openLine, close < open
    else { return nil }
    return close..<open
  }

  /// True if any section within another one has a blank line before it.
  fileprivate var spacesInnerSections: Bool {
    sections.indices.contains { sections[$0].depth > 1 && isPrecededByBlank($0) }
  }

  private func isFollowedByBlank(_ section: Int) -> Bool {
    guard let close = sections[section].closeLine, close + 1 < lines.count else { return false }
    return lines[close + 1].kind == .blank
  }

  private func isPrecededByBlank(_ section: Int) -> Bool {
    guard let open = sections[section].openLine, open > 0 else { return false }
    return lines[open - 1].kind == .blank
  }
}
