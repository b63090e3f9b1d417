/// The layout of a section's keys, which new keys copy.
struct KeyLineStyle {
  private(set) var indentation: [UInt8]

  /// The column, from 0, at which all values start; nil if they don't share one.
  private var valueColumn: Int?

  /// The bytes between key and value if there is no common column.
  let separator: [UInt8]
  let lineEnd: [UInt8]

  init(section: Int, in index: DocumentIndex) {
    let document = index.document
    let pairs = index.pairs[section].map { document.lines[$0] }
    lineEnd = document.lineEnd
    indentation =
      Self.usual(pairs.map { Array(document[$0.range.lowerBound..<$0.name.lowerBound]) })
      ?? Self.indentation(inside: section, of: document)
    separator = Self.separator(of: pairs, in: document)
    valueColumn = Self.valueColumn(of: pairs)
  }

  /// Returns the most frequent text; the last of them in a tie, and nil if `texts` is empty.
  private static func usual(_ texts: [[UInt8]]) -> [UInt8]? {
    let counts = Dictionary(texts.map { ($0, 1) }, uniquingKeysWith: +)
    let highest = counts.values.max()
    return texts.last { counts[$0] == highest }
  }

  /// Returns the usual bytes between key and value in a section.
  ///
  /// If the section has fewer than two values, or no separator is used by most of them, the first
  /// lines of the file decide.
  private static func separator(of pairs: [Line], in document: Document) -> [UInt8] {
    // An empty value may have no blank before it, but Proxmox VE needs one before other values.
    let own = pairs.filter { !$0.value.isEmpty }.map { separator(of: $0, in: document) }
    if let usual = usual(own), own.count > 1, 2 * own.count(where: { $0 == usual }) > own.count {
      return usual
    }
    let first = document.lines.lazy.filter { $0.kind == .pair && !$0.value.isEmpty }.prefix(100)
    return usual(first.map { separator(of: $0, in: document) }) ?? [.colon, .space]
  }

  /// Copies the layout of one line, for a key whose name has the same length.
  init(of line: Line, in document: Document) {
    lineEnd = document.lineEnd
    indentation = Array(document[line.range.lowerBound..<line.name.lowerBound])
    separator = Array(document[line.name.upperBound..<line.value.lowerBound])
  }

  /// Makes a layout for the keys of a new section, one step deeper than `outer`, the layout of the
  /// keys in the enclosing section.
  init(insideNewSectionBeside outer: KeyLineStyle, step: [UInt8]) {
    self = outer
    indentation += step
    valueColumn = nil
  }

  func line(_ key: String, _ value: some Sequence<UInt8>) -> [UInt8] {
    var line = indentation + Array(key.utf8)
    if let valueColumn, line.count + 1 < valueColumn {
      line.append(.colon)
      line += [UInt8](repeating: .space, count: valueColumn - line.count)
    } else {
      line += separator
    }
    return line + Array(value) + lineEnd
  }

  /// Returns the line of a key; throws if the daemon would not read the value back.
  func checkedLine(_ key: String, _ value: String) throws(EditError) -> [UInt8] {
    let line = line(key, value.utf8)
    try ValueRoundTripCheck.check(value: value, lineLength: line.count - 1)
    return line
  }

  /// Returns the indentation of keys in a section, one step deeper than the line that opens it.
  static func indentation(inside section: Int, of document: Document) -> [UInt8] {
    guard let open = document.sections[section].openLine else { return [] }
    return document.indentation(of: document.lines[open]) + document.indentationStep
  }

  private static func separator(of line: Line, in document: Document) -> [UInt8] {
    let between = Array(document[line.name.upperBound..<line.value.lowerBound])
    // Several blanks are there to align values. Behind a name of another length they would not
    // align, so they are not copied.
    return between.count <= 3 && between.contains(.colon) ? between : [.colon, .space]
  }

  private static func valueColumn(of pairs: [Line]) -> Int? {
    guard pairs.count > 1, Set(pairs.map(\.name.count)).count > 1 else { return nil }
    let columns = Set(pairs.map { $0.value.lowerBound - $0.range.lowerBound })
    return columns.count == 1 ? columns.first : nil
  }
}

extension Document {
  /// The line end of the first line that has one; a line feed if no line has.
  var lineEnd: [UInt8] {
    guard let first = lines.first(where: { $0.contentEnd < $0.range.upperBound }) else {
      return [.lineFeed]
    }
    return Array(bytes[first.contentEnd..<first.range.upperBound])
  }

  /// Returns the blanks before a line's first visible byte.
  func indentation(of line: Line) -> [UInt8] {
    Array(bytes[line.content].prefix(while: \.isBlank))
  }

  /// One level of indentation: the extra blanks of the first key that is indented deeper than its
  /// section's opening line.
  ///
  /// Empty if no key is indented, and a tab if no section has keys.
  var indentationStep: [UInt8] {
    var isFlat = false
    for line in lines where line.kind == .pair {
      guard let open = sections[line.section].openLine else { continue }
      isFlat = true
      let outer = indentation(of: lines[open])
      let inner = indentation(of: line)
      if inner.count > outer.count, inner.starts(with: outer) {
        return Array(inner.dropFirst(outer.count))
      }
    }
    return isFlat ? [] : [.tab]
  }
}

/// The layout of one kind of section in a file, which new sections copy.
struct SectionLayoutToCopy {
  /// The blanks before the section's name, and before its closing brace.
  private let indentation: (open: [UInt8], close: [UInt8])

  /// The section's name as written, with the bytes between it and the line end.
  private let header: [UInt8]
  private let keys: KeyLineStyle
  private let order: [String]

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
    keys = KeyLineStyle(section: section, in: index)
    order = index.pairs[section].map { document.text(document.lines[$0].name) }
    isSpaced = document.areSpaced(section, among: siblings)
  }

  /// Makes a layout for a kind of section that `parent` does not have yet.
  init(_ name: String, in parent: Int, of index: DocumentIndex) {
    let document = index.document
    let outer = KeyLineStyle(section: parent, in: index)
    indentation = (outer.indentation, outer.indentation)
    header = Array(name.utf8) + Self.brace(of: parent, in: document)
    keys = KeyLineStyle(insideNewSectionBeside: outer, step: document.indentationStep)
    order = []
    isSpaced = document.spacesInnerSections
  }

  /// Returns the lines of a section with these keys, in the order of the copied section's keys.
  func lines(_ pairs: [KeyValue]) throws(EditError) -> [UInt8] {
    var lines = opening
    for (key, value) in inOrder(pairs) { lines += try keys.checkedLine(key, value) }
    return lines + closing
  }

  /// The lines that open and close such a section.
  var opening: [UInt8] { indentation.open + header + keys.lineEnd }
  var closing: [UInt8] { indentation.close + [.closeBrace] + keys.lineEnd }

  var gap: [UInt8] { isSpaced ? keys.lineEnd : [] }

  /// Returns the edit that adds a section behind a line, after a blank line if such sections have
  /// one between them.
  func insertion(
    of pairs: [KeyValue], behind line: Int?, in document: Document
  ) throws(EditError) -> SourceEdit {
    let before = line.map { document.lines[$0].kind }
    let isSetOff = before == nil || before == .blank || before == .open
    let separator = isSetOff ? [] : gap
    return InsertionPoint(behind: line, in: document).insert(try separator + lines(pairs))
  }

  private func inOrder(_ pairs: [KeyValue]) -> [KeyValue] {
    var rest = pairs
    var sorted: [KeyValue] = []
    for key in order {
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
    let pair: (Int, Int)? =
      if place > 0 {
        (siblings[place - 1], section)
      } else if place + 1 < siblings.count {
        (section, siblings[place + 1])
      } else {
        nil
      }
    guard let (first, second) = pair, let close = sections[first].closeLine,
      let open = sections[second].openLine, close < open
    else { return isSetOff(section) || isFollowedByBlank(section) }
    return lines[close..<open].contains { $0.kind == .blank }
  }

  /// True if any section within another one has a blank line before it.
  fileprivate var spacesInnerSections: Bool {
    sections.indices.contains { sections[$0].depth > 1 && isSetOff($0) }
  }

  private func isFollowedByBlank(_ section: Int) -> Bool {
    guard let close = sections[section].closeLine, close + 1 < lines.count else { return false }
    return lines[close + 1].kind == .blank
  }

  private func isSetOff(_ section: Int) -> Bool {
    guard let open = sections[section].openLine, open > 0 else { return false }
    return lines[open - 1].kind == .blank
  }
}
