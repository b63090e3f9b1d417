import CorosyncConf

/// A position in a text as editors count it: line and column, both from 0.
///
/// The column counts code units of the encoding that was agreed with the editor.
struct LSPPosition: Codable, Sendable, Hashable {
  let line: Int
  let character: Int
}

/// A part of a text, from `start` up to but not including `end`.
struct LSPRange: Codable, Sendable, Hashable {
  let start: LSPPosition
  let end: LSPPosition
}

/// A text in an editor, which converts between byte offsets and the editor's positions.
struct EditorText: Sendable {
  /// The encoding whose units count positions in a line.
  enum Encoding: String, Sendable {
    case utf8 = "utf-8"
    case utf16 = "utf-16"
  }

  let encoding: Encoding
  private(set) var bytes: [UInt8]

  /// The offset of each line's start; a line ends with `\n`, `\r\n` or `\r`.
  private var starts: [Int]

  init(_ text: String, _ encoding: Encoding) {
    self.encoding = encoding
    bytes = Array(text.utf8)
    starts = [0] + Self.starts(in: bytes, 0..<bytes.count)
  }

  /// Returns the starts of the lines that follow a line end within a range.
  private static func starts(in bytes: [UInt8], _ range: Range<Int>) -> [Int] {
    range.filter { index in
      switch bytes[index] {
      case .lineFeed: true
      case .carriageReturn: index + 1 == bytes.count || bytes[index + 1] != .lineFeed
      default: false
      }
    }.map { $0 + 1 }
  }

  /// Replaces a part of the text, or all of it if `range` is nil.
  ///
  /// Only the lines around the change are read again.
  mutating func replace(_ range: LSPRange?, with text: String) {
    guard let range else {
      self = EditorText(text, encoding)
      return
    }
    let start = offset(of: range.start)
    let end = max(start, offset(of: range.end))
    // Start one line earlier: if that line ends with `\r`, a `\n` at the start of the change forms
    // one line end with it.
    let firstLine = max(lineIndex(at: start) - 1, 0)
    let lineAfter = lineIndex(at: end) + 1
    let endOfLastLine = lineAfter < starts.count ? starts[lineAfter] : bytes.count

    let growth = text.utf8.count - (end - start)
    bytes.replaceSubrange(start..<end, with: text.utf8)

    // Each line end in the changed lines gives the start of the next line. These replace the starts
    // behind that of `firstLine`, up to and including that of `lineAfter`.
    let changedLines = starts[firstLine]..<endOfLastLine + growth
    let newStarts = Self.starts(in: bytes, changedLines)
    let outdated = firstLine + 1..<min(lineAfter + 1, starts.count)
    starts.replaceSubrange(outdated, with: newStarts)

    // All later lines have only moved.
    for later in starts.indices.dropFirst(outdated.lowerBound + newStarts.count) {
      starts[later] += growth
    }
  }

  // MARK: Places

  /// Returns the index of the line that contains the byte at an offset.
  private func lineIndex(at offset: Int) -> Int {
    starts.prefixCount { $0 <= offset } - 1
  }

  /// Returns the bytes of a line without its newline; an empty range at the end for a line that the
  /// text doesn't have.
  func line(_ number: Int) -> Range<Int> {
    guard starts.indices.contains(number) else { return bytes.count..<bytes.count }
    let start = starts[number]
    var end = number + 1 < starts.count ? starts[number + 1] : bytes.count
    while end > start, bytes[end - 1] == .lineFeed || bytes[end - 1] == .carriageReturn { end -= 1 }
    return start..<end
  }

  /// Returns the offset of a position.
  ///
  /// A position after the end of a line counts as the end of that line, and a position within a
  /// character as the start of that character.
  func offset(of position: LSPPosition) -> Int {
    let line = line(position.line)
    var offset = line.lowerBound
    var unitsLeft = max(position.character, 0)
    while offset < line.upperBound {
      let length = Self.length(ofCharacter: bytes[offset])
      // A character of four bytes is two UTF-16 units.
      let utf16Length = length == 4 ? 2 : 1
      unitsLeft -= encoding == .utf8 ? length : utf16Length
      if unitsLeft < 0 { return offset }
      offset += length
    }
    return offset
  }

  /// Returns the number of bytes in a character, by its first byte.
  private static func length(ofCharacter byte: UInt8) -> Int {
    switch byte {
    case ..<0x80: 1
    case ..<0xE0: 2
    case ..<0xF0: 3
    default: 4
    }
  }

  func position(of offset: Int) -> LSPPosition {
    let line = lineIndex(at: offset)
    let before = bytes[starts[line]..<offset]
    if encoding == .utf8 { return LSPPosition(line: line, character: before.count) }
    var count = 0
    for byte in before where !UTF8.isContinuation(byte) {
      // A character of four bytes is two UTF-16 units.
      count += Self.length(ofCharacter: byte) == 4 ? 2 : 1
    }
    return LSPPosition(line: line, character: count)
  }

  func range(_ range: Range<Int>) -> LSPRange {
    LSPRange(start: position(of: range.lowerBound), end: position(of: range.upperBound))
  }
}
