import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// corosync's log file after a reset or a storm, and in forms that can't be read.
struct DamagedLogTests {
  private static let linkDown = line("03:04:05.100", "[KNET  ] link: host: 3 link: 0 is down")
  private static let retransmit = line(
    "03:04:06.100", "[TOTEM ] Retransmit List: 1f 20 21 22 23 24")
  private static let start = line(
    "03:09:00.200", "[MAIN  ] Corosync Cluster Engine 3.1.7 starting up")
  private static let log = linkDown + retransmit + start
  private static let utf16Log: String = log.map { "\($0)\0" }.joined()

  private static func line(_ time: String, _ message: String) -> String {
    "Mar 02 \(time) [1] uno corosync notice  \(message)\n"
  }

  private func excerpt(_ bytes: some Sequence<UInt8>) throws -> LogExcerpt {
    let folder = try CommandFolder()
    let path = FilePath(try folder.write("corosync.log", Array(bytes)))
    return try withExtendedLifetime(folder) {
      try #require(LogExcerpt.file(path, since: LocalDateTime(seconds: 0)))
    }
  }

  private func events(_ text: String) throws -> [LogEvent] {
    let file = try excerpt(text.utf8).lines.events(now: .now).map(\.event)
    return MachineEventLog(system: [], file: file, since: LocalDateTime(seconds: 0)).events
  }

  @Test(arguments: [
    linkDown + retransmit + String(repeating: "\0", count: 5000) + start,
    linkDown + retransmit.dropLast(12) + start, log.replacing("\n", with: "\r\n"),
    log.replacing("Mar", with: "Mär"), String(repeating: "\0", count: 5000) + log,
  ]) func `a damaged log has the same events`(text: String) throws {
    let expected = try events(Self.log)
    #expect(expected.map(\.kind) == [.linkDown, .retransmits, .uncleanRestart, .start])
    #expect(try events(text) == expected)
    #expect(try excerpt(text.utf8).beginning == expected.first?.time)
  }

  @Test func `a start behind half a repeated line is not counted as a repetition`() throws {
    let found = try events(Self.retransmit + Self.retransmit.dropLast(12) + Self.start)
    #expect(found.map(\.kind) == [.retransmits, .uncleanRestart, .start])
  }

  @Test func `a storm is counted, and does not push out its cause`() throws {
    let storm = (0..<60_000).map { number in
      Self.line("03:04:1\(number / 20_000).\(number % 1000)", "[TOTEM ] Retransmit List: \(number)")
    }
    let excerpt = try excerpt((Self.linkDown + storm.joined()).utf8)
    #expect(excerpt.lines.lines.map(\.count) == [1, 20_000, 20_000, 20_000])
    let events = excerpt.lines.events(now: .now).map(\.event)
    #expect(events.first?.kind == .linkDown && events.last?.amount == 20_000)
    #expect(!excerpt.lines.isCut)
  }

  @Test func `a storm before the time of interest is left out`() {
    let storm = (0..<900).map { "100.5 uno corosync[1]: [TOTEM ] Retransmit List: \($0)" }
    #expect(MachineEventLog(system: storm, since: LocalDateTime(seconds: 200)).events.isEmpty)
  }

  @Test func `the oldest of too many different lines are left out`() {
    let lines = CountedLogLines((0...CountedLogLines.limit).map { "\($0).0 uno kernel: Link down" })
    #expect(lines.isCut && lines.lines.count <= CountedLogLines.limit)
    #expect(lines.lines.last?.bytes.starts(with: "\(CountedLogLines.limit).".utf8) == true)
  }

  @Test(arguments: [
    utf16Log, "uno corosync info [KNET  ] link: host: 3 link: 0 is down\n",
  ]) func `a log that is not text or has no times counts as not read`(text: String) throws {
    let excerpt = try excerpt(text.utf8)
    #expect(!excerpt.isRead && excerpt.unreadCopies.count == 1)
  }

  @Test(arguments: ["", line("03:04:05", "[MAIN  ] nothing of interest")])
  func `a log without events is read`(text: String) throws {
    #expect(try excerpt(text.utf8).isRead)
  }
}
