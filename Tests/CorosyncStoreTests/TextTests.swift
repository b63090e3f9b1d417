import SystemPackage
import TestSupport
import Testing

@testable import CorosyncStore

@Suite struct QuotedTests {
  @Test(
    arguments: [
      ([0x2F, 0x61], #""/a""#),
      ([0x2F, 0x1B, 0x5B, 0x0A], #""/\x1B[\n""#),
      ([0x2F, 0x22, 0x5C], #""/\"\\""#),
      ([0x2F, 0xC3, 0xA9, 0xFF, 0xC3], #""/é\xFF\xC3""#),
      ([0x2F, 0xE2, 0x80, 0xAE], #""/\u{202E}""#),
      ([0x2F, 0xC2, 0x9B], #""/\u{9B}""#),
    ] as [([UInt8], String)])
  func noByteOfAPathSteersTheTerminal(bytes: [UInt8], text: String) throws {
    let path = try #require(FilePath(bytes: bytes))
    #expect(quoted(path) == text)
    #expect(path.bytes == bytes)
  }
}

@Suite struct StoreErrorTests {
  static let path: FilePath = "/etc/corosync.conf"
  static let failure = FileSystemError(
    call: "rename", path: "/a", destination: "/b", errno: .ioError)

  @Test(
    arguments: [
      (.call(failure), #"cannot rename "/a" to "/b": input/output error (EIO)"#),
      (
        .write(
          WriteFailure(cause: failure, file: path, liveContent: nil, leftovers: ["/a"])),
        #"cannot rename "/a" to "/b": input/output error (EIO);"#
          + #" it is unknown which content "/etc/corosync.conf" has now; left behind: "/a""#
      ),
      (
        .write(WriteFailure(cause: failure, file: path, liveContent: .new)),
        #"cannot rename "/a" to "/b": input/output error (EIO);"#
          + #" the new content of "/etc/corosync.conf" is in place"#
      ),
      (
        .otherHardLinks(path, count: 2),
        #""/etc/corosync.conf" has 2 hard links, and the others would keep the old content"#
      ),
      (
        .protected(path, .mounted),
        #""/etc/corosync.conf" is a bind-mounted file, which can't be replaced; mount the directory"#
          + #" "/etc" instead"#
      ),
      (
        .call(FileSystemError(call: "write", path: "/a", errno: .noSpace)),
        #"cannot write "/a": no space left on device (ENOSPC); "df -h" and "df -i" show what is full"#
      ),
      (.tooLarge(path, limit: 1 << 20), #""/etc/corosync.conf" exceeds the limit of 1 MiB"#),
      (.locked("/l", waited: .milliseconds(500), by: nil), #""/l" is still locked after 0.5 s"#),
      (.lockReleased, "the write lock was released before the change"),
      (
        .entryDamaged("/e", .missing(file: "old.conf")),
        #"cannot read "/e": its file "old.conf" is missing"#
      ),
      (
        .noStateDirectory,
        "set HOME or XDG_STATE_HOME to an absolute path, under which the journal is stored"
      ),
    ] as [(StoreError, String)])
  func isOneClause(error: StoreError, text: String) {
    #expect(error.description == text)
  }

  @Test func anUnknownErrorKeepsItsNumber() {
    #expect(Errno(rawValue: 9999).explained.hasSuffix("(errno 9999)"))
  }
}

@Suite struct UTCTimeTests {
  @Test(arguments: [
    (0, "1970-01-01T00:00:00Z"),
    (951_782_399, "2000-02-28T23:59:59Z"),
    (951_782_400, "2000-02-29T00:00:00Z"),
    (1_709_251_200, "2024-03-01T00:00:00Z"),
    (1_795_234_530, "2026-11-21T04:15:30Z"),
    (4_107_542_400, "2100-03-01T00:00:00Z"),
    (253_402_300_799, "9999-12-31T23:59:59Z"),
  ])
  func writesAndReadsBack(seconds: Int64, text: String) {
    let time = UTCTime(secondsSince1970: seconds)
    #expect(time.description == text)
    #expect(UTCTime(text) == time)
    #expect(UTCTime(time.compact) == time)
  }

  @Test func staysWithinItsRange() {
    #expect(UTCTime(secondsSince1970: -5).description == "1970-01-01T00:00:00Z")
    #expect(UTCTime(secondsSince1970: .max).description == "9999-12-31T23:59:59Z")
  }

  @Test(arguments: [
    "", "2026-11-21", "2026-13-01T00:00:00Z", "2026-02-29T00:00:00Z", "2026-00-10T00:00:00Z",
    "2026-01-01T24:00:00Z", "2026-01-01T00:60:00Z", "2026-01-01 00:00:00Z", "99999999T999999Z",
    "20261121T041530z", "+0261121T041530Z",
  ])
  func refusesWhatIsNoTime(text: String) {
    #expect(UTCTime(text) == nil)
  }

  @Test(arguments: 0..<100 as Range<UInt64>)
  func everyTimeComesBack(seed: UInt64) {
    var random = SplitMix64(seed: seed)
    let time = UTCTime(secondsSince1970: .random(in: 0...253_402_300_799, using: &random))
    #expect(UTCTime(time.description) == time, "seed \(seed)")
    #expect(UTCTime(time.compact) == time, "seed \(seed)")
  }
}

@Suite struct EntryIDTests {
  @Test func isWrittenWithTimeAndNumber() {
    let id = EntryID(time: UTCTime(secondsSince1970: 1_795_234_530), number: 7)
    #expect(id.description == "20261121T041530Z-000007")
    #expect(EntryID(id.description) == id)
  }

  @Test func numbersMayBeLong() {
    let id = EntryID(time: UTCTime(secondsSince1970: 0), number: 123_456_789)
    #expect(EntryID(id.description) == id)
  }

  @Test func orderIsThatOfTheNumbers() {
    let first = EntryID(time: UTCTime(secondsSince1970: 500), number: 1)
    let second = EntryID(time: UTCTime(secondsSince1970: 400), number: 2)
    #expect(first < second)
  }

  @Test(arguments: [
    "", "-", "lost+found", "20261121T041530Z", "20261121T041530Z-7", "20261121T041530Z-000000",
    "20261121T041530Z-+00007", "20261121T041530Z-0000007", "20261121T041530Z-000007-1",
    "2026-11-21T04:15:30Z-000007", "20261121T041530Z-9223372036854775807",
  ])
  func refusesOtherNames(text: String) {
    #expect(EntryID(text) == nil)
  }
}

@Suite struct ChecksumTests {
  /// Examples of FIPS 180-4, and lengths near the ends of blocks with the results of sha256sum(1).
  @Test(arguments: [
    ("", 1, "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"),
    ("abc", 1, "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"),
    ("a", 1_000_000, "cdc76e5c9914fb9281a1c7e284d73e67f1809a48a497200e046d39ccc7112cd0"),
    ("b", 55, "eb2c86e932179f4ba13fe8715a26124b77d6bad290b9b4c1cc140cf633300c19"),
    ("b", 56, "a5fc6e203a4c2b657d0d153885932414b2ffc6a93f0f8bf8b3183315e5a7212c"),
    ("b", 63, "94e419fabac7f930810f9636354042f8c1426d2f834d4ab65c93dc1e69326b13"),
    ("b", 64, "a0fab1377f49a759b57f63318262ebe89fabfc990e8e93ceac2984561482b9d4"),
    ("b", 119, "68297a9eb141ce16bbc0847da1c0c48e2858704feaa13993bde29f87a198a6e1"),
    ("b", 120, "392add47fbaa8197a874ebe770a947a26dd6f2becce5f64688cc4d18c9da93bd"),
  ])
  func isThatOfTheStandard(text: String, count: Int, checksum: String) {
    let bytes = [[UInt8]](repeating: Array(text.utf8), count: count).flatMap { $0 }
    #expect(Checksum(bytes).text == checksum)
  }
}
