/// Finds lines with more than one statement, and braces on lines of their own.
///
/// corosync needs `name {`, `key: value` and `}` on a line each; other formats don't.
struct CrowdedLineFinder {
  private let document: Document

  /// The blanks for one level of indentation.
  private let step: [UInt8]
  private lazy var secrets = Secrets(in: document)
  private var faults: [CorrectedLayout.Fault] = []

  /// The offset of the brace that opens a section whose name is on a line above.
  private var joinedBrace: Int?

  static func faults(in document: Document) -> [CorrectedLayout.Fault] {
    var lines = CrowdedLineFinder(document)
    for (index, line) in document.lines.enumerated() where mayHaveSeveral(line, in: document) {
      lines.read(index)
    }
    return lines.faults
  }

  private init(_ document: Document) {
    self.document = document
    let indents = document.lines.lazy.map { document[$0.content].prefix(while: \.isBlank) }
    step = indents.first { !$0.isEmpty }.map { Array($0) } ?? [.space, .space]
  }

  private mutating func read(_ index: Int) {
    let line = document.lines[index]
    let brace = joinedBrace
    joinedBrace = nil
    guard line.range.count <= FileSizeLimit.correctedLine else { return }
    var scanner = LineStatementSplitter(document, line, behind: brace)
    guard scanner.run() else { return }
    let parts = scanner.parts
    if let last = parts.last, last.kind == .name {
      guard let brace = braceBelow(index) else { return }
      joinedBrace = brace
      let name = secrets.redacted(document[last.range])
      faults.append(
        CorrectedLayout.Fault(
          kind: .braceOnOwnLine, range: last.range,
          message: "\"{\" must be on the same line as \"\(name)\"",
          edits: [SourceEdit(range: last.range.upperBound..<brace + 1, replacement: " {".utf8)]))
    }
    let edits = edits(parts, scanner.end, line)
    guard !edits.isEmpty, let first = parts.first, let last = parts.last else { return }
    let message =
      if parts.count > 1 {
        "\"name {\", \"key: value\", \"}\" and a comment each need a line of their own"
      } else {
        "\";\" does not end a statement in corosync.conf, and is read as part of the line; remove "
          + "it"
      }
    faults.append(
      CorrectedLayout.Fault(
        kind: parts.count > 1 ? .statementsOnOneLine : .semicolon,
        range: first.range.lowerBound..<last.range.upperBound,
        message: message, edits: edits))
  }

  /// Returns true if a line can have more than one statement.
  ///
  /// In a file that corosync can read, these are only lines with a semicolon at their end, or with
  /// a colon in their value. One word with colons, such as an IPv6 address, is a single value.
  private static func mayHaveSeveral(_ line: Line, in document: Document) -> Bool {
    if !document.isWellFormed { return !line.isBlankOrComment }
    guard line.kind == .pair, let last = line.value.last else { return false }
    if document.bytes[last] == .semicolon { return true }
    guard document.bytes.firstIndex(of: .colon, in: line.value) != nil else { return false }
    return document[line.name].first == .closeBrace || document[line.value].contains { $0.isBlank }
  }

  /// Returns the position of the `{` with which the next non-blank line starts; nil if it starts
  /// otherwise.
  private func braceBelow(_ index: Int) -> Int? {
    let next = document.lines[(index + 1)...].first { $0.kind != .blank }
    guard let next, let first = document[next.content].firstIndex(where: { !$0.isBlank }),
      document.bytes[first] == .openBrace
    else { return nil }
    return first
  }

  /// Returns edits that put each part on a line of its own and remove what follows the last one.
  private func edits(_ parts: [LineStatementSplitter.Token], _ end: Int, _ line: Line)
    -> [SourceEdit]
  {
    let indent = Array(document[line.content].prefix(while: \.isBlank))
    var depth = 0
    var edits: [SourceEdit] = []
    for (part, next) in zip(parts, parts.dropFirst()) {
      if part.kind == .open { depth += 1 }
      if next.kind == .close { depth -= 1 }
      // A limit to the indentation: deeply nested sections must not make long lines.
      let blanks =
        if depth < 0 {
          Array(indent.dropLast(step.count * -depth))
        } else {
          indent + [UInt8](repeatElement(step, count: min(depth, 4)).joined())
        }
      edits.append(
        SourceEdit(
          range: part.range.upperBound..<next.range.lowerBound,
          replacement: document.end(of: line) + blanks))
    }
    if let last = parts.last, last.range.upperBound < end {
      edits.append(.remove(last.range.upperBound..<end))
    }
    return edits
  }
}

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
    var last = colon + 1
    place = last
    while let word = nextWord() {
      if bytes[word.lowerBound] == .numberSign {
        last = end
        place = end
        break
      }
      let isFirst = last == colon + 1
      if isBroken && bytes[word.lowerBound] == .closeBrace { break }
      if !isFirst, startsKey(word) || startsSection(word) { break }
      if bytes[word].contains(.openBrace) { return false }
      place = (word.reversed().first { !isEnd(bytes[$0]) } ?? word.lowerBound - 1) + 1
      if place > word.lowerBound { last = place }
      if place < word.upperBound { break }
    }
    parts.append(Token(kind: .pair, range: name.lowerBound..<last))
    return true
  }

  /// Returns true if a byte at the end of a word does not belong to the value.
  private func isEnd(_ byte: UInt8) -> Bool {
    byte == .semicolon || (isBroken && byte == .closeBrace)
  }

  private func nextWord() -> Range<Int>? {
    guard let start = (place..<end).first(where: { !bytes[$0].isBlank }) else { return nil }
    return start..<((start..<end).first { bytes[$0].isBlank } ?? end)
  }

  private func startsKey(_ word: Range<Int>) -> Bool {
    guard let colon = bytes.firstIndex(of: .colon, in: word) else { return false }
    return Self.isKey(String(decoding: bytes[word.lowerBound..<colon], as: UTF8.self))
  }

  /// True if some section of corosync has a key with this name.
  static func isKey(_ name: String) -> Bool {
    names.contains(name) || (name.hasPrefix("ring") && name.hasSuffix("_addr"))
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
    while place < end, bytes[place].isBlank || (bytes[place] == .semicolon && !parts.isEmpty) {
      place += 1
    }
  }

  static func isLetter(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || "_.-".utf8.contains(byte)
  }
}
