import FoundationEssentials
import Synchronization
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The simulated daemons in the states of ``BrokenCluster``, before any repair.
@Suite(.slowInDebugBuild) struct BrokenClusterTests {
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

  @Test func aNodeWithAnOlderFileExits() throws {
    let (state, reports) = suffer(try BrokenCluster.first(after: "offlineDuringChange 3"))
    #expect(state.quoratePartitions == [[0, 1]])
    #expect(!reports[2].isRunning)
  }

  @Test func theExampleHasQuorumAloneAsNodeOne() throws {
    let (state, reports) = suffer(try BrokenCluster.first(after: "exampleStillRuns 2"))
    #expect(state.quoratePartitions == [[0, 2]])
    let example = try #require(reports[1].cluster)
    #expect(example.name == "debian" && example.node == 1 && example.version == nil)
    #expect(example.members == [1] && example.isQuorate == true)
  }

  @Test(arguments: [false, true])
  func aDaemonKeepsTheKeyOfItsStart(isRestarted: Bool) throws {
    let cluster = try BrokenCluster.first(after: "keyReplaced 1") {
      $0.machines.count == 3 && $0.machines[0].wasRestarted == isRestarted
    }
    #expect(suffer(cluster).state.quoratePartitions == [isRestarted ? [1, 2] : [0, 1, 2]])
  }

  @Test func bothHalvesOfTwoNodeKeepQuorum() throws {
    let cluster = try BrokenCluster.first(after: "cableCut 2") {
      $0.hasTwoNode && $0.linkCount == 1
    }
    let (state, reports) = suffer(cluster)
    #expect(state.quoratePartitions == [[0], [1]])
    #expect(reports[1].unplugged == ["10.0.0.2"])
  }

  @Test func aRestartedHalfOfTwoNodeWaitsForAll() throws {
    let cluster = try BrokenCluster.first(after: "keyReplaced 1") {
      $0.hasTwoNode && $0.machines[0].wasRestarted
    }
    #expect(suffer(cluster).state.quoratePartitions == [[1]])
  }

  @Test func theDeviceVotesForOneHalf() throws {
    let cluster = try BrokenCluster.first(after: "cableCut 2") {
      $0.hasDevice && $0.machines.count == 2 && $0.linkCount == 1
    }
    #expect(suffer(cluster).state.quoratePartitions == [[0]])
  }

  @Test func renumberedMachinesMeetOnlyWithTheNewAddresses() throws {
    for runs in [BrokenCluster.Content.current, .renumbered] {
      let cluster = try BrokenCluster.first(after: "renumbered") {
        $0.machines.count == 3 && $0.machines.allSatisfy { $0.runs == runs }
      }
      #expect(suffer(cluster).state.quoratePartitions == (runs == .current ? [] : [[0, 1, 2]]))
    }
  }

  @Test func theWitnessSeesALostQuorumAndAStoppedPacemaker() throws {
    let cluster = try BrokenCluster.first(after: "daemonStopped 3") {
      $0.machines.count == 3 && $0.hasPacemaker
    }
    var state = suffer(cluster).state
    state.beginWatch()
    try state.perform(.stop, .corosync, on: 1)
    #expect(state.site?.witness.lost == [[0, 1]])
    #expect(state.site?.witness.disrupted == [1])
  }

  @Test func theWitnessSeesAKeySentToAStranger() throws {
    var state = suffer(try BrokenCluster.first(after: "movedToOtherCluster 2")).state
    state.watchStrangers()
    let task = PutKey(key: Data(BrokenCluster.rightKey), path: Node.key.string)
    for node in 0..<3 { state.observe(Array(try JSONEncoder().encode(task)), sentTo: node) }
    #expect(state.site?.witness.leaks == [1])
  }
}

extension BrokenCluster {
  /// Returns the first generated cluster that has had exactly these mishaps.
  static func first(
    after mishaps: String..., in variety: Variety = .basic,
    where condition: (BrokenCluster) -> Bool = { $0.machines.count == 3 }
  ) throws -> BrokenCluster {
    let clusters = (0..<200_000).lazy.map { BrokenCluster(seed: $0, variety) }
    return try #require(clusters.first { $0.history == mishaps && condition($0) })
  }
}
