/// Splits a line into statements by their form.
struct LineStatementSplitter {
  struct Token {
    enum Kind {
      /// `name {`, `}`, `key: value` and `# comment`.
      case open, close, pair, comment
      /// A name with nothing behind it, whose `{` may be on the next line.
      case name
    }

    let kind: Kind
    let range: Range<Int>
  }

  /// The parts in order; a name without a brace can only be the last one.
  private(set) var parts: [Token] = []

  /// The end of the line without the blanks at its end.
  let end: Int

  private let bytes: [UInt8]

  /// The offset of the next byte to read.
  private var position: Int

  /// True if corosync can't read the file: a brace in a value is then probably the end of a
  /// section.
  private let isBroken: Bool

  /// Creates a scanner for a line.
  ///
  /// `brace` is the offset of the `{` that starts the line, if its name is on an earlier line; nil
  /// otherwise.
  init(_ document: Document, _ line: Line, behind brace: Int?) {
    bytes = document.bytes
    isBroken = !document.isWellFormed
    var end = line.contentEnd
    while end > line.range.lowerBound, bytes[end - 1].isBlank { end -= 1 }
    self.end = end
    position = line.range.lowerBound
    if let brace {
      parts = [Token(kind: .open, range: brace..<brace + 1)]
      position = brace + 1
    }
  }

  /// Reads the line; returns false if a part of it is nothing that corosync knows.
  mutating func run() -> Bool {
    skipSeparators()
    while position < end {
      guard readPart() else { return false }
      skipSeparators()
    }
    return true
  }

  /// Reads one statement; returns false if it has none of the known forms.
  private mutating func readPart() -> Bool {
    switch bytes[position] {
    case .numberSign: add(.comment, from: position, to: end)
    case .closeBrace: add(.close, from: position, to: position + 1)
    default:
      let start = position
      let nameEnd = (start..<end).first { !Self.isLetter(bytes[$0]) } ?? end
      let next = (nameEnd..<end).first { !bytes[$0].isBlank } ?? end
      guard nameEnd > start else { return false }
      if next == end {
        add(.name, from: start, to: nameEnd)
      } else if bytes[next] == .openBrace {
        add(.open, from: start, to: next + 1)
      } else if bytes[next] == .colon {
        return readValue(of: start..<nameEnd, behind: next)
      } else {
        return false
      }
    }
    return true
  }

  /// Reads a value up to the next key or section, a closing brace or a semicolon behind a word.
  ///
  /// Returns false if the value has a `{` that opens no known section.
  private mutating func readValue(of name: Range<Int>, behind colon: Int) -> Bool {
    let text = String(decoding: bytes[name], as: UTF8.self)
    // Commands and secrets may contain keys, braces and semicolons as text.
    if text.hasPrefix("exec_") || Secrets.hides(text) {
      add(.pair, from: name.lowerBound, to: end)
      return true
    }
    let valueStart = colon + 1
    var valueEnd = valueStart
    position = valueStart
    while let word = nextWord() {
      // A comment stays with the value here; a later step of the correction moves it.
      if bytes[word.lowerBound] == .numberSign {
        valueEnd = end
        position = end
        break
      }
      if isBroken, bytes[word.lowerBound] == .closeBrace { break }
      let isFirstWord = valueEnd == valueStart
      if !isFirstWord, startsKey(word) || startsSection(word) { break }
      if bytes[word].contains(.openBrace) { return false }

      // The word belongs to the value, except for the `;` or `}` at its end, which are read next.
      let textEnd = endWithoutTerminators(of: word)
      if textEnd > word.lowerBound { valueEnd = textEnd }
      position = textEnd
      let hasTerminator = textEnd < word.upperBound
      if hasTerminator { break }
    }
    parts.append(Token(kind: .pair, range: name.lowerBound..<valueEnd))
    return true
  }

  private func endWithoutTerminators(of word: Range<Int>) -> Int {
    var textEnd = word.upperBound
    while textEnd > word.lowerBound, isTerminator(bytes[textEnd - 1]) { textEnd -= 1 }
    return textEnd
  }

  /// Returns true if a byte at the end of a word does not belong to the value.
  private func isTerminator(_ byte: UInt8) -> Bool {
    switch byte {
    case .semicolon: true
    case .closeBrace: isBroken
    default: false
    }
  }

  /// Returns the next run of bytes without blanks, but does not move ``position``.
  private func nextWord() -> Range<Int>? {
    guard let start = (position..<end).first(where: { !bytes[$0].isBlank }) else { return nil }
    let wordEnd = (start..<end).first { bytes[$0].isBlank } ?? end
    return start..<wordEnd
  }

  private func startsKey(_ word: Range<Int>) -> Bool {
    guard let colon = bytes.firstIndex(of: .colon, in: word) else { return false }
    return Self.isKey(String(decoding: bytes[word.lowerBound..<colon], as: UTF8.self))
  }

  /// True if some section of corosync has a key with this name.
  static func isKey(_ name: String) -> Bool {
    if names.contains(name) { return true }
    return name.hasPrefix("ring") && name.hasSuffix("_addr")
  }

  private func startsSection(_ word: Range<Int>) -> Bool {
    let nameEnd = word.first { !Self.isLetter(bytes[$0]) } ?? word.upperBound
    guard let next = (nameEnd..<end).first(where: { !bytes[$0].isBlank }),
      bytes[next] == .openBrace
    else { return false }
    return Document.sectionNames.contains(
      String(decoding: bytes[word.lowerBound..<nameEnd], as: UTF8.self))
  }

  private static let names = Set(
    Catalogue.keys.filter { $0.origin == .file && !$0.isWildcard }.map(\.name))

  private mutating func add(_ kind: Token.Kind, from start: Int, to end: Int) {
    parts.append(Token(kind: kind, range: start..<end))
    position = end
  }

  private mutating func skipSeparators() {
    while position < end {
      let endsStatement = bytes[position] == .semicolon && !parts.isEmpty
      guard bytes[position].isBlank || endsStatement else { return }
      position += 1
    }
  }

  /// True for a byte that can be part of the name of a key or section.
  static func isLetter(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || "_.-".utf8.contains(byte)
  }
}
