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
      Self.mostFrequent(pairs.map { Array(document[$0.range.lowerBound..<$0.name.lowerBound]) })
      ?? Self.indentation(inside: section, of: document)
    separator = Self.usualSeparator(of: pairs, in: document)
    valueColumn = Self.valueColumn(of: pairs)
  }

  /// Returns the most frequent text; the last of them in a tie, and nil if `texts` is empty.
  private static func mostFrequent(_ texts: [[UInt8]]) -> [UInt8]? {
    let counts = Dictionary(texts.map { ($0, 1) }, uniquingKeysWith: +)
    let highest = counts.values.max()
    return texts.last { counts[$0] == highest }
  }

  /// Returns the usual bytes between key and value in a section.
  ///
  /// If the section has fewer than two values, or no separator is used by most of them, the first
  /// lines of the file decide.
  private static func usualSeparator(of pairs: [Line], in document: Document) -> [UInt8] {
    // Lines with an empty value are skipped: they may have no blank behind the colon, which
    // Proxmox VE needs before a value.
    let inSection = pairs.filter { !$0.value.isEmpty }.map { separator(of: $0, in: document) }
    if let usual = mostFrequent(inSection), inSection.count > 1 {
      let isUsedByMost = 2 * inSection.count(where: { $0 == usual }) > inSection.count
      if isUsedByMost { return usual }
    }
    let withValues = document.lines.lazy.filter { $0.kind == .pair && !$0.value.isEmpty }
    let firstLines = withValues.prefix(100)
    return mostFrequent(firstLines.map { separator(of: $0, in: document) }) ?? [.colon, .space]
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
    // The value is aligned if the name and its colon leave room for at least one blank.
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
    let lengthWithoutLineFeed = line.count - 1
    try ValueRoundTripCheck.check(value: value, lineLength: lengthWithoutLineFeed)
    return line
  }

  /// Returns the indentation of keys in a section, one step deeper than the line that opens it.
  static func indentation(inside section: Int, of document: Document) -> [UInt8] {
    guard let open = document.sections[section].openLine else { return [] }
    return document.indentation(of: document.lines[open]) + document.indentationStep
  }

  private static func separator(of line: Line, in document: Document) -> [UInt8] {
    let between = Array(document[line.name.upperBound..<line.value.lowerBound])
    // Anything longer than " : " is there to align values. Behind a name of another length it would
    // not align, so it is not copied.
    let isPlain = between.count <= 3 && between.contains(.colon)
    return isPlain ? between : [.colon, .space]
  }

  /// Returns the column at which all values start, if they are aligned on purpose.
  private static func valueColumn(of pairs: [Line]) -> Int? {
    // Behind names of equal length, values share a column without being aligned.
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
    var hasKeysInSections = false
    for line in lines where line.kind == .pair {
      guard let open = sections[line.section].openLine else { continue }
      hasKeysInSections = true
      let outer = indentation(of: lines[open])
      let inner = indentation(of: line)
      if inner.count > outer.count, inner.starts(with: outer) {
        return Array(inner.dropFirst(outer.count))
      }
    }
    return hasKeysInSections ? [] : [.tab]
  }
}
