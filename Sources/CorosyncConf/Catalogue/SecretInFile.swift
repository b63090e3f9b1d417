/// A secret in a configuration file; it reaches from its first byte to the end of its line.
struct SecretInFile {
  /// What the lines above mean for the next line.
  private enum ScanState {
    /// Only a secret key starts a secret.
    case outsideSecret

    /// The last line with content had a secret key or a secret. The next one may have the value,
    /// or the rest of it after a line wrap.
    case afterSecret
  }

  /// The offsets of the secret in the file.
  let range: Range<Int>

  /// The parts of the secret that are hidden in the messages of other programs.
  let parts: [ArraySlice<UInt8>]

  /// True if the line has the form `key: value`.
  private let isValueOfKey: Bool

  /// The ``parts`` that are also hidden in names and broken lines.
  ///
  /// Plain values are left out: `authkey: /etc/corosync/authkey` must not hide its own name.
  var partsHiddenInNames: [ArraySlice<UInt8>] {
    isValueOfKey ? parts.filter { !$0.isPlainText } : parts
  }

  /// Returns the secrets of a file, in order; takes time linear in the number of bytes.
  static func all(in bytes: [UInt8]) -> [SecretInFile] {
    var secrets: [SecretInFile] = []
    var state = ScanState.outsideSecret
    var lineStart = 0
    while lineStart < bytes.count {
      let lineEnd = bytes.firstIndex(of: .lineFeed, in: lineStart..<bytes.count) ?? bytes.count
      let line = bytes[lineStart..<lineEnd]
      if let start = startOfSecret(in: line, state) {
        let isValueMissing = start == lineEnd
        if !isValueMissing { secrets.append(SecretInFile(from: start, in: line)) }
        state = .afterSecret
      } else if state == .afterSecret, !isBlankOrComment(line) {
        state = .outsideSecret
      }
      lineStart = lineEnd + 1
    }
    return secrets
  }

  private init(from start: Int, in line: ArraySlice<UInt8>) {
    let secret = line[start...]
    range = start..<line.endIndex
    parts = Self.parts(of: secret, isInComment: Self.isBlankOrComment(line))
    isValueOfKey = line[..<start].contains(.colon) && !line.contains(.openBrace)
  }

  private static func startOfSecret(in line: ArraySlice<UInt8>, _ state: ScanState) -> Int? {
    if let value = SecretKeyScanner.startOfValue(in: line, as: .lineOfFile) { return value }
    switch state {
    case .outsideSecret: return nil
    case .afterSecret: return startOfContinuation(in: line)
    }
  }

  /// Returns the offset at which a line continues the secret above it; nil if it does not.
  private static func startOfContinuation(in line: ArraySlice<UInt8>) -> Int? {
    let words = line.split { $0.isBlank || $0 == .carriageReturn || $0 == .numberSign }
    guard let word = words.first, word.contains(where: \.isOfKeyPath) else { return nil }

    let canBeKey = word.prefix { $0 != .colon }.isPlainText
    guard canBeKey else { return word.startIndex }

    // A plain word continues the secret only if it stands alone, and is no statement.
    guard words.count == 1, !isBlankOrComment(line) else { return nil }
    let isStatement = word.contains { $0 == .colon || $0 == .openBrace || $0 == .closeBrace }
    return isStatement ? nil : word.startIndex
  }

  private static func isBlankOrComment(_ line: ArraySlice<UInt8>) -> Bool {
    let firstVisible = line.first { !$0.isBlank && $0 != .carriageReturn }
    return firstVisible == nil || firstVisible == .numberSign
  }

  /// Returns a secret without the plain words of a comment, or of a second key on the same line.
  private static func parts(of secret: ArraySlice<UInt8>, isInComment: Bool) -> [ArraySlice<UInt8>]
  {
    let words = secret.split { $0 <= .space }
    if isInComment { return words.filter { !$0.isPlainText } }

    let secondKey = words.dropFirst().firstIndex { word in word.last == .colon && word.isPlainText }
    guard let secondKey else { return [secret] }
    let value = secret[..<words[secondKey].startIndex]
    return [value] + words[secondKey...].filter { !$0.isPlainText }
  }
}
