import CorosyncConf

/// A summary of a log, which has each known cause of messages once, with its count.
///
/// The log is read in pieces as they arrive, and a log of any length takes little memory.
public struct LogSummary: Sendable {
  /// A cause of messages, and its place in the log.
  public struct Entry: Sendable {
    /// The message in the first line with this cause.
    public let message: DaemonMessage

    /// The text of that line, without time, host and program.
    public let text: String

    /// The number of that line, from 1.
    public let line: Int

    /// The number of lines with this cause.
    public fileprivate(set) var count: Int

    /// The time in the first line with this cause, as written; nil if it has none.
    public let first: String?
    /// The time in the last line with this cause, as written; nil if it has none.
    public fileprivate(set) var last: String?

    /// True if the lines are only those that every start brings, which are no fault.
    fileprivate(set) var isOfStart = false
  }

  /// The number of lines that were read.
  public var lineCount: Int { splitter.lineCount }

  /// False for input with more runs of NUL bytes than lines of a log, as in UTF-16 or an archive.
  package var isText: Bool { splitter.gapCount <= recognizedCount }

  /// The number of lines without a time or a known message that follow a line with a time.
  ///
  /// A terminal or a mail program makes them by wrapping long lines, which can hide their messages.
  package private(set) var continuationCount = 0
  private var isAfterTimedLine = false

  // A start of corosync or pmxcfs always logs some warnings until the node has quorum. These are
  // counted apart. All three tables are by the number of the cause.

  /// The messages other than the usual ones of a start.
  private var found: [Int: Entry] = [:]

  /// The usual messages of the starts that have reached quorum.
  private var ofSuccessfulStarts: [Int: Entry] = [:]

  /// The usual messages of a start that has not reached quorum yet; nil if none is in progress.
  private var ofStartInProgress: [Int: Entry]?

  private var splitter = LogLineSplitter()

  /// The number of lines with a time, a program or a known message.
  private var recognizedCount = 0

  /// Creates an empty summary.
  public init() {}

  /// The causes that were found, the most severe first, then in the order of the log.
  ///
  /// The warnings that occur at every start come last.
  public var entries: [Entry] {
    // Each cause is listed once: from the first of the three tables that has it.
    let ofFailedStart = (ofStartInProgress ?? [:]).filter { cause, _ in found[cause] == nil }
    let harmless = ofSuccessfulStarts.filter { cause, _ in
      found[cause] == nil && ofFailedStart[cause] == nil
    }
    let others = Self.ordered(found.values)
    let faults = others.filter { $0.message.severity != .notice }
    let notices = others.filter { $0.message.severity == .notice }
    // If a start never reached quorum, its usual warnings matter. But they are results rather than
    // causes, so they follow the other faults.
    return faults + Self.ordered(ofFailedStart.values) + notices + Self.ordered(harmless.values)
  }

  /// Returns entries by severity, and then in the order of the log.
  private static func ordered(_ entries: some Sequence<Entry>) -> [Entry] {
    let byLine = entries.sorted { $0.line < $1.line }
    return DaemonMessage.Severity.allCases.flatMap { severity in
      byLine.filter { $0.message.severity == severity }
    }
  }

  /// Reads the next piece of the log.
  public mutating func read(_ bytes: ArraySlice<UInt8>) {
    var splitter = self.splitter
    splitter.read(bytes) { line, number in add(line, number: number) }
    self.splitter = splitter
  }

  /// Ends the log; its last line need not end in a newline.
  public mutating func finish() {
    var splitter = self.splitter
    splitter.finish { line, number in add(line, number: number) }
    self.splitter = splitter
  }

  private mutating func add(_ bytes: [UInt8], number: Int) {
    let lines = LogLine.all(inLine: bytes)
    let recognizedBefore = recognizedCount
    for line in lines { add(line, number: number) }
    // journalctl adds lines of its own, such as "-- Boot 3f2a… --".
    let isRecognized = recognizedCount > recognizedBefore || bytes.starts(with: "-- ".utf8)
    if isRecognized {
      isAfterTimedLine = lines.contains { $0.time != nil }
    } else if isAfterTimedLine, !lines.isEmpty {
      continuationCount += 1
    }
  }

  private mutating func add(_ line: LogLine, number: Int) {
    let message = LogMessageFinder.standard.message(inLog: line)
    if message != nil || line.time != nil || !line.programs.isEmpty { recognizedCount += 1 }
    guard let message else { return }
    let time = line.time.map { String(decoding: $0.text, as: UTF8.self) }
    let text = String(decoding: line.message, as: UTF8.self)
    record(Entry(message: message, text: text, line: number, count: 1, first: time, last: time))
  }

  /// Counts a line, either as a usual message of the start in progress or as a finding.
  private mutating func record(_ entry: Entry) {
    let pattern = entry.message.pattern
    if Self.beginningsOfStart.contains(pattern), ofStartInProgress == nil {
      ofStartInProgress = [:]
    }
    let isStarting = ofStartInProgress != nil
    if isStarting, Self.usualAtStart.contains(where: pattern.hasPrefix) {
      ofStartInProgress?.add(entry)
      return
    }
    found.add(entry)
    if Self.endsOfStart.contains(where: pattern.hasPrefix) { endSuccessfulStart() }
  }

  private mutating func endSuccessfulStart() {
    for var usual in (ofStartInProgress ?? [:]).values {
      usual.isOfStart = true
      ofSuccessfulStarts.add(usual)
    }
    ofStartInProgress = nil
  }

  private static let beginningsOfStart = [
    "Corosync Cluster Engine * starting up", "resolved node name",
  ]
  private static let endsOfStart = ["This node is within the primary component", "node has quorum"]

  /// The beginnings of the messages that corosync and pmxcfs log until the nodes have found each other.
  private static let usualAtStart = [
    "host: * has no active links", "This node is within the non-primary", "Waiting for all cluster",
    "Could not set SCHED_RR", "Could not set priority", "Could not increase RLIMIT_MEMLOCK",
    "Could not lock memory", "knet_handle_new failed, trying", "No watchdog", "Source host",
    "quorum_initialize failed", "cmap_", "cpg_initialize failed", "can't initialize service",
  ]
}

extension [Int: LogSummary.Entry] {
  /// Adds the lines of an entry to those of its cause.
  fileprivate mutating func add(_ entry: LogSummary.Entry) {
    guard var known = self[entry.message.cause] else {
      self[entry.message.cause] = entry
      return
    }
    known.count += entry.count
    known.last = entry.last
    self[entry.message.cause] = known
  }
}

extension LogSummary.Entry: Encodable {
  /// Encodes the fields of the message and those of the entry side by side.
  public func encode(to encoder: any Encoder) throws {
    try message.encode(to: encoder)
    let json: JSONObject = [
      "text": text, "line": line, "count": count, "first": first, "last": last,
      "usualAtStart": isOfStart ? true : nil,
    ]
    try json.encode(to: encoder)
  }

  /// The entry as lines of text.
  public var lines: [String] {
    var seen = count == 1 ? "once" : counted(count, "time")
    if let first { seen += count == 1 ? ", \(first)" : ", from \(first)" }
    if let last, count > 1 { seen += " to \(last)" }
    if isOfStart {
      return [
        "notice: \(text)", "  seen:   \(seen)", "  means:  this is normal while corosync starts",
      ]
    }
    return ["\(message.severity.rawValue): \(text)", "  seen:   \(seen)"] + message.explanation
  }
}
