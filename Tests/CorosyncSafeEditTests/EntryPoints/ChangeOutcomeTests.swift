import CorosyncConf
import CorosyncStore
import Testing

@testable import CorosyncSafeEdit

/// A caller can tell what has happened, and recover from it with one call.
struct ChangeOutcomeTests {
  private let bench: TwinBench

  init() throws { bench = try TwinBench() }

  private func setToken() throws -> ChangeOutcome {
    try bench.editor().apply(SetKey("totem.token", to: "5000"))
  }

  private func move() throws -> ChangeOutcome {
    try bench.editor().apply(TwinBench.move, allowing: .steps)
  }

  @Test func `a success has no reasons`() throws {
    let outcome = try setToken()
    #expect(outcome.description == "the change is verified on all members")
    #expect(outcome.reasons.isEmpty && !outcome.needsRecovery)
  }

  @Test(arguments: [false, true])
  func `a complete rollback needs no recovery`(isSeries: Bool) throws {
    bench.cluster.answer(.refuse)
    let outcome = try isSeries ? move() : setToken()
    #expect(
      outcome.description.hasPrefix("the change was rolled back: corosync on this node refused"))
    #expect(!outcome.isSuccess && !outcome.needsRecovery)
    let recovery = try bench.editor().recoverAll()
    #expect(recovery.changes.isEmpty && recovery.series == nil)
  }

  @Test func `an uncertain change needs recovery`() throws {
    bench.cluster.answer(.acceptWith(2), .acceptWith(2), .acceptWith(2))
    let outcome = try setToken()
    #expect(outcome.description.hasPrefix("the outcome is uncertain: tres runs config_version 7"))
    #expect(outcome.needsRecovery)
    bench.cluster.change { $0.answers = [] }
    #expect(try !bench.editor().recoverAll().changes.isEmpty)
    #expect(try bench.editor().openEntries().isEmpty)
  }

  @Test(arguments: [(SeriesDirection.onward, 4), (.back, 0), (.stay, 1)])
  func `a paused series is recovered in any direction`(direction: SeriesDirection, end: Int) throws
  {
    bench.witness.whenAtStep { $0.number == 1 }
    let outcome = try move()
    #expect(
      outcome.description == "the change stopped with 1 of 4 steps applied: it was interrupted")
    #expect(outcome.needsRecovery)
    bench.witness.whenAtStep { _ in true }
    #expect(try bench.editor().recoverAll(direction).series?.position == end)
    #expect(try bench.editor().openSeries().isEmpty)
  }

  @Test func `a series is not resumed while its step can't be verified`() throws {
    bench.cluster.change { $0.answers = Array(repeating: .acceptWith(2), count: 20) }
    #expect(try move().needsRecovery)
    let recovery = try bench.editor().recoverAll()
    #expect(recovery.series == nil && recovery.skippedSeries != nil)
  }

  @Test func `a refused restart is told after the change of the file`() throws {
    let outcome = try ChangeOutcome(
      file: setToken().file, restart: .refused(.interrupted("stopped")))
    #expect(outcome.description.hasSuffix("on all members; no node was restarted: stopped"))
    #expect(!outcome.needsRecovery)
  }
}
