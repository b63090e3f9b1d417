import TestSupport
import Testing

/// Each call on a file fails once, with each of the usual errors of disks.
@Suite(.enabled(if: Availability.canTrace, "\(Availability.needsTracing)"))
struct FaultTests {
  static let errors = ["ENOSPC", "EIO", "EROFS", "EACCES"]

  /// `WriteFaultTests` let calls on a disk in memory fail with all of these errors.
  @Test(arguments: TestRun.sample(errors, every: 4))
  func failingAnywhereOnAFile(error: String) throws {
    try EditBench.onFile { bench in
      let trace = try ChangeTrace.shortest(of: 1, on: bench)
      let calls = TestRun.inputs(trace.fileCalls(from: .reading), every: 7)
      var campaign = FaultCampaign(bench: bench)
      try campaign.run(calls, error, in: trace)
      #expect(campaign.hits == calls.count)
      print("\(error) of \(campaign.hits) of \(calls.count) calls on a file")
    }
  }

  @Test(arguments: ["error=EPIPE:signal=PIPE", "error=EIO:signal=HUP"])
  func aTerminalThatGoesAwayDoesNotStopAChange(injected: String) throws {
    try EditBench.onFile { bench in
      let trace = try ChangeTrace.shortest(of: 1, on: bench)
      let messages = trace.calls.filter { call in
        call.name == "write" && call.paths.contains { $0.contains("-output-") }
      }
      try #require(messages.count > 2)
      for (index, call) in TestRun.inputs(messages.enumerated(), every: 7) {
        let change = try TokenChange(bench, number: index)
        let strace =
          ["strace", "-o", bench.folder["trace"], "-e", "trace=write"]
          + ["-e", "inject=write:\(injected):when=\(call.number)"]
        // The output goes through a pipe, where a failed write means that the reader is gone. With
        // a file it would be an error.
        let words = ["bash", "-o", "pipefail", "-c", "\"$@\" | cat", "bash"]
        let result = try CommandProcess.run(words + bench.prefix + strace + change.command)
        #expect(result.status == 0, "\(injected) at \(call.text): \(result)")
        #expect(bench.content == change.new)
        try Aftermath(change: change, place: call.text).checkNothingIsLeft()
      }
    }
  }

  @Test func aTemporaryFileThatCannotBeRemovedIsNamedAndRemovedLater() throws {
    try EditBench.onFile { bench in
      let change = try TokenChange(bench, number: 0)
      let strace =
        ["strace", "-o", bench.folder["trace"], "-e", "inject=fchown:error=EIO"]
        + ["-e", "inject=unlinkat:error=EROFS"]
      let result = try CommandProcess.run(bench.prefix + strace + change.command)
      #expect(result.status == 2)
      #expect(bench.content == change.old)
      let temporary = try #require(bench.temporaries.first)
      #expect(result.errors.contains("cannot fchown") && result.errors.contains("(EIO)"))
      let folder = bench.folder["etc/"]
      #expect(result.errors.contains("left behind: \"\(folder)\(temporary)\""), "\(result)")
      #expect(change.journal.open.count == 1)
      try Aftermath(change: change, place: "a double fault").check(bySetting: false)
    }
  }
}
