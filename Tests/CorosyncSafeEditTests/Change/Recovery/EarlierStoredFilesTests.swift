import CorosyncConf
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit
@testable import CorosyncStore

/// Nothing is lost in reading the files of `Tests/Records/6`.
struct EarlierStoredFilesTests {
  private func state(of name: String) -> StateDirectory {
    StateDirectory(path: FilePath(Repository.path("Tests/Records/6/\(name)/state")), user: 0)
  }

  /// Returns the open change of a case, after checking all of its lines and contents.
  private func openChange(of name: String) throws -> (entry: JournalEntry, journal: Journal) {
    let journal = Journal(
      directory: state(of: name), process: ProcessFacts(id: 1, command: "tests"),
      clock: SystemClock())
    let listing = try journal.list()
    #expect(listing.damaged.isEmpty)
    let entry = try #require(listing.openEntries.first)
    let stored = try CommandFile.read(journal.path(of: entry.id).appending("entry").string)
    let lineFeed = UInt8(ascii: "\n")
    #expect(
      Set(stored.split(separator: lineFeed)).isSubset(of: entry.text.split(separator: lineFeed)))
    let versions = try [RecordedContent.old, .new, .rollback].map {
      Configuration(Document(try journal.content($0, of: entry))).configVersion
    }
    #expect(versions == [1, 2, 3])
    return (entry, journal)
  }

  @Test(arguments: ["uno", "dos", "tres"])
  func `a held change has its reasons`(node: String) throws {
    let entry = try openChange(of: "held/\(node)").entry
    #expect(entry.holdReasons?.isEmpty == false && entry.deadline != nil)
  }

  @Test func `a decision that the guard has not read is still there`() throws {
    let (entry, journal) = try openChange(of: "word")
    #expect(journal.decision(for: entry.id) == .back)
  }

  @Test func `the settings in use are those from before the reload`() throws {
    let content = try #require(SettingsInUse(in: state(of: "started")).content(since: .zero))
    let file = try CommandFile.text(Repository.path("Tests/Records/6/started/corosync.conf"))
    #expect(content == Array(file.replacing("    wait_for_all: 1\n", with: "").utf8))
  }
}
