/// The secrets in a text, such as the value of `totem.key`.
///
/// Only this type decides what is a secret. It looks at the raw lines, and so finds secrets in
/// misspelt keys, in wrong sections, in comments and in lines that corosync can't read.
/// If in doubt, it hides too much rather than too little.
///
/// A secret is hidden where a user's text enters a message, so that the program's own words always
/// stay whole.
public struct Secrets: Sendable {
  /// The text that replaces a secret.
  public static let replacement = "(secret)"

  /// The parts of lines that are secrets, in order.
  private let ranges: [Range<Int>]

  /// Fragments of all secrets, which are searched for in the messages of other programs.
  private let piecesInMessages: SecretPieces

  /// Fragments that are searched for in names and broken lines of the file itself.
  ///
  /// A secret that is wrapped over several lines can end up there. Values of ordinary words, such
  /// as paths, are not among these fragments.
  private var piecesInNames = SecretPieces()

  /// Finds the secrets in the content of a configuration file.
  ///
  /// Takes time linear in the number of bytes.
  public init(in bytes: [UInt8]) {
    let secrets = SecretInFile.all(in: bytes)
    ranges = secrets.map(\.range)
    piecesInMessages = SecretPieces(of: secrets.lazy.flatMap(\.parts))
    piecesInNames = SecretPieces(of: secrets.lazy.flatMap(\.partsHiddenInNames))
  }

  /// Finds the secrets in a document.
  public init(in document: Document) { self.init(in: document.bytes) }

  /// Finds the secrets in the arguments of a command.
  public init(inCommand words: [String]) {
    let starts = SecretArgumentScanner.startsOfSecrets(in: words)
    let secrets = zip(words, starts).lazy.compactMap { word, start in
      start.map { Array(word.utf8)[$0...] }
    }
    ranges = []
    piecesInMessages = SecretPieces(of: secrets)
  }

  /// True if there is nothing to hide.
  package var isEmpty: Bool { ranges.isEmpty && piecesInMessages.isEmpty }

  /// Returns these secrets, which then also hide those of another version of the text in names.
  ///
  /// An edit may have removed the first line of a wrapped secret. Only the other version then shows
  /// that the remaining lines are secret.
  package func including(_ other: Secrets) -> Secrets {
    var all = self
    all.piecesInNames.formUnion(other.piecesInNames)
    return all
  }

  /// The offset at which the secret in a line starts; nil if the line has none.
  ///
  /// `line` is the range of the line in the text.
  public func start(inLine line: Range<Int>) -> Int? {
    // The first secret that starts in this line or later.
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
    var copiedUpTo = 0
    for range in ranges {
      result += bytes[copiedUpTo..<range.lowerBound] + Array(Self.replacement.utf8)
      let lastVisible = bytes[range].last { !$0.isBlank && $0 != .carriageReturn }
      if let lastVisible, lastVisible == .openBrace || lastVisible == .closeBrace {
        result.append(lastVisible)
      }
      copiedUpTo = range.upperBound
    }
    return result + bytes[copiedUpTo...]
  }
}

// MARK: Text that enters a message

/// Returns a value from a file or an argument for a message, escaped and without secrets.
///
/// A value contains a secret if two lines were joined by mistake, as in `name: uno key: 8fQz3k`.
package func redacted(_ value: some Sequence<UInt8>) -> String {
  escaped(Secrets.hidden(inValue: Array(value)))
}

package func redacted(_ value: String) -> String { redacted(value.utf8) }

extension Secrets {
  /// Returns a value in which all that follows the name of a secret key is replaced.
  ///
  /// `uno key: 8fQz3k` becomes `uno key: (secret)`.
  package static func hidden(inValue value: String) -> String {
    let bytes = value.utf8
    guard SecretKeyName.mayOccur(in: bytes.span) else { return value }
    return String(decoding: hidden(inValue: Array(bytes)), as: UTF8.self)
  }

  fileprivate static func hidden(inValue value: [UInt8]) -> [UInt8] {
    let start = SecretKeyScanner.startOfValue(in: value[...], as: .freeText)
    guard let start, start < value.count else { return value }
    return Array(value[..<start]) + replacement.utf8
  }

  /// Returns a name, a path or a part of a broken line of the text for a message: escaped, and
  /// without secrets.
  ///
  /// Unlike a value, such a text can be the rest of a secret that began before it.
  package func redacted(_ name: some Sequence<UInt8>) -> String {
    let name = Self.hidden(inValue: Array(name))
    return escaped(Self.replacing(piecesInNames.ranges(in: name), in: name))
  }

  package func redacted(_ name: String) -> String { redacted(name.utf8) }

  /// True if a value must not be shown: its key is secret, or it contains a fragment of a secret.
  package func hides(_ value: some Collection<UInt8>, ofKey key: String) -> Bool {
    Self.hides(key, value: value) || !piecesInNames.ranges(in: Array(value)).isEmpty
  }

  /// Returns a message of another program about the text, such as a line of corosync's log, with
  /// all parts of its secrets replaced.
  ///
  /// A part that consists of ordinary words and small numbers stays, because it is probably that
  /// program's own text. It is still replaced if it is in quotes or follows the name of a secret.
  public func hidden(in message: String) -> String {
    let bytes = Array(message.utf8)
    var secrets: [Range<Int>] = []
    var quoteCount = 0
    var countedUpTo = 0
    for range in piecesInMessages.ranges(in: bytes) {
      quoteCount += bytes[countedUpTo..<range.lowerBound].count { $0 == UInt8(ascii: "\"") }
      countedUpTo = range.lowerBound
      let isQuoted = !quoteCount.isMultiple(of: 2)
      if isQuoted || !bytes[range].isPlainText || Self.followsSecretKey(range, in: bytes) {
        secrets.append(range)
      }
    }
    return String(decoding: Self.replacing(secrets, in: bytes), as: UTF8.self)
  }

  private static func replacing(_ places: [Range<Int>], in text: [UInt8]) -> [UInt8] {
    var result: [UInt8] = []
    var copiedUpTo = 0
    for place in places {
      result += text[copiedUpTo..<place.lowerBound] + replacement.utf8
      copiedUpTo = place.upperBound
    }
    return result + text[copiedUpTo...]
  }

  /// True if a part of a message is the value of a secret key in the 64 bytes before it.
  private static func followsSecretKey(_ range: Range<Int>, in message: [UInt8]) -> Bool {
    let context = message[max(0, range.lowerBound - 64)..<range.upperBound]
    guard let valueStart = SecretKeyScanner.startOfValue(in: context, as: .freeText) else {
      return false
    }
    return valueStart >= range.lowerBound
  }
}

// MARK: Keys and commands

extension Secrets {
  /// True if the value of a key must not be shown.
  ///
  /// `key` is the name of the key, with or without its path. `value` is its text in the file; the
  /// result is also true if that text contains a secret key.
  public static func hides(_ key: some StringProtocol, value: some Sequence<UInt8> = []) -> Bool {
    let line = Array(key.utf8) + [.colon] + value
    return SecretKeyScanner.startOfValue(in: line[...], as: .lineOfFile) != nil
  }

  /// Returns the words of a command with the values of secret keys replaced, both in
  /// `totem.key VALUE` and in `totem.key=VALUE`.
  public static func hidden(inCommand words: [String]) -> [String] {
    zip(words, SecretArgumentScanner.startsOfSecrets(in: words)).map { word, start in
      guard let start else { return word }
      return String(decoding: Array(word.utf8)[..<start], as: UTF8.self) + replacement
    }
  }
}

extension Sourced<String> {
  /// The value for an output, in which all that follows the name of a secret key is replaced.
  package var withoutSecret: String { Secrets.hidden(inValue: value) }
}

extension ConfigurationPath {
  /// The path for a message; a typed path or a selector can have a secret in it.
  package var label: String { Secrets.hidden(inValue: description) }
}

// MARK: Files that get a secret

extension Secrets {
  /// True if a content has a secret that the content before it lacks; `old` is empty for a new file.
  ///
  /// The plain words of a comment are no secret here, and neither is one that is hidden already.
  package static func areAdded(by new: [UInt8], to old: [UInt8] = []) -> Bool {
    let words = wordsOfSecrets(in: new)
    return !words.isEmpty && !words.isSubset(of: wordsOfSecrets(in: old))
  }

  private static func wordsOfSecrets(in bytes: [UInt8]) -> Set<ArraySlice<UInt8>> {
    let readable = SecretInFile.all(in: bytes).filter { secret in
      bytes[secret.range].firstRange(of: replacement.utf8) == nil
    }
    return Set(readable.flatMap(\.parts).flatMap { part in part.split { $0 <= .space } })
  }
}
