import MemoryFiles
import SystemPackage
import Testing

@testable import CorosyncStore

@Suite struct RecoverTests {
  let bench = StoreBench()

  @Test func theOldContentCanBePutBack() throws {
    let changed = try bench.write().entry
    let store = try bench.store()
    let lock = try store.lock()
    let snapshot = try store.read()
    var change = StoreBench.change
    change.undoes = changed.entry.id
    let undone = try store.write(
      store.journal.oldBytes(of: changed.entry.id), over: snapshot, as: change, under: lock)
    lock.release()
    try undone.entry.advance(to: .completed)
    try changed.advance(to: .rolledBack)
    #expect(bench.files.bytes(at: StoreBench.live) == StoreBench.old)
    let listing = try bench.listing()
    #expect(listing.entries.map(\.stage) == [.completed, .rolledBack])
    #expect(listing.entries.first?.change.undoes == changed.entry.id)
    #expect(listing.openEntries.isEmpty)
  }

  @Test func theContentIsComparedWithBothInTheJournal() throws {
    let entry = try bench.write().entry.entry
    let store = try bench.store()
    #expect(try store.liveContent(of: entry).content == .new)
    bench.files.put(StoreBench.live, StoreBench.old)
    #expect(try store.liveContent(of: entry).content == .old)
    bench.files.put(StoreBench.live, [1])
    let other = try store.liveContent(of: entry)
    #expect(other.content == nil)
    #expect(other.file.bytes == [1])
  }

  @Test func onlyTheFilesOfTheEntryAreRemoved() throws {
    let held = try bench.write().entry
    let own = StoreBench.live.sibling(held.entry.temporaryName)
    let next = StoreBench.entries.appending(held.entry.id.description).appending("entry.new")
    let foreign: FilePath = "/etc/corosync/.corosync.conf.swp"
    for path in [own, next, foreign] { bench.files.put(path, []) }
    let store = try bench.store()
    let lock = try store.lock()
    #expect(try store.removeLeftovers(of: held, under: lock) == [own, next])
    #expect(bench.files.list(bench.directory) == [".corosync.conf.swp", "corosync.conf"])
    #expect(try store.leftovers().isEmpty)
    lock.release()
    #expect(throws: StoreError.self) { try store.removeLeftovers(of: held, under: lock) }
  }

  @Test func theLiveFileIsNeverTakenForATemporaryOne() throws {
    let id = try bench.write().entry.entry.id
    bench.files.restart()
    let path = StoreBench.entries.appending(id.description).appending("entry")
    let text = String(decoding: try #require(bench.files.bytes(at: path)), as: UTF8.self)
    bench.files.put(
      path,
      Array(
        text.replacing(
          "temporary: .corosync.conf.corosync-edit.\(id)",
          with: "temporary: corosync.conf"
        ).utf8))
    let store = try bench.store()
    let lock = try store.lock()
    let held = try #require(try store.journal.hold(id))
    #expect(try store.removeLeftovers(of: held, under: lock).isEmpty)
    #expect(bench.files.bytes(at: StoreBench.live) == StoreBench.new)
  }

  @Test(arguments: ["old.conf", "new.conf"])
  func aDamagedContentIsNeverGivenOut(name: String) throws {
    let entry = try bench.write().entry.entry
    let path = StoreBench.entries.appending(entry.id.description).appending(name)
    let bytes = try #require(bench.files.bytes(at: path))
    bench.files.put(path, Array(bytes.dropLast(3)))
    let store = try bench.store()
    let error = #expect(throws: StoreError.self) {
      _ = try store.journal.oldBytes(of: entry.id)
      _ = try store.journal.newBytes(of: entry.id)
    }
    #expect(error?.description.contains("\"\(name)\" was damaged or changed") == true)
    // The content of the live file is still recognized.
    #expect(try store.liveContent(of: entry).content == .new)
    bench.files.put(StoreBench.live, StoreBench.old)
    #expect(try store.liveContent(of: entry).content == .old)
  }

  @Test func anEntryOfAnotherFileIsFoundWhereItIs() throws {
    let entry = try bench.write().entry.entry
    bench.files.put("/etc/other.conf", [])
    let other = try ConfigurationStore(
      path: "/etc/other.conf",
      state: StateDirectory(path: "/var/lib/corosync-edit", user: 0, fileSystem: bench.files),
      process: ProcessFacts(id: 1, command: "x"), backend: .directory, clock: bench.clock)
    let live = try other.liveContent(of: entry)
    #expect(live.content == .new)
    #expect(live.file.path == StoreBench.live)
  }
}
