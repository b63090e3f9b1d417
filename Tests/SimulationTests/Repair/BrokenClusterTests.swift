import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The simulated daemons in the states of ``BrokenCluster``, before any repair.
@Suite struct BrokenClusterTests {
  /// Returns the world and the reports of its machines after the mishaps.
  private func suffer(_ cluster: BrokenCluster) -> (state: World.State, reports: [MachineState]) {
    let world = World(seed: 1, nodes: cluster.machines.count, content: [], tellsStory: false)
    return world.run("the test") { director in
      world.suffer(cluster, director: director)
      let reports = cluster.machines.indices.map { node in
        SimulatedProgram(world: world, number: director, node: node).report()
      }
      return (world.state.withLock { $0 }, reports)
    }
  }

  /// Returns the first generated cluster that has had only this mishap.
  private func cluster(
    after mishap: String, where condition: (BrokenCluster) -> Bool = { $0.machines.count == 3 }
  ) throws -> BrokenCluster {
    let clusters = (0..<50_000).lazy.map { BrokenCluster(seed: $0) }
    return try #require(clusters.first { $0.history == [mishap] && condition($0) })
  }

  @Test func aNodeWithAnOlderFileExits() throws {
    let (state, reports) = suffer(try cluster(after: "offlineDuringChange 3"))
    #expect(state.quoratePartitions == [[0, 1]])
    #expect(!reports[2].isRunning)
  }

  @Test func theExampleHasQuorumAloneAsNodeOne() throws {
    let (state, reports) = suffer(try cluster(after: "exampleStillRuns 2"))
    #expect(state.quoratePartitions == [[0, 2]])
    let expected = MachineState.CurrentCluster(
      name: "debian", node: 1, version: nil, members: [1], isQuorate: true, halfConnected: [])
    #expect(reports[1].cluster == expected)
  }

  @Test(arguments: [false, true])
  func aDaemonKeepsTheKeyOfItsStart(isRestarted: Bool) throws {
    let cluster = try cluster(after: "keyReplaced 1") {
      $0.machines.count == 3 && $0.machines[0].wasRestarted == isRestarted
    }
    #expect(suffer(cluster).state.quoratePartitions == [isRestarted ? [1, 2] : [0, 1, 2]])
  }

  @Test func bothHalvesOfTwoNodeKeepQuorum() throws {
    let cluster = try cluster(after: "cableCut 2") { $0.hasTwoNode && $0.linkCount == 1 }
    let (state, reports) = suffer(cluster)
    #expect(state.quoratePartitions == [[0], [1]])
    #expect(reports[1].unplugged == ["10.0.0.2"])
  }

  @Test func aRestartedHalfOfTwoNodeWaitsForAll() throws {
    let cluster = try cluster(after: "keyReplaced 1") {
      $0.hasTwoNode && $0.machines[0].wasRestarted
    }
    #expect(suffer(cluster).state.quoratePartitions == [[1]])
  }

  @Test func theDeviceVotesForOneHalf() throws {
    let cluster = try cluster(after: "cableCut 2") {
      $0.hasDevice && $0.machines.count == 2 && $0.linkCount == 1
    }
    #expect(suffer(cluster).state.quoratePartitions == [[0]])
  }

  @Test func renumberedMachinesMeetOnlyWithTheNewAddresses() throws {
    for runs in [BrokenCluster.Content.current, .renumbered] {
      let cluster = try cluster(after: "renumbered") {
        $0.machines.count == 3 && $0.machines.allSatisfy { $0.runs == runs }
      }
      #expect(suffer(cluster).state.quoratePartitions == (runs == .current ? [] : [[0, 1, 2]]))
    }
  }
}
