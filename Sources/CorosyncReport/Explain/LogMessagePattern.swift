import CorosyncConf

/// The text of a message, in which `*` stands for any text.
struct LogMessagePattern {
  /// The text before the first `*`; a `*` at the very start of the pattern is skipped.
  let start: [UInt8]

  /// The other pieces of the text, each of which follows a `*`.
  private let rest: [[UInt8]]

  /// True if any text may follow the message directly, even the rest of a word.
  private let isOpen: Bool

  /// True if varying words may come before the message.
  let mayFollowWords: Bool

  /// The highest number of bytes that a `*` covers.
  private static let gap = 256

  /// The bytes that must match in a line that is cut off within ``start``, or behind it.
  private static let leastWeightIfCutInStart = 16
  private static let leastWeightIfCutLater = 20

  init(_ pattern: String) {
    var text = Self.folded(Array(pattern.utf8)[...])
    mayFollowWords = text.first == UInt8(ascii: "*")
    if mayFollowWords { text = Array(text.drop { $0 == UInt8(ascii: "*") || $0.isBlank }) }
    isOpen = text.last.map { $0 == UInt8(ascii: "*") || !$0.isAlphanumeric } ?? true
    let pieces = text.split(separator: UInt8(ascii: "*")).map { Array($0) }
    start = pieces.first ?? []
    rest = Array(pieces.dropFirst())
  }

  /// Returns the text in lower case, with a single blank in place of several.
  static func folded(_ text: ArraySlice<UInt8>) -> [UInt8] {
    var result: [UInt8] = []
    result.reserveCapacity(text.count)
    for byte in text {
      if byte.isBlank {
        if result.last != .space { result.append(.space) }
      } else {
        result.append(byte.lowercased)
      }
    }
    if result.last == .space { result.removeLast() }
    return result
  }

  /// Returns how many bytes of the message's fixed text match at a position; nil if the message is
  /// not there.
  ///
  /// The line may be cut off within the message if enough of the message is left. Such a match
  /// weighs one byte less than it has matched, so that it loses against a whole message that has
  /// matched as much.
  func match(in text: [UInt8], at place: Int) -> (weight: Int, isCutOff: Bool)? {
    guard Self.has(start, in: text, at: place) else {
      let bytesLeft = text.count - place
      guard bytesLeft >= Self.leastWeightIfCutInStart, bytesLeft < start.count,
        Self.has(start[..<bytesLeft], in: text, at: place)
      else { return nil }
      return (weight: bytesLeft - 1, isCutOff: true)
    }
    var position = place + start.count
    var weight = start.count
    if rest.isEmpty { return ends(in: text, at: position) ? (weight, false) : nil }
    for (number, piece) in rest.enumerated() {
      let isLast = number == rest.count - 1
      guard let end = end(of: piece, in: text, from: position, isLast: isLast) else {
        guard weight >= Self.leastWeightIfCutLater, Self.isCut(text[position...], before: piece)
        else { return nil }
        return (weight: weight - 1, isCutOff: true)
      }
      position = end
      weight += piece.count
    }
    return (weight, false)
  }

  /// Finds the piece behind a `*` that begins at `start`; returns its end, or nil if it is missing.
  ///
  /// The last piece of a message counts only where the message can end.
  private func end(of piece: [UInt8], in text: [UInt8], from start: Int, isLast: Bool) -> Int? {
    let last = min(text.count - piece.count, start + Self.gap)
    guard start <= last else { return nil }
    for place in start...last where Self.has(piece, in: text, at: place) {
      if !isLast || ends(in: text, at: place + piece.count) { return place + piece.count }
    }
    return nil
  }

  /// Returns true if a line ends within text that varies, or within the piece behind it.
  private static func isCut(_ rest: ArraySlice<UInt8>, before piece: [UInt8]) -> Bool {
    let endsInVaryingWord = !rest.contains(.space)
    if endsInVaryingWord { return true }
    // Otherwise the line must end with the start of the piece: with at least three bytes of it,
    // since one or two could match by chance.
    let end = rest.suffix(piece.count)
    return end.indices.dropLast(2).contains { start in piece.starts(with: end[start...]) }
  }

  /// Returns true if the last word of the message ends at a position.
  private func ends(in text: [UInt8], at place: Int) -> Bool {
    isOpen || place >= text.count || !text[place].isAlphanumeric
  }

  private static func has(
    _ piece: some RandomAccessCollection<UInt8>, in text: [UInt8], at place: Int
  ) -> Bool {
    guard piece.count <= text.count - place else { return false }
    var position = place
    for byte in piece {
      if text[position] != byte { return false }
      position += 1
    }
    return true
  }
}
