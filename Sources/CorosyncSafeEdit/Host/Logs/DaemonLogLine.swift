/// A line of corosync's log or output, such as `error   [KNET  ] sctp: Unable to create listener
/// socket`.
struct DaemonLogLine {
  /// The log level; nil if the line has none.
  let level: Substring?

  /// True for messages of libknet, which explain the messages of corosync that follow.
  let isOfLinks: Bool

  /// The text after time, level and tag.
  let text: Substring

  init(_ line: some StringProtocol) {
    let line = Substring(line)
    let opening = line.indices.first { place in
      line[place] == "[" && line[line.index(after: place)...].first?.isUppercase == true
    }
    guard let opening, let closing = line[opening...].firstIndex(of: "]") else {
      level = nil
      isOfLinks = false
      text = line
      return
    }
    level = line[..<opening].split(separator: " ").last
    isOfLinks = line[opening...].hasPrefix("[KNET")
    text = line[closing...].dropFirst().drop { $0 == " " }
  }

  /// True if the line has the level of an error or a higher one.
  var isError: Bool { ["emerg", "alert", "crit", "error"].contains(level) }

  var isWarning: Bool { level == "warning" }

  /// True for the first line that corosync logs when it starts.
  var isStart: Bool { text.contains("Corosync Cluster Engine ") && text.hasSuffix(" starting up") }

  /// True for the line that only says that corosync ends, without the reason.
  var isExit: Bool { text.hasPrefix("Corosync Cluster Engine exiting") }
}
