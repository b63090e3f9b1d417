import CorosyncSafeEdit
import CorosyncStore
import Glibc
import TestSupport
import Testing

/// Changes that a program of an earlier release left unfinished are finished by this one.
struct EarlierRecordsTests {
  private func bench(_ name: String, _ edit: (String) -> String = { $0 }) throws -> TwinBench {
    try TwinBench(records: "1/\(name)", edit)
  }

  @Test(arguments: [
    ("prepared", Recovery.Result.notWritten, 0), ("written", .verified, 1),
    ("reloaded", .verified, 1), ("followed", .verified, 1), ("no-reload", .completed, 0),
  ])
  func aChangeIsProvedOrClosed(name: String, result: Recovery.Result, reloads: Int) throws {
    let bench = try bench(name)
    #expect(try bench.editor().recover().map(\.result) == [result])
    #expect(bench.cluster.reloads.count == reloads)
    #expect(try bench.editor().recover().isEmpty)
    try bench.setToken(6000)
  }

  @Test func aChangeThatWaitsForAWordIsKnown() throws {
    let bench = try bench("waiting")
    let entry = try #require(try bench.editor().openEntries().first)
    #expect(entry.isOfAllNodes && entry.change.wayBackVersion == "9")
    #expect(entry.deadline?.description == "2026-12-20T17:12:49Z")
    #expect(entry.change.members == [1, 2, 3])
  }

  @Test(arguments: [SeriesDirection.onward, .back])
  func stepsAreGoneOnWithOrUndone(direction: SeriesDirection) throws {
    try expectEnd(of: try bench("steps"), direction)
  }

  private func expectEnd(of bench: TwinBench, _ direction: SeriesDirection) throws {
    let series = try #require(try bench.editor().openSeries().first)
    let editor = try bench.editor()
    #expect(try editor.position(in: series) == 1)
    let outcome = try editor.resume(series, direction)
    #expect(outcome.position == (direction == .back ? 0 : 4), "\(outcome.ending)")
    #expect(try bench.editor().openSeries().isEmpty)
    #expect(bench.witness.events.first != "set aside")
  }

  // MARK: Records without the keys of later formats

  private static func withoutLaterKeys(_ record: String) -> String {
    let later = ["members: ", "node: ", "sha256-"]
    return record.split(separator: "\n").filter { line in !later.contains { line.hasPrefix($0) } }
      .map { "\($0)\n" }.joined()
  }

  @Test func aChangeOfTheFirstReleaseIsLoadedBeforeItIsClosed() throws {
    let bench = try bench("written") { Self.withoutLaterKeys($0) }
    #expect(try bench.editor().recover().map(\.result) == [.verified])
    #expect(bench.cluster.reloads.count == 1)
  }

  @Test(arguments: [SeriesDirection.onward, .back])
  func stepsOfTheFirstReleaseAreGoneOnWithOrUndone(direction: SeriesDirection) throws {
    let bench = try bench("steps")
    let plan = try #require(try bench.editor().openSeries().first).plan
    let path = "state/series/\(try CommandFile.names(in: bench.folder["state/series"])[0])"
    let text = Self.withoutLaterKeys(try CommandFile.text(bench.folder[path]))
      .replacing("corosync-edit-series: 2", with: "corosync-edit-series: 1")
    try CommandFile.remove(bench.folder[path])
    try bench.folder.makeFolder(path)
    let lines = text.split(separator: "\n").filter { !$0.hasPrefix("content-") }
    try bench.folder.write("\(path)/series", lines.map { "\($0)\n" }.joined())
    for (number, content) in plan.contents.enumerated() {
      try bench.folder.write("\(path)/\(number).conf", content)
    }
    try expectEnd(of: bench, direction)
  }
}
