import MemoryFiles
import SystemPackage
import Testing

@testable import CorosyncStore

@Suite struct SeriesTests {
  static let folder: FilePath = "/var/lib/corosync-edit/series"
  static let plan = ChangeSeries.Plan(
    purpose: "link move 0\n\u{1B}[31m", titles: ["add link 1", "remove link 0: now"],
    contents: [Array("a".utf8), [0, 255, 10], []], user: 7, login: "anna")

  let bench = StoreBench()

  @discardableResult
  static func begin(
    _ bench: StoreBench, of file: FilePath = StoreBench.live
  ) throws(StoreError) -> HeldSeries {
    let store = try bench.store()
    let lock = try store.lock()
    defer { lock.release() }
    return try store.journal.begin(plan, of: file, under: lock)
  }

  static func end(_ bench: StoreBench, _ held: HeldSeries) throws(StoreError) {
    let store = try bench.store()
    let lock = try store.lock()
    defer { lock.release() }
    try store.journal.end(held, under: lock)
  }

  private func open() throws -> [ChangeSeries] {
    try bench.store().journal.openSeries(of: StoreBench.live)
  }

  @Test func isReadAsItWasRecorded() throws {
    #expect(try open().isEmpty)
    let held = try Self.begin(bench)
    let found = try open()
    #expect(found == [held.series])
    #expect(found.first?.plan == Self.plan)
    #expect(found.first?.process == ProcessFacts(id: 100, command: "corosync-edit"))
    try Self.end(bench, held)
    #expect(try open().isEmpty)
    #expect(bench.files.list(Self.folder).isEmpty)
  }

  @Test func isNotThatOfAnotherFile() throws {
    let other = try Self.begin(bench, of: "/etc/other.conf")
    #expect(try open().isEmpty)
    try Self.end(bench, other)
  }

  @Test func aLivingProgramIsSeen() throws {
    let held = try Self.begin(bench)
    let journal = try bench.store(pid: 101).journal
    let series = try #require(try open().first)
    #expect(try journal.isHeldByLivingProcess(series))
    #expect(try journal.hold(series) == nil)
    held.release()
    #expect(try !journal.isHeldByLivingProcess(series))
    #expect(try journal.hold(series)?.series == series)
  }

  @Test func isNotHeldAfterAnotherProgramHasEndedIt() throws {
    let held = try Self.begin(bench)
    let journal = try bench.store(pid: 101).journal
    let series = try #require(try open().first)
    try Self.end(bench, held)
    #expect(try !journal.isHeldByLivingProcess(series))
    #expect(try journal.hold(series) == nil)
  }

  /// The file system of Proxmox VE can't rename a folder that is not empty.
  @Test func isSeenByAllNodesOnPmxcfs() throws {
    let bench = PmxcfsTests.bench()
    let held = try Self.begin(bench, of: bench.live)
    let folder: FilePath = "/etc/pve/priv/corosync-edit"
    #expect(bench.files.list(folder) == [held.series.id.description, "lock"])
    #expect(try bench.store().journal.openSeries(of: bench.live) == [held.series])
    try Self.end(bench, held)
    #expect(bench.files.list(folder) == ["lock"])
    let names = bench.files.calls.filter { $0.name == "rename" }.map(\.path)
    #expect(names.allSatisfy { bench.files.list($0).isEmpty })
  }

  @Test func needsTheWriteLock() throws {
    let store = try bench.store()
    let lock = try store.lock()
    lock.release()
    #expect(throws: StoreError.self) {
      try store.journal.begin(Self.plan, of: StoreBench.live, under: lock)
    }
    let held = try Self.begin(bench)
    #expect(throws: StoreError.self) { try store.journal.end(held, under: lock) }
    #expect(try open() == [held.series])
  }

  /// A line of the record, its damaged form, and a word of the error.
  @Test(arguments: [
    ("changes: 2", "changes: 0", "changes"), ("changes: 2", "changes: 65", "changes"),
    ("changes: 2", "changes: -1", "changes"), ("change-2: ", "change-3: ", "change-2"),
    ("corosync-edit-series: 2", "corosync-edit-series: 3", "format \"3\""),
    ("content-0: a", "content-0: b", "content-0"), ("content-1: ", "content-9: ", "content-1"),
    ("file: /", "file: ", "file"), ("user: 7\n", "", "user"), ("user: 7\n", "user: 7", "user"),
    ("user: 7\n", "user 7\n", "broken"),
  ])
  func aDamagedRecordIsToldAndHoldsNothingUp(old: String, new: String, word: String) throws {
    let series = try Self.begin(bench).series
    let path = Self.folder.appending(series.id.description)
    let text = String(decoding: series.text, as: UTF8.self)
    #expect(text.contains(old))
    bench.files.put(path, Array(text.replacing(old, with: new).utf8))
    try expectDamage(of: series, word)
  }

  @Test func aRecordIsLeftToTheProgramThatIsAtWorkOnIt() throws {
    let held = try Self.begin(bench)
    let path = Self.folder.appending(held.series.id.description)
    let file = try bench.files.open(path, for: .rewriting)
    try bench.files.writeAll(Array("corosync-edit-series: 9\n".utf8), to: file)
    bench.files.close(file)
    let store = try bench.store()
    let damaged = try #require(try store.journal.damagedSeries().first)
    let lock = try store.lock()
    #expect(try store.journal.setAside(damaged, under: lock) == nil)
    held.release()
    #expect(try store.journal.setAside(damaged, under: lock) != nil)
  }

  private func expectDamage(of series: ChangeSeries, _ word: String) throws {
    let store = try bench.store()
    let damaged = try #require(try store.journal.damagedSeries().first)
    #expect(damaged.error.description.contains(word), "\(damaged.error)")
    #expect(try open().isEmpty)
    let lock = try store.lock()
    let place = try store.journal.setAside(damaged, under: lock)
    #expect(place == Self.folder.appending("damaged-\(series.id)"))
    #expect(try store.journal.damagedSeries().isEmpty)
    #expect(bench.files.list(Self.folder) == ["damaged-\(series.id)"])
  }

  @Test(arguments: CrashTests.End.allCases)
  func isWholeOrNotThereWhereverTheProgramDies(end: CrashTests.End) throws {
    func run(_ bench: StoreBench) throws(StoreError) { try Self.end(bench, try Self.begin(bench)) }
    let dry = StoreBench()
    dry.files.set(.none)
    try run(dry)
    #expect(dry.files.calls.count > 20)
    for index in dry.files.calls.indices {
      let bench = StoreBench()
      bench.files.set(.crash(at: index))
      try? run(bench)
      switch end {
      case .killed: bench.files.restart()
      case .powerLost: bench.files.losePower(keepingNames: false)
      case .powerLostButNamesKept: bench.files.losePower(keepingNames: true)
      }
      let comment: Comment = "died before \(dry.files.calls[index]), number \(index)"
      let journal = try bench.store(pid: 101).journal
      for series in try journal.openSeries(of: StoreBench.live) {
        #expect(series.plan == Self.plan, comment)
        try Self.end(bench, try #require(try journal.hold(series), comment))
      }
      // The next series removes everything that was left half made.
      try Self.end(bench, try Self.begin(bench))
      #expect(bench.files.list(Self.folder).isEmpty, comment)
    }
  }

  @Test(arguments: WriteFaultTests.errors)
  func aFailureLeavesNothingBehind(errno: Errno) throws {
    let dry = StoreBench()
    dry.files.set(.none)
    try Self.begin(dry)
    for index in dry.files.calls.indices {
      let bench = StoreBench()
      bench.files.set(.fail(at: index, with: errno))
      let held = try? Self.begin(bench)
      bench.files.set(.none)
      let open = try bench.store().journal.openSeries(of: StoreBench.live)
      #expect(open == (held.map { [$0.series] } ?? []), "call \(index)")
    }
  }
}
