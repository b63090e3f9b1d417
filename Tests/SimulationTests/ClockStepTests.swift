import Synchronization
import TestSupport
import Testing

/// A clock that is set forward starts no rollback.
@Suite(.slowInDebugBuild) struct ClockStepTests {
  @Test func `the time to confirm stays as it was`() {
    HalfDoneWorkTests.Cluster.run { cluster in
      let reply = cluster.type("set totem.token 5000 --confirm-within 5m")
      cluster.world.state.withLock { state in
        for node in state.nodes.indices { state.nodes[node].clockError += 3600 }
      }
      cluster.pause(seconds: 240)
      #expect(cluster.content(on: 1).contains("token: 5000"), "\(reply)")
      cluster.pause(seconds: 90)
      #expect(!cluster.content(on: 1).contains("token: 5000"), "\(reply)")
    }
  }

  /// A member's clock is set past the deadline while the new node is joining.
  @Test func `no new node is expelled`() {
    let run = JobSimulation.run(.addNode, seed: 1_500_000_053, tellsStory: true, results: .none)
    #expect(run.story.contains { $0.contains("a clock jumps") })
    #expect(run.failures == [])
  }
}
