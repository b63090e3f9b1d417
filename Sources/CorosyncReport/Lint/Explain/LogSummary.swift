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
  public private(set) var lineCount = 0

  /// The entries, by the number of their cause.
  private var found: [Int: Entry] = [:]

  /// The usual messages of starts that have succeeded, and of a start that has not yet.
  private var ofStarts: [Int: Entry] = [:]
  private var ofThisStart: [Int: Entry]?

  /// The start of a line whose end has not arrived yet.
  private var pending: [UInt8] = []

  /// Creates an empty summary.
  public init() {}

  /// The causes that were found, the most severe first, then in the order of the log.
  ///
  /// The warnings that occur at every start come last.
  public var entries: [Entry] {
    // Without quorum the start has failed, but its warnings are still rather results than causes.
    let unfinished = (ofThisStart ?? [:]).filter { found[$0.key] == nil }
    let usual = ofStarts.filter { found[$0.key] == nil && unfinished[$0.key] == nil }
    func ordered(_ entries: some Sequence<Entry>) -> [Entry] {
      let entries = entries.sorted { $0.line < $1.line }
      return DaemonMessage.Severity.allCases.flatMap { severity in
        entries.filter { $0.message.severity == severity }
      }
    }
    let all = ordered(found.values)
    return all.filter { $0.message.severity != .notice } + ordered(unfinished.values)
      + all.filter { $0.message.severity == .notice } + ordered(usual.values)
  }

  /// Reads the next piece of the log.
  public mutating func read(_ bytes: ArraySlice<UInt8>) {
    var rest = bytes
    while let end = rest.firstIndex(of: .lineFeed) {
      add(rest[..<end])
      endLine()
      rest = rest[(end + 1)...]
    }
    add(rest)
  }

  /// Ends the log; its last line need not end in a newline.
  public mutating func finish() {
    if !pending.isEmpty { endLine() }
  }

  private mutating func add(_ bytes: ArraySlice<UInt8>) {
    pending += bytes.prefix(LogLine.limit - pending.count)
  }

  private mutating func endLine() {
    let line = LogLine(pending)
    pending.removeAll(keepingCapacity: true)
    lineCount += 1
    guard let message = LogMessageFinder.standard.message(inLog: line) else { return }
    let time = line.time.map { String(decoding: $0, as: UTF8.self) }
    let text = String(decoding: line.message, as: UTF8.self)
    let entry = Entry(
      message: message, text: text, line: lineCount, count: 1, first: time, last: time)
    if Self.beginningsOfStart.contains(message.pattern), ofThisStart == nil { ofThisStart = [:] }
    if ofThisStart != nil, Self.usualAtStart.contains(where: message.pattern.hasPrefix) {
      ofThisStart?.add(entry)
      return
    }
    found.add(entry)
    guard Self.endsOfStart.contains(where: message.pattern.hasPrefix) else { return }
    for var usual in (ofThisStart ?? [:]).values {
      usual.isOfStart = true
      ofStarts.add(usual)
    }
    ofThisStart = nil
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

/// A line of a log, split into the parts that identify its message.
///
/// The line may come from syslog or the journal (`Nov 21 04:05:06 uno corosync[12]:   [KNET  ]
/// ...`), from corosync's own file or from a terminal, or may be a message alone.
struct LogLine {
  /// The highest number of bytes that are read from a line; corosync's messages have up to 511.
  static let limit = 1024

  /// The time as written; nil if the line does not begin with one.
  let time: ArraySlice<UInt8>?

  /// The name of the program that printed the line; nil if the line doesn't show it.
  let program: String?

  /// The text after time, host and program.
  let message: ArraySlice<UInt8>

  /// Splits the bytes of a line, given without its newline.
  init(_ bytes: [UInt8]) {
    let length = Self.timeLength(bytes)
    time = length > 0 ? bytes[..<length] : nil
    var rest = bytes[length...].drop(while: \.isBlank)
    // A host name may follow the time.
    if length > 0, rest.first != UInt8(ascii: "["), Self.programName(rest, needsNumber: true) == nil
    {
      let behindHost = rest.drop { !$0.isBlank }.drop(while: \.isBlank)
      if Self.programName(behindHost, needsNumber: false) != nil { rest = behindHost }
    }
    if let name = Self.programName(rest, needsNumber: length == 0) {
      program = String(decoding: name, as: UTF8.self)
      message = rest.drop { !$0.isBlank }.drop(while: \.isBlank)
    } else if let (name, tag) = Self.taggedProgram(rest) {
      program = name
      message = rest[tag...]
    } else {
      program = nil
      message = rest
    }
  }

  /// Returns the length of `Nov 21 04:05:06`, `2026-11-21T04:05:06+01:00` or `2026-11-21 04:05:06`;
  /// 0 if the line begins with no time.
  private static func timeLength(_ bytes: [UInt8]) -> Int {
    func hasTime(at place: Int) -> Bool {
      bytes.count >= place + 8 && bytes[place].isDigit && bytes[place + 2] == .colon
        && bytes[place + 5] == .colon
    }
    guard let first = bytes.first else { return 0 }
    let start = first.isLetter ? 7 : 11
    guard first.isAlphanumeric, hasTime(at: start) else { return 0 }
    return bytes[start...].firstIndex(where: \.isBlank) ?? bytes.count
  }

  /// Returns the name in `corosync[12]:` or `kernel:`; nil for other words.
  private static func programName(
    _ bytes: ArraySlice<UInt8>, needsNumber: Bool
  ) -> ArraySlice<UInt8>? {
    let word = bytes.prefix { !$0.isBlank }
    guard word.last == .colon else { return nil }
    let name = word.dropLast().prefix { $0 != UInt8(ascii: "[") }
    let hasNumber = name.endIndex < word.endIndex - 1
    return name.isEmpty || (needsNumber && !hasNumber) ? nil : name
  }

  /// The tags of corosync that are known without the blanks that fill them up.
  private static let corosyncTags = [
    "MAIN", "TOTEM", "KNET", "QUORUM", "VOTEQ", "QB", "CFG", "CMAP", "CPG", "SERV", "WD",
  ]

  /// Returns the program that a tag in the line belongs to, and the position of the tag.
  ///
  /// `[KNET  ]` is a tag of corosync, and `[dcdb] crit:` one of pmxcfs.
  private static func taggedProgram(_ bytes: ArraySlice<UInt8>) -> (name: String, tag: Int)? {
    let opening = bytes.indices.dropLast().first {
      bytes[$0] == UInt8(ascii: "[") && bytes[$0 + 1].isLetter
    }
    guard let opening else { return nil }
    let rest = bytes[(opening + 1)...].drop(while: \.isLetter)
    let name = bytes[(opening + 1)..<rest.startIndex]
    if rest.drop(while: \.isBlank).first == UInt8(ascii: "]"),
      rest.first?.isBlank == true || corosyncTags.contains(where: name.equals)
    {
      return ("corosync", opening)
    }
    return rest.has("] crit:") || rest.has("] notice:") ? ("pmxcfs", opening) : nil
  }
}
