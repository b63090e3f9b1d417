import CorosyncConf

/// The parts of a line of corosync's log or output, such as `error   [KNET  ] sctp: Unable to create
/// listener socket`.
extension LogLine {
  /// The text after time, level and tag; not escaped.
  package var text: String {
    let hasTag = message.first == UInt8(ascii: "[") && programs == ["corosync"]
    let endOfTag = hasTag ? message.firstIndex(of: UInt8(ascii: "]")) : nil
    let rest = endOfTag.map { message[$0...].dropFirst().drop(while: \.isBlank) } ?? message
    return String(decoding: rest, as: UTF8.self)
  }

  /// The word before the tag, which is the log level if the line has one.
  private var level: String? {
    bytes[..<message.startIndex].split(separator: .space).last?.firstWord
  }

  /// True if the line has the level of an error or a higher one.
  package var isError: Bool { ["emerg", "alert", "crit", "error"].contains(level) }

  package var isWarning: Bool { level == "warning" }

  /// True for messages of libknet, which explain the messages of corosync that follow.
  package var isOfLinks: Bool { message.has("[KNET") }

  /// True for the first line that corosync logs when it starts.
  package var isStart: Bool {
    text.hasSuffix(" starting up") && message.includes("Corosync Cluster Engine ")
  }

  /// True for the line that only says that corosync ends, without the reason.
  package var isExit: Bool { text.hasPrefix("Corosync Cluster Engine exiting") }
}
