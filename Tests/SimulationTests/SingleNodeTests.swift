import Synchronization
import SystemPackage
import TestSupport
import Testing

/// Changes of a cluster of one node, which has no guard.
@Suite(.slowInDebugBuild) struct SingleNodeTests {
  @Test func theUserIsWarnedIfAVerifiedChangeCannotBeClosed() {
    let world = World(
      seed: 1, nodes: 1, content: Array(Simulation.content(nodes: 1).utf8), tellsStory: false)
    let simulation = Simulation(world: world)
    world.run("the test") { director in
      defer { simulation.end(director) }
      world.state.withLock { $0.startCorosync(0) }
      simulation.change("token: 5000", "totem.token", "5000", on: 0)
      while world.state.withLock({ $0.nodes[0].corosync.version == 7 && $0.now < .seconds(1) }) {
        world.wait(director, for: .time(world.now + .milliseconds(1)))
      }
      world.state.withLock { $0.nodes[0].diskFault = .noSpace }
      simulation.wait(director, most: .seconds(60))
      let answer = simulation.answers.withLock { $0.first }
      #expect(answer?.isProved == true && answer?.kind == .uncertain)

      // The warning advises this.
      world.state.withLock { $0.endFaults() }
      simulation.recover(director)
      #expect(simulation.failures() == [])
      #expect(world.state.withLock { $0.nodes[0].corosync.version } == 8)
    }
  }
}
