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
  }

  /// The number of lines that were read.
  public private(set) var lineCount = 0

  /// The entries, by the number of their cause.
  private var found: [Int: Entry] = [:]
  private var pending: [UInt8] = []
  private var isWithinLine = false

  /// Creates an empty summary.
  public init() {}

  /// The causes that were found, the most severe first, then in the order of the log.
  public var entries: [Entry] {
    let entries = found.values.sorted { $0.line < $1.line }
    return DaemonMessage.Severity.allCases.flatMap { severity in
      entries.filter { $0.message.severity == severity }
    }
  }

  /// Reads the next piece of the log.
  public mutating func read(_ bytes: ArraySlice<UInt8>) {
    var rest = bytes
    while let end = rest.firstIndex(of: .lineFeed) {
      add(rest[..<end])
      endLine()
      rest = rest[(end + 1)...]
    }
    if !rest.isEmpty { add(rest) }
  }

  /// Ends the log; its last line may have no line end.
  public mutating func finish() {
    if isWithinLine { endLine() }
  }

  private mutating func add(_ bytes: ArraySlice<UInt8>) {
    pending += bytes.prefix(LogLine.limit - pending.count)
    isWithinLine = true
  }

  private mutating func endLine() {
    let line = LogLine(pending)
    pending.removeAll(keepingCapacity: true)
    isWithinLine = false
    lineCount += 1
    guard let message = LogMessageFinder.standard.message(inLog: line) else { return }
    let time = line.time.map { String(decoding: $0, as: UTF8.self) }
    if found[message.cause] == nil {
      let text = String(decoding: line.message, as: UTF8.self)
      found[message.cause] = Entry(
        message: message, text: text, line: lineCount, count: 1, first: time, last: time)
    } else {
      found[message.cause]?.count += 1
      found[message.cause]?.last = time
    }
  }
}

extension LogSummary.Entry: Encodable {
  /// Encodes the fields of the message and those of the entry side by side.
  public func encode(to encoder: any Encoder) throws {
    try message.encode(to: encoder)
    let json: JSONObject = [
      "text": text, "line": line, "count": count, "first": first, "last": last,
    ]
    try json.encode(to: encoder)
  }

  /// The entry as lines of text.
  public var lines: [String] {
    var seen = count == 1 ? "once" : counted(count, "time")
    if let first { seen += count == 1 ? ", \(first)" : ", from \(first)" }
    if let last, count > 1 { seen += " to \(last)" }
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

  /// The text behind time, host and program.
  let message: ArraySlice<UInt8>

  /// Splits the bytes of a line, given without its line end.
  init(_ bytes: [UInt8]) {
    let length = Self.timeLength(bytes)
    time = length > 0 ? bytes[..<length] : nil
    var rest = bytes[length...].drop(while: \.isBlank)
    // A host name may follow the time.
    if length > 0, Self.programName(rest, needsNumber: true) == nil {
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

  /// Returns the program that a tag in the line belongs to, and the position of the tag.
  ///
  /// `[KNET  ]` is a tag of corosync, and `[dcdb] crit:` one of pmxcfs.
  private static func taggedProgram(_ bytes: ArraySlice<UInt8>) -> (name: String, tag: Int)? {
    let opening = bytes.indices.dropLast().first {
      bytes[$0] == UInt8(ascii: "[") && bytes[$0 + 1].isLetter
    }
    guard let opening else { return nil }
    let rest = bytes[(opening + 1)...].drop(while: \.isLetter)
    if rest.first?.isBlank == true, rest.drop(while: \.isBlank).first == UInt8(ascii: "]") {
      return ("corosync", opening)
    }
    return rest.starts(with: "] crit:".utf8) || rest.starts(with: "] notice:".utf8)
      ? ("pmxcfs", opening) : nil
  }
}

extension UInt8 {
  var isLetter: Bool { (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(self | 0x20) }
}
