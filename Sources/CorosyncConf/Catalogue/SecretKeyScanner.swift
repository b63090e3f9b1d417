/// Finds a secret key in one raw line, even if it is misspelt or corosync can't parse the line.
struct SecretKeyScanner {
  /// The kind of text that is scanned.
  enum TextKind {
    /// A line of a configuration file, whose first word is a key unless the line is a comment.
    case lineOfFile

    /// A value, a message or an argument, in which no word is known to be a key.
    case freeText
  }

  /// What the position of a word says about it.
  private enum WordRole {
    /// The first word of a statement.
    case key

    /// Any other word; it may be part of a sentence.
    case prose
  }

  /// A word, and the separators between it and what would be its value.
  private struct Word {
    let name: Range<Int>
    let separators: Range<Int>

    var valueStart: Int { separators.upperBound }
  }

  /// The bytes that can be between a key and its value, including those of a no-break space.
  private static let separators = Array(" \t:=>;{\"'\u{A0}".utf8)

  private let line: ArraySlice<UInt8>

  /// Returns the offset at which the value of a secret key starts; nil if there is no such key.
  ///
  /// If the value is missing, this is the end of the line.
  static func startOfValue(in line: ArraySlice<UInt8>, as kind: TextKind) -> Int? {
    guard SecretKeyName.mayOccur(in: line.span) else { return nil }
    guard line.contains(0) else { return SecretKeyScanner(line: line).startOfFirstSecret(kind) }

    // In UTF-16 each letter has a NUL beside it. Such a line is hidden as a whole.
    let letters = line.filter { $0 != 0 }
    let hasSecretKey = SecretKeyScanner(line: letters[...]).startOfFirstSecret(kind) != nil
    return hasSecretKey ? line.startIndex : nil
  }

  private func startOfFirstSecret(_ kind: TextKind) -> Int? {
    let startsWithKey = kind == .lineOfFile && !isComment
    var role: WordRole = startsWithKey ? .key : .prose
    var position = line.startIndex
    while let word = nextWord(from: position) {
      if isSecretKey(word, as: role) || isExactNameBeforeSecret(word) { return word.valueStart }
      role = .prose
      position = word.name.upperBound
    }
    return nil
  }

  private var isComment: Bool { line.first { !$0.isBlank } == .numberSign }

  private func nextWord(from position: Int) -> Word? {
    guard let start = line[position...].firstIndex(where: \.isOfKeyPath) else { return nil }
    let end = line[start...].firstIndex { !$0.isOfKeyPath } ?? line.endIndex
    let value = line[end...].firstIndex { !Self.separators.contains($0) } ?? line.endIndex
    return Word(name: start..<end, separators: end..<value)
  }

  /// True if a word is used as a key, and looks like the name of a secret.
  private func isSecretKey(_ word: Word, as role: WordRole) -> Bool {
    switch role {
    case .key:
      return SecretKeyName.resembles(line[word.name])
    case .prose:
      let isAssigned = line[word.separators].contains { $0 == .colon || $0 == UInt8(ascii: "=") }
      guard isAssigned, SecretKeyName.resembles(line[word.name]) else { return false }
      return !isPathBeforeSentence(word)
    }
  }

  /// True for `authkey` in "/etc/corosync/authkey: No such file".
  private func isPathBeforeSentence(_ word: Word) -> Bool {
    let before = line[..<word.name.lowerBound]
    guard before.last == UInt8(ascii: "/"), let byteBeforeSlash = before.dropLast().last else {
      return false
    }
    let followsDirectoryName = byteBeforeSlash.isAlphanumeric
    // Only the start of the rest is checked, so that a long line takes linear time.
    return followsDirectoryName && line[word.valueStart...].prefix(256).isPlainText
  }

  /// True for `key` in "the key 8fQz3kXw", where the next word looks like a secret.
  private func isExactNameBeforeSecret(_ word: Word) -> Bool {
    guard !word.separators.isEmpty, SecretKeyName.isExact(line[word.name]) else { return false }
    let followingWord = line[word.valueStart...].prefix { !$0.isBlank }
    // A secret hardly ever consists of ordinary words and small numbers.
    return !followingWord.isPlainText
  }
}

extension UInt8 {
  /// True if the byte can be part of a key or its path.
  var isOfKeyPath: Bool {
    isAlphanumeric || self == UInt8(ascii: "_") || self == UInt8(ascii: ".")
  }
}
