/// The secrets in a text, such as the value of `totem.key`.
///
/// This is the only place that decides what is a secret. It looks at the raw lines, and so finds
/// secrets in misspelt keys, in wrong sections, in comments and in lines that corosync can't read.
/// If in doubt, it hides too much rather than too little.
///
/// A secret is hidden where a user's text enters a message, so that the program's own words always
/// stay whole.
public struct Secrets: Sendable {
  /// The text that replaces a secret.
  public static let replacement = "(secret)"

  /// The length in bytes of the shortest part of a secret that is recognized in messages.
  private static let pieceLength = 6

  /// The highest number of parts to keep, so that a file full of secrets can't use up the memory.
  ///
  /// Real secrets have fewer parts than this.
  private static let pieceLimit = 1 << 16

  /// The parts of lines that are secrets, in order.
  private let ranges: [Range<Int>]

  /// Overlapping pieces of the secrets; each has ``pieceLength`` bytes, packed into one number.
  private let pieces: Set<UInt64>

  /// The ``pieces`` that are hidden in names and broken lines.
  ///
  /// Plain values are left out: `authkey: /etc/corosync/authkey` must not hide its own name.
  private var piecesOfNames: Set<UInt64> = []

  /// Finds the secrets in the content of a configuration file.
  ///
  /// Takes time linear in the number of bytes.
  public init(in bytes: [UInt8]) {
    var ranges: [Range<Int>] = []
    var isOpen = false
    var start = 0
    while start < bytes.count {
      let end = bytes.firstIndex(of: .lineFeed, in: start..<bytes.count) ?? bytes.count
      let line = bytes[start..<end]
      let secret = Self.start(in: line) ?? (isOpen ? Self.startOfRest(in: line) : nil)
      if let secret, secret < end { ranges.append(secret..<end) }
      // Between a key and its value there may be blank lines and comments.
      isOpen = secret != nil || (isOpen && Self.isBlankOrComment(line))
      start = end + 1
    }
    self.ranges = ranges
    let parts = ranges.map { range in
      let start = bytes[..<range.lowerBound].lastIndex(of: .lineFeed).map { $0 + 1 } ?? 0
      let line = bytes[start..<range.upperBound]
      return (
        texts: Self.parts(ofSecret: bytes[range], isComment: Self.isBlankOrComment(line)),
        isValue: line[..<range.lowerBound].contains(.colon) && !line.contains(.openBrace)
      )
    }
    pieces = Self.pieces(of: parts.lazy.flatMap(\.texts))
    piecesOfNames = Self.pieces(
      of: parts.lazy.flatMap { part in part.texts.filter { !part.isValue || !Self.isPlain($0) } })
  }

  /// Finds the secrets in a document.
  public init(in document: Document) { self.init(in: document.bytes) }

  /// Finds the secrets in the arguments of a command.
  public init(inCommand words: [String]) {
    ranges = []
    pieces = Self.pieces(
      of: zip(words, Self.starts(inCommand: words)).lazy.compactMap { word, start in
        start.map { Array(word.utf8)[$0...] }
      })
  }

  private static func pieces(of secrets: some Sequence<ArraySlice<UInt8>>) -> Set<UInt64> {
    var pieces: Set<UInt64> = []
    for secret in secrets where pieces.count < pieceLimit {
      // No message shows more than the first 512 bytes of a secret.
      forEachPiece(of: secret.prefix(512)) { _, piece in pieces.insert(piece) }
    }
    return pieces
  }

  /// Calls `use` for each part of ``pieceLength`` bytes, as a number, with the offset of its end.
  private static func forEachPiece(
    of bytes: some Collection<UInt8>, _ use: (_ end: Int, _ piece: UInt64) -> Void
  ) {
    let mask = UInt64(1) << UInt64(8 * pieceLength) - 1
    var piece: UInt64 = 0
    for (index, byte) in bytes.enumerated() {
      piece = (piece << 8 | UInt64(byte)) & mask
      if index + 1 >= pieceLength { use(index + 1, piece) }
    }
  }

  /// True if there is nothing to hide.
  package var isEmpty: Bool { ranges.isEmpty && pieces.isEmpty }

  /// Returns these secrets with those of another version of the text.
  ///
  /// If an edit removed the line in which a secret began, this version may still have its rest.
  package func including(_ other: Secrets) -> Secrets {
    var all = self
    all.piecesOfNames.formUnion(other.piecesOfNames)
    return all
  }

  /// The offset at which the secret in a line starts; nil if the line has none.
  ///
  /// `line` is the range of the line in the text.
  public func start(inLine line: Range<Int>) -> Int? {
    let index = ranges.prefixCount { $0.lowerBound < line.lowerBound }
    guard index < ranges.count, ranges[index].lowerBound < line.upperBound else { return nil }
    return ranges[index].lowerBound
  }

  /// Returns a line of the text with its secret replaced.
  public func hidden(inLine line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    guard let start = start(inLine: line.startIndex..<line.endIndex) else { return line }
    return line[..<start] + Array(Self.replacement.utf8)
  }

  /// Returns the whole text with its secrets replaced; a brace at the end of a line stays.
  package func hidden(inAll bytes: [UInt8]) -> [UInt8] {
    var result: [UInt8] = []
    var done = 0
    for range in ranges {
      result += bytes[done..<range.lowerBound] + Array(Self.replacement.utf8)
      let last = bytes[range].lastIndex { !$0.isBlank && $0 != .carriageReturn }
      if let last, [.openBrace, .closeBrace].contains(bytes[last]) { result.append(bytes[last]) }
      done = range.upperBound
    }
    return result + bytes[done...]
  }
}

// MARK: Text that enters a message

/// Returns a value from a file or an argument for a message: escaped, and without the secret of a
/// key that has slipped into it.
package func redacted(_ value: some Sequence<UInt8>) -> String {
  escaped(Secrets.hidden(inValue: Array(value)))
}

package func redacted(_ value: String) -> String { redacted(value.utf8) }

extension Secrets {
  /// Returns a value without the secret of a key that has slipped into it: `uno key: (secret)`.
  package static func hidden(inValue value: String) -> String {
    let bytes = value.utf8
    guard canHaveSecret(bytes.span) else { return value }
    return String(decoding: hidden(inValue: Array(bytes)), as: UTF8.self)
  }

  fileprivate static func hidden(inValue value: [UInt8]) -> [UInt8] {
    guard let start = start(in: value[...], isStatement: false), start < value.count else {
      return value
    }
    return Array(value[..<start]) + replacement.utf8
  }

  /// Returns a name, a path or a part of a broken line of the text for a message: escaped, and
  /// without secrets.
  ///
  /// Unlike a value, such a text can be the rest of a secret that began before it.
  package func redacted(_ name: some Sequence<UInt8>) -> String {
    let name = Self.hidden(inValue: Array(name))
    return escaped(Self.replacing(Self.places(of: piecesOfNames, in: name), in: name))
  }

  package func redacted(_ name: String) -> String { redacted(name.utf8) }

  /// True if a value in the text must not be shown, because of its key or of the lines above it.
  package func hides(_ value: some Collection<UInt8>, ofKey key: String) -> Bool {
    Self.hides(key, value: value) || !Self.places(of: piecesOfNames, in: Array(value)).isEmpty
  }

  /// Returns a message of another program about the text, such as a line of corosync's log, with
  /// all parts of its secrets replaced.
  ///
  /// A part that consists of plain words (see `isPlain`) stays, because it is probably that
  /// program's own text. It is still replaced if it is in quotes or follows the name of a secret.
  public func hidden(in message: String) -> String {
    let bytes = Array(message.utf8)
    var seen = 0
    var isQuoted = false
    let places = Self.places(of: pieces, in: bytes).filter { range in
      for byte in bytes[seen..<range.lowerBound] where byte == UInt8(ascii: "\"") {
        isQuoted.toggle()
      }
      seen = range.lowerBound
      return isQuoted || !Self.isPlain(bytes[range]) || Self.isNamed(range, in: bytes)
    }
    return String(decoding: Self.replacing(places, in: bytes), as: UTF8.self)
  }

  /// The parts of a text that consist of some pieces, in order.
  private static func places(of pieces: Set<UInt64>, in text: [UInt8]) -> [Range<Int>] {
    if pieces.isEmpty { return [] }
    var found: [Range<Int>] = []
    forEachPiece(of: text) { end, piece in
      guard pieces.contains(piece) else { return }
      let start = end - pieceLength
      if let last = found.last, last.upperBound >= start {
        found[found.count - 1] = last.lowerBound..<end
      } else {
        found.append(start..<end)
      }
    }
    return found
  }

  private static func replacing(_ places: [Range<Int>], in text: [UInt8]) -> [UInt8] {
    var result: [UInt8] = []
    var done = 0
    for place in places {
      result += text[done..<place.lowerBound] + replacement.utf8
      done = place.upperBound
    }
    return result + text[done...]
  }

  /// True if a part of a message follows the name of a secret on its line.
  private static func isNamed(_ range: Range<Int>, in message: [UInt8]) -> Bool {
    let line = message[max(0, range.lowerBound - 64)..<range.upperBound]
    return start(in: line, isStatement: false).map { $0 >= range.lowerBound } ?? false
  }
}

// MARK: The raw line

extension Secrets {
  /// The offset at which the value of a secret key starts; nil if the line has no such key.
  ///
  /// If the value is missing, this is the end of the line.
  ///
  /// The first word of a statement is enough if it looks like the name of a secret. Any other word
  /// counts in two cases: it looks like such a name and a colon or an equals sign follows, or it is
  /// exactly such a name and the next word is not plain.
  private static func start(in line: ArraySlice<UInt8>, isStatement: Bool? = nil) -> Int? {
    guard canHaveSecret(line.span) else { return nil }
    if line.contains(0) {
      // In UTF-16 each letter has a NUL beside it.
      let letters = line.filter { $0 != 0 }
      return start(in: letters[...], isStatement: isStatement).map { _ in line.startIndex }
    }
    var isKey = isStatement ?? (line.first { !$0.isBlank } != .numberSign)
    var position = line.startIndex
    while let start = line[position...].firstIndex(where: isLetter) {
      let end = line[start...].firstIndex { !isLetter($0) } ?? line.endIndex
      let value = line[end...].firstIndex { !separators.contains($0) } ?? line.endIndex
      let isAssigned = line[end..<value].contains { $0 == .colon || $0 == UInt8(ascii: "=") }
      let name = line[start..<end]
      // "/etc/corosync/authkey: No such file" is a sentence about a path.
      let endsPath =
        !isKey && line[..<start].last == UInt8(ascii: "/")
        && line[..<start].dropLast().last?.isAlphanumeric == true
      if isKey || isAssigned, isSecret(name: name) {
        if !endsPath || !isPlain(line[value...].prefix(256)) { return value }
      }
      if end < value, names.contains(where: { name.elementsEqual($0.utf8) }),
        !isPlain(line[value...].prefix { !$0.isBlank })
      {
        return value
      }
      isKey = false
      position = end
    }
    return nil
  }

  /// True if a line has the letter `k` or `y`.
  ///
  /// Every name that counts as the name of a secret has one of them, so other lines can be skipped.
  private static func canHaveSecret(_ line: Span<UInt8>) -> Bool { !otherBytes.containsAll(line) }

  private static let otherBytes = ByteSet { !"kKyY".utf8.contains($0) }

  /// The offset at which a line continues the secret above it, as after a line wrap; nil if the
  /// line does not continue it.
  ///
  /// Such a line is a single word without a colon or brace, or its first word is not plain and so
  /// can't be the name of a key.
  private static func startOfRest(in line: ArraySlice<UInt8>) -> Int? {
    let words = line.split { $0.isBlank || $0 == .carriageReturn || $0 == .numberSign }
    guard let word = words.first, word.contains(where: isLetter) else { return nil }
    if !isPlain(word.prefix { $0 != .colon }) { return word.startIndex }
    let isAlone = words.count == 1 && !isBlankOrComment(line)
    guard isAlone else { return nil }
    let hasSyntax = word.contains { [.colon, .openBrace, .closeBrace].contains($0) }
    return hasSyntax ? nil : word.startIndex
  }

  private static func isBlankOrComment(_ line: ArraySlice<UInt8>) -> Bool {
    [nil, .numberSign].contains(line.first { !$0.isBlank && $0 != .carriageReturn })
  }

  /// True if a text has only words and small numbers.
  ///
  /// Sentences, paths, addresses and names of keys are plain; secrets hardly ever are.
  private static func isPlain(_ text: some Collection<UInt8>) -> Bool {
    text.allSatisfy { $0 < 0x80 }
      && text.split { !$0.isAlphanumeric }.allSatisfy { word in
        let rest = word.drop(while: \.isDigit)
        let letters = rest.prefix { !$0.isDigit }
        let end = rest.dropFirst(letters.count)
        return word.count - rest.count <= 5 && end.count <= 5 && end.allSatisfy(\.isDigit)
          && letters.count <= 14 && letters.dropFirst().allSatisfy { $0 >= UInt8(ascii: "a") }
      }
  }

  /// The parts of a secret's line that are hidden in messages.
  ///
  /// Plain words are not hidden if they are in a comment or follow a second key on the line.
  private static func parts(
    ofSecret secret: ArraySlice<UInt8>, isComment: Bool
  ) -> [ArraySlice<UInt8>] {
    let words = secret.split { $0 <= .space }
    let next =
      isComment ? 0 : words.dropFirst().firstIndex { $0.last == .colon && isPlain($0) }
    guard let next else { return [secret] }
    let rest = words[next...].filter { !isPlain($0) }
    return next == 0 ? rest : [secret[..<words[next].startIndex]] + rest
  }

  /// The bytes that can be between a key and its value, including those of a no-break space.
  private static let separators = Array(" \t:=>;{\"'\u{A0}".utf8)

  /// True if a byte can be part of a key or its path.
  private static func isLetter(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || byte == UInt8(ascii: "_") || byte == UInt8(ascii: ".")
  }
}

// MARK: Names

extension Secrets {
  /// The names of all keys whose values are secrets.
  static let names = ["key"]

  /// True if the value of a key must not be shown.
  ///
  /// `key` is the name of the key, with or without its path. `value` is its text in the file; the
  /// result is also true if that text contains a secret key.
  public static func hides(_ key: some StringProtocol, value: some Sequence<UInt8> = []) -> Bool {
    start(in: (Array(key.utf8) + [.colon] + value)[...]) != nil
  }

  /// True if the name of a key ends like that of a secret, or is one letter away from it.
  private static func isSecret(name: ArraySlice<UInt8>) -> Bool {
    let start = name.lastIndex(of: UInt8(ascii: ".")).map { $0 + 1 } ?? name.startIndex
    let word = name[start...]
    guard canHaveSecret(word.span) else { return false }
    return names.contains { secret in
      let secret = secret.utf8
      if word.suffix(secret.count).elementsEqual(secret, by: { $0.lowercased == $1 }) {
        return true
      }
      return abs(word.count - secret.count) <= 1
        && EditDistance.between(word.map(\.lowercased), Array(secret), limit: EditDistance.unit)
          != nil
    }
  }

  /// Returns the words of a command with the values of secret keys replaced, both in
  /// `totem.key VALUE` and in `totem.key=VALUE`.
  public static func hidden(inCommand words: [String]) -> [String] {
    zip(words, starts(inCommand: words)).map { word, start in
      guard let start else { return word }
      return String(decoding: Array(word.utf8)[..<start], as: UTF8.self) + replacement
    }
  }

  /// True for words such as `-y`, `--` and `--format=json`; a secret can begin with a dash, too.
  private static func looksLikeOption(_ word: String) -> Bool {
    let name = word.utf8.prefix { $0 != UInt8(ascii: "=") }
    let isPlain = name.allSatisfy { "-abcdefghijklmnopqrstuvwxyz".utf8.contains($0) }
    return isPlain && (word.hasPrefix("--") || word.utf8.count <= 3)
  }

  /// The offset at which the secret in each word starts; nil if the word has none.
  private static func starts(inCommand words: [String]) -> [Int?] {
    let isSet = words.contains("set")
    var isValue = false
    var hasOptions = true
    return words.map { word in
      if hasOptions, word.hasPrefix("-"), !isValue || looksLikeOption(word) {
        hasOptions = word != "--"
        return nil
      }
      if isValue { return 0 }
      let bytes = Array(word.utf8)
      let isName = bytes.last.map(isLetter) ?? false && !bytes.contains(UInt8(ascii: "/"))
      let start =
        start(in: bytes[...], isStatement: false)
        ?? (isName && isSecret(name: bytes.split { !isLetter($0) }.last ?? []) ? bytes.count : nil)
      // `set` takes all words after the key as its value; other commands take several keys.
      isValue = isSet && start == bytes.count
      return start == bytes.count ? nil : start
    }
  }
}

extension Sourced<String> {
  /// The value for an output, without the secret of a key that has slipped into it.
  package var withoutSecret: String { Secrets.hidden(inValue: value) }
}

extension ConfigurationPath {
  /// The path for a message; a typed path or a selector can have a secret in it.
  package var label: String { Secrets.hidden(inValue: description) }
}
