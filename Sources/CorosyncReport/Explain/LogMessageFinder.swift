import CorosyncConf

/// Finds known messages in lines of a log.
///
/// A line takes time in proportion to its length, whatever it contains: at each position, only
/// messages that begin with the three bytes there are compared, and a `*` covers 256 bytes at most.
struct LogMessageFinder: Sendable {
  static let standard = LogMessageFinder(DaemonMessage.all)

  private struct Match {
    /// The index of the message in `known`.
    let index: Int

    /// The number of bytes of the message's fixed text that the line has.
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

  /// The pattern of each message in `known`.
  private let patterns: [LogMessagePattern]

  private static let bucketCount = 1 << 12

  /// The indices of messages, by the hash of their first three bytes.
  private let buckets: [[Int]]

  init(_ messages: [DaemonMessage]) {
    known = messages
    knownPrograms = Set(messages.flatMap(\.programs))
    patterns = messages.map { LogMessagePattern($0.pattern) }
    var buckets: [[Int]] = Array(repeating: [], count: Self.bucketCount)
    for (index, pattern) in patterns.enumerated() {
      if let hash = Self.hash(pattern.start, at: 0) { buckets[hash].append(index) }
    }
    self.buckets = buckets
  }

  /// Returns the messages in a line, the best match first and one for each cause.
  ///
  /// A message can contain another one. Of several that begin at the same position, only the best
  /// match counts.
  func messages(in line: LogLine) -> [DaemonMessage] {
    let inOrderOfTable = matches(in: line).sorted { $0.index < $1.index }
    let bestFirst = inOrderOfTable.sorted { first, second in first.beats(second) }
    let bestAtEachPlace = bestFirst.uniqued(on: \.place)
    return bestAtEachPlace.map { known[$0.index] }.uniqued(on: \.cause)
  }

  /// Returns the best match in a line of a log that may mix many programs; nil if there is none.
  ///
  /// If the line doesn't show which program printed it, short texts that any program could print
  /// are ignored.
  func message(inLog line: LogLine) -> DaemonMessage? {
    let leastWeight = line.programs.isEmpty ? Self.leastWeightWithoutProgram : 0
    let credible = matches(in: line).filter { match in
      match.weight >= leastWeight || isDistinctive(known[match.index])
    }
    let best = credible.max { first, second in second.beats(first) }
    return best.map { known[$0.index] }
  }

  private func matches(in line: LogLine) -> [Match] {
    var matches = allMatches(in: line)
    guard matches.count > 1 else { return matches }
    // Normally a whole message beats one that is cut off. But if both begin at the same place, only
    // the amount of matched text is to decide, so both are marked as whole.
    let placesOfWhole = Set(matches.filter { !$0.isCutOff }.map(\.place))
    for position in matches.indices where placesOfWhole.contains(matches[position].place) {
      matches[position].isCutOff = false
    }
    let specific = matches.filter { !Self.generalTexts.contains(known[$0.index].pattern) }
    return specific.isEmpty ? matches : specific
  }

  /// Compares the known messages with the line at the start of each of its words.
  private func allMatches(in line: LogLine) -> [Match] {
    let text = LogMessagePattern.folded(line.message)
    var matches: [Match] = []
    // The last byte before `place` that is no blank. The start of the line counts like a colon.
    var previous = UInt8.colon
    for place in text.indices {
      let byte = text[place]
      if byte == .space { continue }
      defer { previous = byte }
      let startsWord = place == 0 || !text[place - 1].isAlphanumeric
      guard startsWord, let hash = Self.hash(text, at: place) else { continue }
      for index in buckets[hash] {
        guard patterns[index].mayFollowWords || Self.endsClause(previous),
          let (weight, isCutOff) = patterns[index].match(in: text, at: place),
          isPrinted(known[index], by: line)
        else { continue }
        let match = Match(index: index, weight: weight, place: place, isCutOff: isCutOff)
        if !isCutOff || isCredible(cutOff: match, in: text, of: line) { matches.append(match) }
      }
    }
    return matches
  }

  /// Returns true if a line was probably cut off within a message, and does not just happen to end
  /// with the same words as that message begins.
  private func isCredible(cutOff match: Match, in text: [UInt8], of line: LogLine) -> Bool {
    let isFromProgramOfMessage = line.programs.contains(where: known[match.index].programs.contains)
    if isFromProgramOfMessage { return true }
    let isFromUnknownProgram = !line.programs.allSatisfy(knownPrograms.contains)
    if isFromUnknownProgram { return false }
    if match.weight >= Self.unmistakableWeight { return true }
    let endsWithSystemError = Self.systemErrors.contains(where: text[match.place...].equals)
    if endsWithSystemError { return false }
    // Otherwise the match must begin the message. Only a level may come before it, and the name of
    // a function in parentheses, as Pacemaker prints it.
    return text[..<match.place].split(separator: .space).allSatisfy { word in
      word.has("(") || Self.levels.contains(where: word.equals)
    }
  }

  /// The bytes of fixed text that a match needs in a line that doesn't show its program.
  private static let leastWeightWithoutProgram = 24

  /// A match with this many bytes of fixed text is no coincidence, even if it is cut off.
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

  /// Returns the index of the bucket for the three bytes at a place; nil if fewer are left.
  private static func hash(_ text: [UInt8], at place: Int) -> Int? {
    guard place + 3 <= text.count else { return nil }
    let hash = (Int(text[place]) * 31 + Int(text[place + 1])) * 31 + Int(text[place + 2])
    return hash % bucketCount
  }
}
