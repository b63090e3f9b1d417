import CorosyncReport
import Testing

/// Logs as resets, other languages and other programs leave them.
struct SavedLogTests {
  private static let messages = ["[status] notice: node lost quorum", "Connect timeout"]

  private func summary(_ text: String) -> LogSummary {
    var log = LogSummary()
    log.read(Array(text.utf8)[...])
    log.finish()
    return log
  }

  private func lines(time: String) -> [String] {
    zip(["pmxcfs[90]", "corosync-qdevice[80]"], Self.messages).map { "\(time) uno \($0): \($1)" }
  }

  @Test(
    arguments: [
      "Mar 05 03:14:15", "Mar  5 03:14:15.250", "Mär 05 03:14:15", "févr. 05 03:14:15",
      "3月 05 03:14:15", "2026-03-05T03:14:15.250000+01:00", "2026-03-05 03:14:15",
      "Thu 2026-03-05 03:14:15 CET", "05.03.2026 03:14:15",
    ], ["", "syslog.1:", "/var/log/syslog:12:", "> ", "\0\0\0"])
  func `the time and the program are found behind any prefix`(time: String, prefix: String) {
    let log = summary(lines(time: time).map { "\(prefix)\($0)\n" }.joined())
    #expect(log.entries.map(\.text) == Self.messages)
    #expect(log.entries.map(\.first) == [time, time])
  }

  @Test(arguments: ["\r\n", "\r", "\n\0\0\0\0", "\0\0", ""])
  func `lines are told apart whatever is between them`(separator: String) {
    let log = summary(lines(time: "Mar 05 03:14:15").joined(separator: separator))
    #expect(log.entries.map(\.text) == Self.messages && log.isText)
    #expect(log.entries.map(\.first) == ["Mar 05 03:14:15", "Mar 05 03:14:15"])
    #expect(log.lineCount == (separator.unicodeScalars.contains { $0 != "\0" } ? 2 : 1))
  }

  @Test(arguments: [
    "Mar 05 03:14:15 uno sshd[812]: Accepted publickey for root",
    "Mar 05 03:14:15.123 [7] uno corosync info    [KNET  ] pmtud: Starting PMTUD",
  ]) func `half a line does not hide the next one`(first: String) {
    for next in lines(time: "Mar 05 03:20:00") {
      for length in 0...first.count {
        let entry = summary(first.prefix(length) + next).entries.first
        #expect(entry?.first == "Mar 05 03:20:00", "\(first.prefix(length) + next)")
      }
    }
  }

  @Test(arguments: ["[   12.345678] uno ", "syslog:", "1772676855.250000 uno "])
  func `a program is found without a time of day`(prefix: String) {
    let log = summary("\(prefix)corosync-qdevice[80]: Connect timeout")
    #expect(log.entries.map(\.text) == ["Connect timeout"])
  }

  @Test(arguments: [
    "Mar 05 02:14:15 notice  [TOTEM ] Retransmit List: 1f",
    "[TOTEM ] Retransmit List: 1f since 2026-03-04 01:02:03 on 00:11:22:33:44:55",
  ]) func `a time within a message starts no line`(message: String) {
    let log = summary("Mar 05 03:14:15 uno corosync[7]: \(message)")
    #expect(log.entries.map(\.text) == [message] && log.entries.first?.first == "Mar 05 03:14:15")
  }
}
