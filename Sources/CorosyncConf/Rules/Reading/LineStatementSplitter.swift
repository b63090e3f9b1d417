/// Splits a line into statements by their form.
struct LineStatementSplitter {
  struct Token {
    enum Kind { case open, close, pair, comment, name }

    let kind: Kind
    let range: Range<Int>
  }

  /// The parts in order; a name without a brace can only be the last one.
  private(set) var parts: [Token] = []

  /// The end of the line without the blanks at its end.
  let end: Int

  private let bytes: [UInt8]
  private var place: Int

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
    place = line.range.lowerBound
    if let brace {
      parts = [Token(kind: .open, range: brace..<brace + 1)]
      place = brace + 1
    }
  }

  /// Reads the line; returns false if a part of it is nothing that corosync knows.
  mutating func run() -> Bool {
    skipSeparators()
    while place < end {
      guard readPart() else { return false }
      skipSeparators()
    }
    return true
  }

  private mutating func readPart() -> Bool {
    switch bytes[place] {
    case .numberSign: add(.comment, from: place, to: end)
    case .closeBrace: add(.close, from: place, to: place + 1)
    default:
      let start = place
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

  /// Reads a value up to the next key, a closing brace or a semicolon behind a word.
  private mutating func readValue(of name: Range<Int>, behind colon: Int) -> Bool {
    let text = String(decoding: bytes[name], as: UTF8.self)
    // Commands and secrets may contain keys, braces and semicolons as text.
    if text.hasPrefix("exec_") || Secrets.hides(text) {
      add(.pair, from: name.lowerBound, to: end)
      return true
    }
    let valueStart = colon + 1
    var valueEnd = valueStart
    place = valueStart
    while let word = nextWord() {
      // A comment stays with the value here; a later step of the correction moves it.
      if bytes[word.lowerBound] == .numberSign {
        valueEnd = end
        place = end
        break
      }
      if isBroken, bytes[word.lowerBound] == .closeBrace { break }
      let isFirstWord = valueEnd == valueStart
      if !isFirstWord, startsKey(word) || startsSection(word) { break }
      if bytes[word].contains(.openBrace) { return false }

      place = word.upperBound
      while place > word.lowerBound, isTerminator(bytes[place - 1]) { place -= 1 }
      if place > word.lowerBound { valueEnd = place }
      let hasTerminator = place < word.upperBound
      if hasTerminator { break }
    }
    parts.append(Token(kind: .pair, range: name.lowerBound..<valueEnd))
    return true
  }

  /// Returns true if a byte at the end of a word does not belong to the value.
  private func isTerminator(_ byte: UInt8) -> Bool {
    switch byte {
    case .semicolon: true
    case .closeBrace: isBroken
    default: false
    }
  }

  private func nextWord() -> Range<Int>? {
    guard let start = (place..<end).first(where: { !bytes[$0].isBlank }) else { return nil }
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
    place = end
  }

  private mutating func skipSeparators() {
    while place < end {
      let endsStatement = bytes[place] == .semicolon && !parts.isEmpty
      guard bytes[place].isBlank || endsStatement else { return }
      place += 1
    }
  }

  static func isLetter(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || "_.-".utf8.contains(byte)
  }
}
