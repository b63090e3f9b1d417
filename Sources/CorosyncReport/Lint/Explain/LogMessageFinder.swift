import CorosyncConf

/// Finds known messages in lines of a log.
///
/// A line takes time in proportion to its length, whatever it contains: at each position, only
/// messages that begin with the three bytes there are compared, and a `*` covers 256 bytes at most.
struct LogMessageFinder: Sendable {
  static let standard = LogMessageFinder(DaemonMessage.all)

  private struct Match {
    let index: Int
    let weight: Int

    /// The position of the message in the line.
    let place: Int

    /// True if the line ends before the message does.
    var isCutOff: Bool

    /// A whole message beats one that is cut off, and more fixed text beats less.
    func beats(_ other: Match) -> Bool {
      isCutOff == other.isCutOff ? weight > other.weight : other.isCutOff
    }
  }

  private let known: [DaemonMessage]
  private let knownPrograms: Set<String>
  private let texts: [LogMessagePattern]
  /// The indices of messages, by the hash of their first three bytes.
  private let buckets: [[Int]]

  init(_ messages: [DaemonMessage]) {
    known = messages
    knownPrograms = Set(messages.flatMap(\.programs))
    texts = messages.map { LogMessagePattern($0.pattern) }
    var buckets: [[Int]] = Array(repeating: [], count: 1 << 12)
    for (index, text) in texts.enumerated() {
      if let hash = Self.hash(text.start, at: 0) { buckets[hash].append(index) }
    }
    self.buckets = buckets
  }

  /// Returns the messages in a line, the best match first and one for each cause.
  ///
  /// A message can contain another one. Of several that begin at the same position, only the best
  /// match counts.
  func messages(in line: LogLine) -> [DaemonMessage] {
    matches(in: line).sorted { $0.index < $1.index }.sorted { $0.beats($1) }
      .uniqued(on: \.place).map { known[$0.index] }.uniqued(on: \.cause)
  }

  /// Returns the best match in a line of a log that may mix many programs; nil if there is none.
  ///
  /// If the line doesn't show which program printed it, short texts that any program could print
  /// are ignored.
  func message(inLog line: LogLine) -> DaemonMessage? {
    let least = line.programs.isEmpty ? 24 : 0
    let best = matches(in: line).filter { $0.weight >= least || isDistinctive(known[$0.index]) }
      .max { $1.beats($0) }
    return best.map { known[$0.index] }
  }

  private func matches(in line: LogLine) -> [Match] {
    let text = LogMessagePattern.folded(line.message)
    var matches: [Match] = []
    // The last byte before a position that is no blank.
    var previous = UInt8.colon
    for place in text.indices {
      let byte = text[place]
      if byte == .space { continue }
      defer { previous = byte }
      guard place == 0 || !text[place - 1].isAlphanumeric, let hash = Self.hash(text, at: place)
      else { continue }
      for index in buckets[hash] {
        guard texts[index].mayFollowWords || Self.endsClause(previous),
          let (weight, isCutOff) = texts[index].match(in: text, at: place),
          isPrinted(known[index], by: line)
        else { continue }
        let match = Match(index: index, weight: weight, place: place, isCutOff: isCutOff)
        if !isCutOff || isCredible(cutOff: match, in: text, of: line) { matches.append(match) }
      }
    }
    guard matches.count > 1 else { return matches }
    // A match that continues a whole message has all of its text, and more.
    let placesOfWhole = Set(matches.filter { !$0.isCutOff }.map(\.place))
    for position in matches.indices where placesOfWhole.contains(matches[position].place) {
      matches[position].isCutOff = false
    }
    let causes = matches.filter { !Self.generalTexts.contains(known[$0.index].pattern) }
    return causes.isEmpty ? matches : causes
  }

  /// Returns false if a line may well be complete, and only end like the beginning of a message.
  private func isCredible(cutOff match: Match, in text: [UInt8], of line: LogLine) -> Bool {
    if line.programs.contains(where: known[match.index].programs.contains) { return true }
    guard line.programs.allSatisfy(knownPrograms.contains) else { return false }
    if match.weight >= Self.unmistakableWeight { return true }
    if Self.systemErrors.contains(where: text[match.place...].equals) { return false }
    // Pacemaker puts the name of the function in parentheses before the level.
    return text[..<match.place].split(separator: .space).allSatisfy { word in
      word.has("(") || Self.levels.contains(where: word.equals)
    }
  }

  /// The length of text from which a line does not end like a message by chance.
  private static let unmistakableWeight = 32

  /// The texts of strerror(3) with which a known message begins.
  private static let systemErrors = ["permission denied"]

  private static let levels = ["crit:", "error:", "warning:", "notice:", "info:"]

  /// Texts that programs add to messages of many causes; they count only if no other message
  /// matches.
  private static let generalTexts = [
    "Disconnecting from server", "internal error", "CS_ERR_INVALID_PARAM",
  ]

  /// True for short texts of status tools that no unrelated program prints.
  private func isDistinctive(_ message: DaemonMessage) -> Bool {
    Self.distinctiveTexts.contains { message.pattern.contains($0) }
  }

  private static let distinctiveTexts = [
    "595", "UNCLEAN", "A,NV,", "Quorate", "OFFLINE", "FAULTY", ": disconnected", "kill node",
    "to pcs",
  ]

  private func isPrinted(_ message: DaemonMessage, by line: LogLine) -> Bool {
    if line.programs.isEmpty || message.programs.isEmpty { return true }
    return line.programs.contains(where: message.programs.contains)
  }

  /// Returns true if a message may begin behind this byte, such as the end of a tag, a colon or a
  /// quotation mark.
  private static func endsClause(_ byte: UInt8) -> Bool { ":].!()'\"`,-*".utf8.contains(byte) }

  private static func hash(_ text: [UInt8], at place: Int) -> Int? {
    guard place + 3 <= text.count else { return nil }
    return ((Int(text[place]) * 31 + Int(text[place + 1])) * 31 + Int(text[place + 2])) & 0xFFF
  }
}

/// The text of a message, in which `*` stands for any text.
private struct LogMessagePattern {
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
  /// The line may be cut off within the message if enough of the message is left.
  func match(in text: [UInt8], at place: Int) -> (weight: Int, isCutOff: Bool)? {
    guard Self.has(start, in: text, at: place) else {
      let left = text.count - place
      let isCutOff =
        left >= 16 && left < start.count && Self.has(start[..<left], in: text, at: place)
      return isCutOff ? (left - 1, true) : nil
    }
    var position = place + start.count
    var weight = start.count
    if rest.isEmpty { return ends(in: text, at: position) ? (weight, false) : nil }
    for (number, piece) in rest.enumerated() {
      let isLast = number == rest.count - 1
      guard let end = end(of: piece, in: text, from: position, isLast: isLast) else {
        let isCutOff = weight >= 20 && Self.isCut(text[position...], before: piece)
        return isCutOff ? (weight - 1, true) : nil
      }
      position = end
      weight += piece.count
    }
    return (weight, false)
  }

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
    let end = rest.suffix(piece.count)
    return !rest.contains(.space)
      || end.indices.contains { piece.starts(with: end[$0...]) && end.endIndex - $0 > 2 }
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
