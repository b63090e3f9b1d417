import CorosyncConf
import CorosyncStore
import Synchronization
import Testing

@testable import CorosyncSafeEdit

/// What `verify` says about a move that has not ended.
struct StoppedSeriesTests {
  private func problems(_ bench: TwinBench) throws -> [String] {
    try bench.editor().verify().problems.filter { $0.kind == .unfinishedJob }.map(\.description)
  }

  @Test(arguments: [false, true])
  func `a stopped move is a problem until it is finished`(onPmxcfs: Bool) throws {
    var bench = try TwinBench(onPmxcfs: onPmxcfs)
    bench.options.forced = ["rollback-needs-quorum"]
    bench.witness.whenAtStep { $0.number <= 2 }
    _ = try bench.editor().apply(TwinBench.move, allowing: .steps)
    let stopped = try problems(bench)
    #expect(stopped.count == 1 && stopped[0].hasSuffix("stopped after step 2 of 4"), "\(stopped)")

    bench.witness.whenAtStep { _ in true }
    _ = try bench.editor().resume(try #require(bench.editor().openSeries().first), .onward)
    #expect(try problems(bench).isEmpty)
  }

  @Test func `a running move is no problem`() throws {
    let bench = try TwinBench()
    let observer = try bench.editor()
    let verdicts = Mutex<[Bool?]>([])
    bench.witness.whenAtStep { _ in
      let isVerified = try? observer.verify().isVerified
      verdicts.withLock { $0.append(isVerified) }
      return true
    }
    _ = try bench.editor().apply(TwinBench.move, allowing: .steps)
    #expect(verdicts.withLock { Set($0) } == [true])
  }

  @Test(arguments: [(60, false), (3600, true)])
  func `the move of a node that can't be asked counts as running only for a while`(
    age: Int64, isProblem: Bool
  ) throws {
    var bench = try TwinBench(onPmxcfs: true)
    bench.options.forced = ["rollback-needs-quorum"]
    bench.witness.whenAtStep { $0.number <= 2 }
    _ = try bench.editor(on: "dos").apply(TwinBench.move, allowing: .steps)
    let editor = try bench.editor()
    let start = try #require(editor.openSeries().first).id.time
    let now = UTCTime(secondsSince1970: start.secondsSince1970 + age)
    #expect((try editor.stoppedSeries(others: [], areAllAsked: false, at: now) != nil) == isProblem)
  }
}
