import CorosyncSafeEdit
import CorosyncStore
import Testing

/// The asynchronous calls that end unfinished work; `AsyncCallTests` has those for real machines.
struct AsyncEntryPointTests {
  @Test func anInterruptedChangeIsRecovered() async throws {
    let bench = try TwinBench(records: "1/written")
    #expect(try await bench.editor().recoverAsync().map(\.result) == [.verified])
    #expect(bench.cluster.reloads.count == 1)
    #expect(try await bench.editor().recoverAsync().isEmpty)
  }

  @Test(arguments: [(SeriesDirection.onward, 4), (.back, 0)])
  func aSeriesIsResumed(_ direction: SeriesDirection, end: Int) async throws {
    let bench = try TwinBench(records: "1/steps")
    let series = try #require(try bench.editor().openSeries().first)
    #expect(try await bench.editor().resumeAsync(series, direction).position == end)
    #expect(try bench.editor().openSeries().isEmpty)
  }

  @Test func cancellingTheTaskPausesASeries() async throws {
    let bench = try TwinBench(records: "1/steps")
    let editor = try bench.editor()
    let series = try #require(try editor.openSeries().first)
    let task = Task {
      withUnsafeCurrentTask { $0?.cancel() }
      return try await editor.resumeAsync(series, .onward)
    }
    #expect(try await task.value.position == 1)
    #expect(try bench.editor().openSeries().count == 1)
  }
}
