import CorosyncSafeEdit
import CorosyncStore
import Glibc
import TestSupport
import Testing

/// Changes that a program of an earlier release left unfinished are finished by this one.
struct EarlierRecordsTests {
  private func bench(_ name: String) throws -> TwinBench { try TwinBench(records: "1/\(name)") }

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
    #expect(entry.isOfAllNodes && entry.change.rollbackVersion == "9")
    #expect(entry.deadline?.description == "2026-12-20T17:12:49Z")
    #expect(entry.change.members == [1, 2, 3])
  }

  @Test(arguments: [SeriesDirection.onward, .back])
  func stepsAreGoneOnWithOrUndone(direction: SeriesDirection) throws {
    let bench = try bench("steps")
    let series = try #require(try bench.editor().openSeries().first)
    let editor = try bench.editor()
    #expect(try editor.position(in: series) == 1)
    let outcome = try editor.resume(series, direction)
    #expect(outcome.position == (direction == .back ? 0 : 4), "\(outcome.ending)")
    #expect(try bench.editor().openSeries().isEmpty)
    #expect(bench.witness.events.first != "set aside")
  }
}
