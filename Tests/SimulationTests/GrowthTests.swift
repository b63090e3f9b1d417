import CorosyncConf
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The work for clusters that are larger than a lab can be.
@Suite(.slowInDebugBuild) struct GrowthTests {
  @Test(arguments: TestRun.inputs([32, 100], every: 2))
  func verifyMakesNoMoreCallsForEachNodeThanInASmallCluster(nodes: Int) throws {
    #expect(try callsForEachNode(of: nodes) <= callsForEachNode(of: 8) * 5 / 4)
  }

  /// Returns the calls of all programs while one node asks the others, as `verify` does.
  private func callsForEachNode(of nodes: Int) throws -> Int {
    let content = Array(Simulation.content(nodes: nodes).utf8)
    let world = World(seed: 1, nodes: nodes, content: content, tellsStory: false)
    let answers = try world.run("verify") { number in
      world.state.withLock { state in
        for node in state.nodes.indices { state.startCorosync(node) }
      }
      world.wait(number, for: .time(.seconds(10)))
      defer { world.wait(number, for: .quiet(until: .seconds(10_000))) }
      let program = SimulatedProgram(world: world, number: number, node: 0)
      return Result {
        try program.live(command: "verify")
          .editor(EditOptions(reachingFrom: program), observer: SilentObserver())
          .otherNodes().nodes.count { $0.comparison != nil }
      }
    }.get()
    #expect(answers == nodes - 1)
    return world.state.withLock { $0.steps } / (nodes - 1)
  }
}
