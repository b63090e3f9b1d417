import CorosyncStore
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The rotated copies of a log, as logrotate compresses them.
struct CompressedLogTests {
  private static let line =
    "Jan 02 03:04:05 [1] uno corosync info [KNET  ] link: host: 3 link: 0 is down"

  private func excerpt(in folder: CommandFolder) throws -> LogExcerpt {
    let log = try folder.write("corosync.log", "")
    return try #require(LogExcerpt.file(FilePath(log), since: LocalDateTime(seconds: 0)))
  }

  @Test(
    .enabled(if: isInstalled("xz") && isInstalled("zstd"), "needs xz and zstd"),
    arguments: [["gzip"], ["xz"], ["zstd", "-q", "--rm"]])
  func `a compressed copy is read`(compressor: [String]) throws {
    let folder = try CommandFolder()
    let copy = try folder.write("corosync.log-1", Self.line + "\n")
    try #require(try CommandProcess.run(compressor + [copy]).status == 0)
    let excerpt = try excerpt(in: folder)
    #expect(
      excerpt.lines.lines.map(\.bytes) == [Array(Self.line.utf8)] && excerpt.unreadCopies.isEmpty)
  }

  @Test func `a copy that can't be unpacked is named`() throws {
    let folder = try CommandFolder()
    let copy = try folder.write("corosync.log-1.xz", "damaged")
    let log: MachineEventLog? = MachineEventLog(unreadCopies: try excerpt(in: folder).unreadCopies)
    #expect(log.gap(on: "uno", since: LocalDateTime(seconds: 0))?.hasPrefix(copy) == true)
  }
}
