import TestSupport
import Testing

/// Each call to corosync's libraries fails once, and the program's last message must be true for
/// all nodes.
extension FaultyClusterTests {
  /// Calls that occur hundreds of times, of which only some are tried.
  private static let frequent: Set = ["cmap_get", "cmap_iter_next"]

  /// The numbers of the calls to try, with only every `step`th of the frequent ones.
  private func choice(_ calls: [String], everyFrequent step: Int) -> [Int] {
    let step = TestRun.isThorough ? step : step * 8
    var count = 0
    return calls.indices.filter { index in
      guard Self.frequent.contains(calls[index]) else { return true }
      count += 1
      return count.isMultiple(of: step)
    }.map { $0 + 1 }
  }

  /// Later releases of corosync read the callbacks of votequorum even if there are none.
  @Test(.enabled(if: FaultyLibrary.isPossible, "\(FaultyLibrary.need)"))
  func commandsWorkWithALibraryThatNeedsCallbacks() throws {
    let lab = try LabCluster(["--nodes", "1"])
    defer { lab.takeDown() }
    let library = try #require(FaultyLibrary())
    for command in [["status"], ["verify"], ["set", "totem.token", "5000", "--yes"]] {
      let result = try lab.run(library.prefix(.refused, []) + LabCluster.program + command)
      #expect(result.status == 0, "\(result)")
      #expect(library.calls.contains("votequorum_initialize"), "\(result)")
    }
  }

  @Test(.enabled(if: FaultyLibrary.isPossible, "\(FaultyLibrary.need)"))
  func whatIsSaidIsTrueWhereNodesShareAFile() throws {
    let lab = try LabCluster(["--shared", "--links", "2"])
    defer { lab.takeDown() }
    var campaign = try CallCampaign(lab, try #require(FaultyLibrary()))
    _ = try campaign.calls()
    let calls = try campaign.calls()
    let reloads = calls.indices.filter { calls[$0] == "corosync_cfg_reload_config" }
    #expect(reloads.count == 2, "a change of the token needs a second reload for the pings")
    let points = choice(calls, everyFrequent: 4)
    for number in points { try campaign.run(.refused, [number]) }
    for reload in reloads { try campaign.run(.unheard, [reload + 1]) }
    // First the program's first check after the reload fails, and then also a call of the rollback.
    let first = try #require(reloads.first) + 3
    let wayBack = try campaign.calls(failing: [first])
    let back = choice(wayBack, everyFrequent: 16).filter { $0 > first }
    for number in back { try campaign.run(.refused, [first, number]) }
    #expect(campaign.hits >= 50)
    print("\(campaign.hits) calls to corosync failed, one at a time")
  }

  @Test(.enabled(if: FaultyLibrary.isPossible, "\(FaultyLibrary.need)"))
  func whatIsSaidIsTrueWhereNodesHaveTheirOwnFiles() throws {
    let lab = try LabCluster()
    defer { lab.takeDown() }
    var campaign = try CallCampaign(lab, try #require(FaultyLibrary()))
    let calls = try campaign.calls()
    // The reload, the calls that open connections after it, and the rollback.
    let start = try #require(calls.firstIndex(of: "corosync_cfg_reload_config"))
    let points = choice(calls, everyFrequent: 1000).filter { $0 > start }
    for number in points.prefix(6) + points.suffix(4) { try campaign.run(.refused, [number]) }
    try campaign.run(.unheard, [start + 1])
    #expect(campaign.hits > 5)
  }
}
