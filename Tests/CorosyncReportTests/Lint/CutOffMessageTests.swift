import CorosyncReport
import Glibc
import TestSupport
import Testing

/// Lines that end like the beginning of a known message.
struct CutOffMessageTests {
  /// The beginnings of lines that have nothing to do with a cluster.
  private static let foreignStarts = [
    "Nov 21 04:05:06 uno nginx[3]: ", "Nov 21 04:05:06 uno sshd[812]: error: ",
    "2026-11-21T04:05:06+01:00 uno postfix/smtp[5]: warning: delivery of 4F2A failed: ",
    "cp: cannot create regular file '/srv/a': ", "rsync: [sender] backup of /home stopped - ",
  ]

  private func isRecognized(_ line: String) -> Bool {
    var log = LogSummary()
    log.read(Array("\(line)\n".utf8)[...])
    return !log.entries.isEmpty || !DaemonMessage.find(line).isEmpty
  }

  @Test func `lines of other programs are not recognized`() {
    var random = SplitMix64(seed: SplitMix64.seed(default: 21))
    let beginnings = DaemonMessage.all.compactMap { message in
      message.pattern.lowercased().split(separator: "*").first?.drop { $0 == " " }
    }
    let short = beginnings.filter { $0.count < 30 }
    var lines: [String] = []
    for beginning in beginnings.shuffled(using: &random) where beginning.count > 20 {
      let length = Int.random(in: 17..<min(beginning.count - 1, 30), using: &random)
      let ending = beginning.prefix(length)
      // The beginning of one message can be the whole of another.
      if short.contains(where: { ending.contains($0) }) { continue }
      lines.append(Self.foreignStarts[lines.count % Self.foreignStarts.count] + ending)
      if lines.count == 200 { break }
    }
    #expect(lines.count == 200)
    #expect(lines.filter(isRecognized) == [])
  }

  @Test(arguments: ["", "error: ", "Nov 21 04:05:06 uno pvestatd[9]: can't open '/srv/a' - "])
  func `an error of the system is no message`(start: String) {
    let lines = (EPERM...EHWPOISON).map { start + String(cString: strerror($0)) }
    #expect(lines.filter(isRecognized) == [])
  }

  @Test func `a message that lost its end is still known`() {
    for message in DaemonMessage.all where message.pattern.count > 24 {
      guard !message.pattern.contains("*") else { continue }
      let text = message.pattern.dropLast(3)
      let program = message.programs.first ?? "pvestatd"
      for line in ["\(text)", "Nov 21 04:05:06 uno \(program)[12]: error: \(text)"] {
        #expect(!DaemonMessage.find(line).isEmpty, "\(line)")
      }
    }
  }

  @Test func `a whole message beats a longer one that is cut off`() {
    let line = "pmxcfs[9]: [dcdb] crit: memdb_open failed: detected newer protocol - please upd"
    var log = LogSummary()
    log.read(Array("\(line)\n".utf8)[...])
    #expect(log.entries.map(\.message.pattern) == ["memdb_open failed"])
    #expect(DaemonMessage.find(line).first?.pattern == "memdb_open failed")
  }
}
