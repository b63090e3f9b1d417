import CorosyncReport

/// The newest lines of a log, in which the repetitions of a line within one second are only counted.
///
/// A storm of retransmits thus takes little memory, and does not push out the lines of its cause.
struct CountedLogLines: Sendable {
  /// An event, with the origin of its line.
  typealias Event = (event: LogEvent, isOfCorosync: Bool)

  /// The highest number of lines.
  static let limit = 50_000

  /// The lines in the order in which they were added.
  private(set) var lines: [(bytes: [UInt8], count: Int)] = []

  /// The number of all lines that were added.
  private(set) var total = 0

  /// True if there were too many lines, so that the oldest are missing.
  private(set) var isCut = false

  /// The patterns of the last line and of the last list of retransmits, with their indices.
  ///
  /// Retransmits are also counted across other lines, because their order tells nothing.
  private var last: (pattern: RepetitionPattern, index: Int)?
  private var lastRetransmits: (pattern: RepetitionPattern, index: Int)?

  mutating func add(_ line: [UInt8]) {
    total += 1
    if let (pattern, index) = lastRetransmits, pattern.matches(line) {
      lines[index].count += 1
    } else if let (pattern, index) = last, pattern.matches(line) {
      lines[index].count += 1
    } else {
      append(line)
    }
  }

  private mutating func append(_ line: [UInt8]) {
    if lines.count == Self.limit {
      lines.removeFirst(Self.limit / 10)
      lastRetransmits = nil
      isCut = true
    }
    let pattern = RepetitionPattern(line)
    last = (pattern, lines.count)
    if pattern.isOfRetransmits { lastRetransmits = last }
    lines.append((line, 1))
  }

  /// Returns the events of the lines, in their order.
  func events(now: LocalDateTime) -> [Event] {
    lines.flatMap { bytes, count in
      LogLine.all(inLine: bytes).compactMap { line -> Event? in
        guard var event = LogEvent(line, now: now) else { return nil }
        if event.kind == .retransmits { event.amount = Double(count) }
        return (event, line.programs == ["corosync"])
      }
    }
  }
}
