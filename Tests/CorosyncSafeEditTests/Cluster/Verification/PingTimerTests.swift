import Testing

@testable import CorosyncSafeEdit

struct PingTimerTests {
  /// `pvecm add` reloads once, which leaves the timers of a cluster with one node less.
  @Test(arguments: [(3000, true), (3650, true), (9000, false)] as [(UInt32, Bool)])
  func verifyToleratesTheTimersFromBeforeANodeWasAdded(token: UInt32, isVerified: Bool) throws {
    let bench = try TwinBench()
    bench.cluster.showPings(token: token)
    #expect(try bench.editor().compareWithCluster()?.messages.isEmpty == isVerified)
  }
}
