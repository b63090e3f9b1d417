import TestSupport
import Testing

extension FaultyClusterTests {
  /// Lets calls on files fail once.
  ///
  /// The kind of error makes no difference to the cluster, so each call fails with only one of them.
  @Test func failingAnywhereInACluster() throws {
    try EditBench.inLab { bench in
      let trace = try ChangeTrace.shortest(of: 5, on: bench)
      #expect(trace.reloads == 1)
      let calls = TestRun.sample(trace.fileCalls(from: .writing), every: 3)
      var campaign = FaultCampaign(bench: bench)
      for (index, call) in calls.enumerated() {
        try campaign.run([call], FaultTests.errors[index % FaultTests.errors.count], in: trace)
      }
      #expect(campaign.hits == calls.count)
      print("\(calls.count) calls on files failed in a cluster")
    }
  }
}
