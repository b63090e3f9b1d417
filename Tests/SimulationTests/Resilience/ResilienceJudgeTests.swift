import CorosyncConf
import MemoryFiles
import Synchronization
import Testing

/// The judge finds what real clusters were seen to lose; no command takes part.
struct ResilienceJudgeTests {
  @Test func twoNodeGivesASecondQuorumOnlyWhereNothingFences() {
    var pair = cluster(of: 2)
    #expect(added(by: .options(["two_node": "1"]), to: pair).isEmpty)
    pair.fencing = .disabled
    #expect(added(by: .options(["two_node": "1"]), to: pair) == ["a split gives a second quorum"])
  }

  @Test func aPendingTieBreakerGivesASecondQuorumAfterOneReboot() {
    let pair = cluster(of: 2) { $0.options["auto_tie_breaker"] = "1" }
    let losses = added(by: .options(["auto_tie_breaker_node": "highest"]), to: pair)
    #expect(losses.contains("a split gives a second quorum"))
  }

  @Test func aPendingDeviceHostGivesASecondQuorumAfterOneReboot() {
    let pair = cluster(of: 2) { $0.device = .init(isLMS: false) }
    #expect(
      added(by: .moveDevice(host: "192.168.0.101"), to: pair) == ["a split gives a second quorum"])
  }

  @Test func aRemovalMayCostOnlyWhatAPlainClusterLoses() {
    #expect(added(by: .removeNode(2), to: cluster(of: 3)).isEmpty)
    #expect(added(by: .removeNode(3), to: cluster(of: 4)).isEmpty)
    let leftovers = [
      cluster(of: 4) { $0.votes[0] = 2 },
      cluster(of: 4) { $0.options["expected_votes"] = "4" },
      cluster(of: 4) { $0.options["expected_votes_tracking"] = "1" },
    ]
    for cluster in leftovers {
      #expect(added(by: .removeNode(3), to: cluster) == ["a failed node costs quorum"])
    }
  }

  @Test func aListedNodeThatDoesNotExistLeavesNoSpare() {
    #expect(added(by: .addNode(3), to: cluster(of: 3)).contains("a failed node costs quorum"))
    #expect(added(by: .addNode(4), to: cluster(of: 4)).isEmpty)
  }

  @Test func aDeviceWithoutAVoteIsNoReplacementForTwoNode() {
    let pair = cluster(of: 2) { $0.options["two_node"] = "1" }
    #expect(added(by: .addDevice(.init(isLMS: false)), to: pair) == ["a failed node costs quorum"])
  }

  private func cluster(of count: Int, _ adjust: (inout DrawnFile) -> Void = { _ in })
    -> DrawnCluster
  {
    var file = DrawnFile(plainWithNodes: count, links: 1)
    adjust(&file)
    return DrawnCluster(file)
  }

  /// Has the nodes that stay reload a change; returns the losses that must refuse it.
  private func added(by change: DrawnChange, to cluster: DrawnCluster) -> [String] {
    var state = cluster.running(results: .none)
    let before = state.losses(of: cluster.file, fencing: cluster.fencing, keepsUnknown: false)
    let file = change.applied(to: cluster.file)
    for node in cluster.file.nodes {
      state.nodes[node].files.put(Node.file, file.bytes)
      if file.votes[node] == nil { state.stopCorosync(node, "it is removed") }
    }
    state.settle()
    let reload = state.recordReload(from: 0, .foreign)
    state.happen(.load(cluster.file.nodes, from: 0, reload: reload))
    let after = state.losses(of: file, fencing: cluster.fencing, keepsUnknown: true)
    let additions = after.additions(since: before) { .ofPlainCluster($0, results: .none) }
    return additions.filter(\.kind.mustRefuse).map(\.kind.description)
  }
}
