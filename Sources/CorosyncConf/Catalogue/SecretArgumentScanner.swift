/// Finds the secrets in the words of a command, as in `totem.key VALUE` and `totem.key=VALUE`.
struct SecretArgumentScanner {
  /// What the words so far mean for the next word that is not an option.
  private enum State {
    /// The word is a secret only if it has a secret key in it.
    case beforeValue

    /// The word belongs to the value of a secret key, as do all that follow.
    case inSecretValue
  }

  /// What one word has of a secret key.
  private enum Finding {
    case nothing

    /// The key, and its value from this offset on.
    case value(offset: Int)

    /// The key without a value.
    case nameOnly
  }

  /// True for `set`, which takes all words after a key as its value; other commands take several
  /// keys.
  private let valueFollowsKey: Bool
  private var state = State.beforeValue

  /// False after `--`.
  private var acceptsOptions = true

  private init(valueFollowsKey: Bool) { self.valueFollowsKey = valueFollowsKey }

  /// Returns the offset at which the secret in each word starts; nil for a word without one.
  static func startsOfSecrets(in words: [String]) -> [Int?] {
    var scanner = SecretArgumentScanner(valueFollowsKey: words.contains("set"))
    return words.map { scanner.startOfSecret(inNext: $0) }
  }

  private mutating func startOfSecret(inNext word: String) -> Int? {
    if isOption(word) {
      if word == "--" { acceptsOptions = false }
      return nil
    }
    if state == .inSecretValue { return 0 }
    switch Self.finding(in: Array(word.utf8)) {
    case .nothing:
      return nil
    case .value(let offset):
      return offset
    case .nameOnly:
      if valueFollowsKey { state = .inSecretValue }
      return nil
    }
  }

  private func isOption(_ word: String) -> Bool {
    guard acceptsOptions, word.hasPrefix("-") else { return false }
    switch state {
    case .beforeValue: return true
    // A secret can begin with a dash, too.
    case .inSecretValue: return Self.looksLikeOption(word)
    }
  }

  /// True for words such as `-y`, `--` and `--format=json`.
  private static func looksLikeOption(_ word: String) -> Bool {
    let name = word.utf8.prefix { $0 != UInt8(ascii: "=") }
    guard name.allSatisfy({ "-abcdefghijklmnopqrstuvwxyz".utf8.contains($0) }) else { return false }
    return word.hasPrefix("--") || word.utf8.count <= 3
  }

  private static func finding(in word: [UInt8]) -> Finding {
    if let offset = SecretKeyScanner.startOfValue(in: word[...], as: .freeText) {
      return offset == word.count ? .nameOnly : .value(offset: offset)
    }
    return endsInSecretKey(word) ? .nameOnly : .nothing
  }

  /// True for a word such as `totem.key`, but not for the path of a file.
  private static func endsInSecretKey(_ word: [UInt8]) -> Bool {
    guard let lastByte = word.last, lastByte.isOfKeyPath else { return false }
    if word.contains(UInt8(ascii: "/")) { return false }
    let names = word.split { !$0.isOfKeyPath }
    return SecretKeyName.resembles(names.last ?? [])
  }
}
