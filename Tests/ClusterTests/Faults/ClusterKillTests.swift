import TestSupport
import Testing

/// Kills the program at many calls in a cluster of three nodes.
extension FaultyClusterTests {
  @Test func killedAnywhereInACluster() throws {
    try EditBench.inLab { bench in
      let trace = try ChangeTrace.shortest(of: 5, on: bench)
      #expect(trace.reloads == 1)
      let choice = KillChoice(trace)
      let hits = try strikeInACluster(choice.points, on: bench)
      print("killed at \(hits) of \(choice.points.count) calls in a cluster; \(choice.summary)")
    }
  }

  /// Starts at the second reload, which the daemons need if they keep the former ping timers.
  @Test func killedAnywhereFromASecondReloadOn() throws {
    try EditBench.inLab(reloading: .twice) { bench in
      let trace = try ChangeTrace.shortest(of: 5, on: bench)
      #expect(trace.reloads == 2)
      let points = TestRun.sample(trace.mainDeedsFromLastReload, every: 4).map { Interruption($0) }
      let hits = try strikeInACluster(points, on: bench)
      print("killed at \(hits) of \(points.count) calls from a second reload on")
    }
  }

  /// Kills the program at each of the points; returns how many were reached.
  private func strikeInACluster(_ points: [Interruption], on bench: EditBench) throws -> Int {
    var campaign = KillCampaign(bench: bench)
    for point in points { try campaign.strike(point) }
    // The number of waits between threads differs from run to run, but the changes of files do not.
    let isBetweenThreads = { (place: String) in place.contains("<anon_inode:") }
    #expect(campaign.missed.filter { $0.hasPrefix("main") && !isBetweenThreads($0) } == [])
    #expect(campaign.hits * 100 >= points.count * 95, "missed: \(campaign.missed)")
    for node in ["uno", "dos", "tres"] {
      let isReloading = try bench.cluster?.isReloading(node)
      #expect(isReloading == false, "\(node) is stuck in a reload")
    }
    return campaign.hits
  }
}
