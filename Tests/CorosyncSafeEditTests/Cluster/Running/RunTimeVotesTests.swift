import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// Votes that were set in a daemon's map to force quorum.
struct RunTimeVotesTests {
  private static func file(_ quorum: String, totem: String = "") -> Configuration {
    RefusedReload.configuration(RefusedReload.file(totem: totem, quorum: quorum))
  }

  private static func device(_ algorithm: String, _ votes: String) -> String {
    "device {\nmodel: net\n\(votes)\nnet {\nhost: 10.0.0.9\nalgorithm: \(algorithm)\n}\n}"
  }

  /// The section `quorum` as the file has it, and as the map has it.
  private static let sections = [
    (device("ffsplit", "votes: 1"), device("ffsplit", "votes: 0")),
    (device("lms", ""), device("lms", "votes: 0")),
    (device("lms", "votes: 2"), device("lms", "votes: 0")),
    ("", "expected_votes: 1"), ("expected_votes: 3", "expected_votes: 1"),
  ]

  private func daemon(_ quorum: String) -> RunningConfiguration {
    RunningConfiguration(Self.file(quorum), isDamaged: false, observed: nil)
  }

  @Test(arguments: sections) func `the daemon still runs its file`(written: String, set: String) {
    let file = Self.file(written)
    #expect(daemon(set).match(file) == .exact)
    #expect(daemon(set).configuration(besides: file) === file)
  }

  @Test(arguments: sections)
  func `a rebuilt file lacks them, and the edit`(written: String, set: String) throws {
    let edited = Self.file(written, totem: "token: 5000")
    #expect(daemon(set).match(edited) == .different)
    let (rebuilt, _) = try #require(daemon(set).rebuiltFile(like: edited))
    #expect(rebuilt.runsLike(Self.file(written)))
  }

  @Test func `a device that an edit has removed gets its usual votes back`() throws {
    let running = daemon(Self.device("ffsplit", "votes: 0"))
    let (rebuilt, _) = try #require(running.rebuiltFile(like: Self.file("")))
    #expect(rebuilt.quorum.device?.votes?.value == 1)
  }

  @Test func `other votes are still a difference`() {
    #expect(daemon("expected_votes: 5").match(Self.file("")) == .different)
    let file = Self.file(Self.device("lms", "votes: 2"))
    #expect(daemon(Self.device("lms", "votes: 1")).match(file) == .different)
  }
}
