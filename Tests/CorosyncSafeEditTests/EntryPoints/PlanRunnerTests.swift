import CorosyncConf
import CorosyncStore
import Dispatch
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// What all changes have in common, whatever their ``ChangePlan`` is.
struct PlanRunnerTests {
  private var bench: TwinBench
  private let cipher = SetKey("totem.crypto_cipher", to: "aes128")

  init() throws {
    bench = try TwinBench()
    bench.options.forced = ["crypto-changed"]
  }

  private func request(_ operations: [any EditOperation]) -> EditRequest {
    EditRequest(.operations(operations), command: "a test", user: 0)
  }

  @Test func aMethodIsOfferedOnlyIfTheChangeIsAcceptedWithIt() throws {
    func missingMethod() throws -> ChangeMethods? {
      let error = #expect(throws: SafeEditError.self) { try bench.editor().apply(TwinBench.move) }
      guard case .refused(let edit)? = error else { throw CommandFailure("\(error as Any)") }
      return edit.missingMethod
    }
    #expect(try missingMethod() == .steps)
    bench.cluster.change { $0.nodes[2].isJoined = false }
    #expect(try missingMethod() == nil)
  }

  @Test mutating func aPreviewRefusesToEncryptOneNodeDifferently() throws {
    bench.options.leavesOthers = true
    bench.options.isDryRun = true
    let editor = try bench.editor().previewing
    let error = #expect(throws: SafeEditError.self) { try editor.apply(cipher) }
    #expect(error?.description.contains("one node alone") == true)
  }

  @Test mutating func aSyncInStepsDoesNotOvertakeASeries() throws {
    bench.witness.whenAtStep { $0.number == 1 }
    _ = try bench.editor().apply(TwinBench.move, allowing: .steps)
    bench.options.unifiesFiles = true
    let change = request([SetKey("totem.token", to: "5000")])
    let error = #expect(throws: SafeEditError.self) {
      try bench.editor().apply(change, allowing: .steps)
    }
    #expect(error?.seriesProgress.contains("after step 1") == true)
  }

  @Test func aSeriesThatFailsBeforeItsFirstStepLeavesNoRecord() throws {
    bench.witness.whenTold { [witness = bench.witness] event in
      if case .step = event { witness.interrupt() }
    }
    #expect(try !bench.editor().apply(TwinBench.move, allowing: .steps).isSuccess)
    #expect(try bench.editor().openSeries().isEmpty)
  }

  @Test func entriesRecordTheirStepAndOlderOnesAreParsed() throws {
    #expect(try bench.editor().apply(TwinBench.move, allowing: .steps).isSuccess)
    let changes = try bench.store().entries().map(\.change)
    #expect(changes.map(\.step?.number) == [4, 3, 2, 1])
    #expect(changes.map(\.step?.count) == [4, 4, 4, 4])
    for change in changes {
      #expect(Change(command: change.command, user: 0).seriesStep == change.step)
    }
  }

  @Test func aStepThatChangesTheEncryptionHasShortTimers() throws {
    let wanted = TwinBench.old.replacing("10.0.0.", with: "10.9.0.").replacing(
      "aes256", with: "aes128")
    let change = request([]).with(.candidate(Array(wanted.utf8), base: nil))
    #expect(try bench.editor().apply(change, allowing: .steps).isSuccess)
    let store = try bench.store()
    let contents = try store.entries().reversed().map {
      Document(try store.journal.newBytes(of: $0.id))
    }
    let first = try #require(contents.first { $0["totem.crypto_cipher"] == "aes128" })
    #expect(Configuration(first).hasShortTimers)
    #expect(try !bench.text().contains("miss_count_const"))
    #expect(try ChangesOfOneCommand.all(in: store).count == 1)
  }

  @Test func theSameChangeRemovesLeftoverTimersHoweverItIsTyped() throws {
    let timers = ShortTimers(insteadOf: try bench.editor().liveConfiguration()).beginning
    let killed = EditRequest(.operations([cipher] + timers), command: "a test --verbose", user: 0)
    #expect(try bench.editor().apply(killed).single.result == .verified)
    #expect(try bench.editor().warningOfLeftoverTimers() != nil)
    #expect(try bench.run(.operations([cipher])).result == .verified)
    #expect(try !bench.text().contains("miss_count_const"))
  }

  @Test func cancellingTheTaskRollsTheChangeBack() async throws {
    let written = AsyncStream.makeStream(of: Void.self)
    let cancelled = DispatchSemaphore(value: 0)
    bench.witness.whenTold { event in
      guard case .written = event else { return }
      written.continuation.finish()
      cancelled.wait()
    }
    let editor = try bench.editor()
    let change = request([SetKey("totem.token", to: "5000")])
    let task = Task {
      defer { written.continuation.finish() }
      return try await editor.applyAsync(change)
    }
    for await _ in written.stream {}
    task.cancel()
    cancelled.signal()
    #expect(try await !task.value.isSuccess)
    #expect(try bench.text() == TwinBench.old)
    #expect(try bench.stages().contains(.rolledBack))
  }
}
