import TestSupport
import Testing

/// Kills the program at every system call with a lasting effect, from the lock to the end of the
/// proof.
///
/// These tests change a file without a cluster; ``FaultyClusterTests`` use a cluster.
@Suite(.enabled(if: Availability.canTrace, "\(Availability.needsTracing)"))
struct KillTests {
  @Test func killedAnywhereOnAFile() throws {
    try EditBench.onFile { bench in
      let trace = try ChangeTrace.shortest(of: 1, on: bench)
      // The program has only one thread here, so every run makes all calls of the range.
      #expect(trace.mainCalls.count == trace.range.count)
      let calls = TestRun.inputs(trace.mainDeeds, every: 7)
      var campaign = KillCampaign(bench: bench)
      for call in calls { try campaign.strike(Interruption(call)) }
      #expect(campaign.missed == [])
      #expect(campaign.hits == calls.count)
      print("killed at \(campaign.hits) of \(calls.count) calls on a file")
    }
  }

  @Test(.enabled(if: TestRun.isThorough, "takes a minute; COROSYNC_LABS=all runs it"))
  func killedAnywhereOnAFileThatWasChangedBefore() throws {
    try EditBench.onFile { bench in
      let trace = try ChangeTrace.shortest(of: 1, on: bench, after: 2)
      var campaign = KillCampaign(bench: bench, former: 2)
      for call in trace.mainDeeds { try campaign.strike(Interruption(call)) }
      #expect(campaign.missed == [])
      #expect(campaign.hits == trace.mainDeeds.count)
      print("killed at \(campaign.hits) of \(trace.mainDeeds.count) calls on a file changed before")
    }
  }

  /// A second program is killed while it finishes the change of the first.
  @Test(arguments: TestRun.sample([2, 1, 3], every: 3))
  func recoverKilledAnywhere(stage: Int) throws {
    try EditBench.onFile { bench in
      let trace = try ChangeTrace.shortest(of: 1, on: bench)
      // If the first program dies at its first, second or third rename, it leaves three different
      // states.
      let renamings = trace.mainCalls.filter { $0.name == "renameat" }
      let first = Interruption(try #require(renamings.dropFirst(stage - 1).first))
      let dry = try RecoverTrace(after: first, on: bench)
      let calls = TestRun.inputs(dry.calls, every: 7)
      var hits = 0
      for (index, call) in calls.enumerated() {
        let change = try TokenChange(bench, number: index)
        try #require(try first.strike(change, offset: 0))
        if try Interruption(call).strike(change, bench.command(["recover"], state: change.state)) {
          hits += 1
        }
        let place = "\(first.place), then recover at \(call.text)"
        try Aftermath(change: change, place: place).check(bySetting: index % 2 == 1)
      }
      #expect(hits == calls.count)
      print("recover killed at \(hits) of \(calls.count) calls")
    }
  }
}
