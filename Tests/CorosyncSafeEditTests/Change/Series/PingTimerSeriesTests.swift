import CorosyncConf
import CorosyncStore
import Testing

@testable import CorosyncSafeEdit

/// Large changes of the ping timers through the library, on a cluster in memory.
struct PingTimerSeriesTests {
  /// The token timeout, ping interval and ping timeout of each content that the cluster has loaded.
  private func loadedTimers(_ bench: TwinBench) -> [[UInt32?]] {
    bench.cluster.reloads.map { bytes in
      let timers = Configuration(Document(bytes)).timers
      return [timers.token, timers.pings[0]?.interval, timers.pings[0]?.timeout].map {
        $0?.rawValue
      }
    }
  }

  private func warnsOfJump(_ warnings: [String]) -> Bool {
    warnings.contains { $0.hasSuffix("[ping-timers-jump]") }
  }

  @Test func theStepsAreOneChangeForTheCaller() throws {
    let bench = try TwinBench()
    let outcome = try bench.setToken(30000)
    #expect(outcome.result == .verified && outcome.warnings == [])
    #expect(outcome.edit.plan.steps.map(\.change.name) == ["totem.token"])
    #expect(
      loadedTimers(bench) == [[3650, 912, 1825], [30650, 912, 15325], [30650, 7662, 15325]])
    #expect(try bench.text() == TwinBench.content(token: 30000, version: 10))

    _ = try bench.run(.restore(try #require(outcome.entry)))
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 13))
    #expect(try ChangesOfOneCommand.all(in: bench.store()).map(\.entries.count) == [3, 3])
  }

  @Test func theSharedFileTakesTheSameSteps() throws {
    let bench = try TwinBench(onPmxcfs: true)
    #expect(try bench.setToken(30000).result == .verified)
    #expect(try bench.text() == TwinBench.content(token: 30000, version: 10))
  }

  @Test func aSmallChangeTakesOneReloadAndNoPause() throws {
    let bench = try TwinBench()
    #expect(try bench.setToken(5000).warnings == [])
    #expect(bench.cluster.reloads.count == 1)
    bench.cluster.change { #expect($0.rests == []) }
  }

  @Test(arguments: 2...3) func earlierStepsAreUndoneIfALaterOneIsNotMade(step: Int) throws {
    let bench = try TwinBench()
    bench.witness.whenAtStep { $0.number < step }
    let outcome = try bench.setToken(30000)
    #expect(outcome.result == .rolledBack(reasons: ["the next step was not confirmed"]))
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 7 + 2 * UInt64(step - 1)))
    #expect(try bench.editor().openSeries().isEmpty)
  }

  @Test func aChangeOfOneNodeWarns() throws {
    var bench = try TwinBench()
    bench.options.leavesOthers = true
    bench.options.isDryRun = true
    let outcome = try bench.setToken(30000)
    #expect(outcome.edit.steps.isEmpty && warnsOfJump(outcome.warnings))
  }

  @Test func aReloadWarns() throws {
    let bench = try TwinBench()
    try bench.overwrite(TwinBench.content(token: 30000, version: 8))
    let edit = try #require(try bench.editor().checkReload())
    #expect(warnsOfJump(edit.checks.warnings))
  }
}
