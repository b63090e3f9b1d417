import MemoryFiles
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncStore

/// Each call of a change fails once with each of the errors.
@Suite struct WriteFaultTests {
  static let errors: [Errno] = [.noSpace, .ioError, .readOnlyFileSystem, .permissionDenied]

  /// The calls from the lock to its release.
  static func calls(_ bench: StoreBench) throws -> [MemoryFileSystem.Call] {
    bench.files.set(.none)
    try bench.write().entry.release()
    return bench.files.calls
  }

  @Test(.slowInDebugBuild, arguments: errors)
  func theFileIsWhollyOldOrNewAndTheErrorSaysWhich(errno: Errno) throws {
    let calls = try Self.calls(StoreBench())
    #expect(calls.count > 40)
    for index in calls.indices {
      try check(StoreBench(), index, calls[index], errno)
    }
  }

  @Test(.slowInDebugBuild, arguments: errors)
  func onPmxcfsToo(errno: Errno) throws {
    let calls = try Self.calls(PmxcfsTests.bench())
    for index in calls.indices {
      try check(PmxcfsTests.bench(), index, calls[index], errno)
    }
  }

  func check(_ bench: StoreBench, _ index: Int, _ call: MemoryFileSystem.Call, _ errno: Errno)
    throws
  {
    let comment: Comment = "\(call) as number \(index)"
    bench.files.set(.fail(at: index, with: errno))
    do {
      let written = try bench.write()
      #expect(bench.files.bytes(at: bench.live) == StoreBench.new, comment)
      #expect(
        written.entry.entry.stage == (written.warnings.isEmpty ? .written : .prepared)
          || isNotDurable(written), comment)
      written.entry.release()
    } catch {
      #expect(bench.files.bytes(at: bench.live) == StoreBench.old, comment)
      #expect(error.description.contains(errno.explained), comment)
      // On pmxcfs, only EACCES proves that no other node has made the rename.
      let isSharedRename =
        call.name == "rename" && call.path.string.hasPrefix("/etc/pve/.corosync.conf.corosync-edit")
      let isUncertain = isSharedRename && errno != .permissionDenied
      if case .write(let failure) = error {
        #expect(failure.liveContent == (isUncertain ? nil : .old), comment)
        #expect(failure.leftovers.isEmpty, comment)
      }
      let open = try bench.listing().openEntries
      #expect(open.count == (isUncertain ? 1 : 0), comment)
      for entry in open { try recover(bench, entry.id) }
    }
    // A lock that could not be removed is removed when it is stale.
    try? bench.files.removeDirectory("/etc/pve/priv/lock/file-corosync_conf")
    #expect(try bench.store().leftovers().isEmpty, comment)
    bench.files.set(.none)
    try bench.write(Array("next".utf8)).entry.release()
    #expect(bench.files.bytes(at: bench.live) == Array("next".utf8), comment)
    #expect(!bench.files.list(StoreBench.entries).contains { $0.hasPrefix(".") }, comment)
    #expect(try bench.listing().damaged.isEmpty, comment)
  }

  private func isNotDurable(_ written: Written) -> Bool {
    if case .notDurable? = written.warnings.first { true } else { false }
  }

  @Test func aRehearsedFileThatCannotBeRemovedIsNamed() throws {
    let bench = StoreBench()
    let store = try bench.store()
    let lock = try store.lock()
    let snapshot = try store.read()
    let id = try #require(EntryID("20260101T000000Z-000001"))
    let temporary = try id.temporaryName(for: StoreBench.live).string
    bench.files.set(.rule { call, _ in call.name == "unlink" ? .ioError : nil })
    do {
      _ = try store.stage(
        StoreBench.new, rollback: StoreBench.old, over: snapshot, as: StoreBench.change, id: id,
        under: lock)
      Issue.record("the change was staged")
    } catch {
      #expect(error.description.contains(temporary), "\(error)")
    }
  }

  @Test(arguments: errors)
  func aTemporaryFileThatCannotBeRemovedIsNamed(errno: Errno) throws {
    let calls = try Self.calls(StoreBench())
    let first = try #require(calls.firstIndex { $0.name == "fchown" })
    let last = try #require(calls.lastIndex { $0.name == "rename" && isLive($0.path) })
    for index in first...last {
      let bench = StoreBench()
      let comment: Comment = "\(calls[index]) as number \(index)"
      bench.files.set(
        .rule { call, number in
          number == index && call.name != "close" || call.name == "unlink" ? errno : nil
        })
      guard calls[index].name != "close" else { continue }
      let error = #expect(throws: StoreError.self, comment) { try bench.write() }
      guard case .write(let failure)? = error else {
        Issue.record("no write failure: \(comment)")
        continue
      }
      bench.files.set(.none)
      #expect(bench.files.bytes(at: StoreBench.live) == StoreBench.old, comment)
      #expect(try bench.store().leftovers() == failure.leftovers, comment)
      #expect(failure.leftovers.count == 1, comment)
      // The entry stays open, so that the next program removes the temporary file.
      let entry = try #require(try bench.listing().openEntries.first, comment)
      try recover(bench, entry.id)
      #expect(try bench.store().leftovers().isEmpty, comment)
    }
  }

  private func isLive(_ path: FilePath) -> Bool {
    path.removingLastComponent() == "/etc/corosync"
  }

  private func recover(_ bench: StoreBench, _ id: EntryID) throws {
    let store = try bench.store()
    let lock = try store.lock()
    let held = try #require(try store.journal.hold(id))
    try store.removeLeftovers(of: held, under: lock)
    try held.advance(to: .abandoned)
    lock.release()
  }

  @Test func aFolderThatCannotBeSynchronizedLeavesTheNewContentInDoubt() throws {
    let bench = StoreBench()
    bench.files.set(
      .rule { call, _ in call == .init(name: "fsync", path: "/etc/corosync") ? .ioError : nil })
    let written = try bench.write()
    #expect(written.entry.entry.stage == .written)
    #expect(
      written.warnings.map(\.description) == [
        #"the new content of "/etc/corosync/corosync.conf" is in place but may not survive a power"#
          + #" failure: cannot fsync "/etc/corosync": input/output error (EIO)"#
      ])
  }

  @Test func theMessageNamesCallPathsReasonAndContent() {
    let bench = StoreBench()
    bench.files.set(
      .rule { call, _ in
        call.name == "rename" && call.path.removingLastComponent() == "/etc/corosync"
          ? .noSpace : nil
      })
    let error = #expect(throws: StoreError.self) { try bench.write() }
    #expect(
      error?.description
        == #"cannot rename "/etc/corosync/.corosync.conf.corosync-edit.20261121T041530Z-000001""#
        + #" to "/etc/corosync/corosync.conf": no space left on device (ENOSPC);"#
        + #" "df -h" and "df -i" show what is full; the old content of "/etc/corosync/corosync.conf" is in place"#
    )
  }
}

/// The process dies before each of its calls, and the next one checks what is left.
@Suite struct CrashTests {
  enum End: CaseIterable {
    case killed
    case powerLost
    case powerLostButNamesKept
  }

  /// A whole change, up to its proof.
  static func change(_ bench: StoreBench) throws(StoreError) {
    let written = try bench.write()
    try written.entry.advance(to: .reloaded)
    try written.entry.advance(to: .verified)
    written.entry.release()
  }

  @Test(.slowInDebugBuild, arguments: End.allCases)
  func theJournalTellsTheTruth(end: End) throws {
    let dry = StoreBench()
    dry.files.set(.none)
    try Self.change(dry)
    for index in dry.files.calls.indices {
      try check(StoreBench(), index, dry.files.calls[index], end)
    }
  }

  @Test(.slowInDebugBuild, arguments: End.allCases)
  func onPmxcfsToo(end: End) throws {
    let dry = PmxcfsTests.bench()
    dry.files.set(.none)
    try Self.change(dry)
    for index in dry.files.calls.indices {
      try check(PmxcfsTests.bench(), index, dry.files.calls[index], end)
    }
  }

  func check(_ bench: StoreBench, _ index: Int, _ call: MemoryFileSystem.Call, _ end: End) throws {
    let comment: Comment = "died before \(call), number \(index), \(end)"
    bench.files.set(.crash(at: index))
    try? Self.change(bench)
    switch end {
    case .killed: bench.files.restart()
    case .powerLost: bench.files.losePower(keepingNames: false)
    case .powerLostButNamesKept: bench.files.losePower(keepingNames: true)
    }
    let live = try #require(bench.files.bytes(at: bench.live), comment)
    #expect(live == StoreBench.old || live == StoreBench.new, comment)

    let listing = try bench.listing()
    #expect(listing.damaged.isEmpty, comment)
    #expect(listing.entries.count <= 1, comment)
    if live == StoreBench.new { #expect(listing.entries.count == 1, comment) }
    if let entry = listing.entries.first, entry.stage != .prepared {
      #expect(live == StoreBench.new, comment)
    }
    try recover(bench, listing, live, comment)
    try checkNothingIsLeft(bench, comment)
  }

  private func recover(
    _ bench: StoreBench, _ listing: JournalListing, _ live: [UInt8], _ comment: Comment
  ) throws {
    let store = try bench.store(pid: 101)
    PmxcfsTests.letLocksExpire(bench.files)
    let lock = try store.lock()
    defer { lock.release() }
    for entry in listing.openEntries {
      let held = try #require(try store.journal.hold(entry.id), comment)
      let (content, file) = try store.liveContent(of: held.entry)
      #expect(file.bytes == live, comment)
      #expect(
        content == (live == StoreBench.old ? .old : live == StoreBench.new ? .new : nil), comment)
      #expect(content != nil, comment)
      #expect(try store.journal.oldBytes(of: entry.id) == StoreBench.old, comment)
      try store.removeLeftovers(of: held, under: lock)
      try held.advance(to: live == StoreBench.new ? .completed : .abandoned)
    }
  }

  private func checkNothingIsLeft(_ bench: StoreBench, _ comment: Comment) throws {
    #expect(try bench.store().leftovers().isEmpty, comment)
    try bench.write(Array("next".utf8)).entry.release()
    #expect(bench.files.bytes(at: bench.live) == Array("next".utf8), comment)
    for name in bench.files.list(StoreBench.entries) {
      #expect(EntryID(name) != nil, comment)
      #expect(
        bench.files.list(StoreBench.entries.appending(name)) == ["entry", "new.conf", "old.conf"],
        comment)
    }
  }
}
