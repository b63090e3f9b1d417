import Synchronization
import TestSupport
import Testing

/// Faults that do harm only together, and that random runs rarely bring together.
@Suite(.slowInDebugBuild) struct TwoFaultTests {
  private let world = World(
    seed: 1, nodes: 3, content: Array(Simulation.content(nodes: 3).utf8), tellsStory: false)

  /// The other nodes still see the old `config_version` of a node that was cut off just now.
  @Test func aNodeThatLoadsTheNewFileUnseenGetsTheWayBack() throws {
    try expectWayBack(after: .interruption) { _ in
      world.state.withLock { state in
        state.nodes[2].side = 1
        state.reload(from: 2)
        state.schedule(.mend(.lostRing, node: 2), after: .seconds(5))
      }
    }
  }

  @Test func guardsThatAreKilledBeforeTheyTakeOverAreStartedAgain() throws {
    try expectWayBack(after: .killedProgram) { director in
      // The request that was held back is lost, so that all agents give the change up at once.
      world.state.withLock { state in
        for pipe in state.pipes.indices {
          state.pipes[pipe].flows[Pipe.Side.answering.rawValue] = Pipe.Flow(end: state.now)
        }
      }
      world.wait(director, for: .time(world.now + .milliseconds(2)))
      world.state.withLock { state in
        for program in state.living where state.programs[program].name.hasPrefix("guard") {
          state.kill(program)
        }
      }
    }
  }

  /// Lets two faults strike while some nodes have the new file.
  private func expectWayBack(
    after fault: FaultSchedule.Fault, and second: (_ director: Int) -> Void
  ) throws {
    let schedule = try #require(
      FaultSchedule.all.first { $0.fault == fault && $0.request == .place })
    let simulation = Simulation(world: world)
    let failures = world.run("the test") { director in
      defer { simulation.end(director) }
      simulation.startChange(with: schedule, director)
      while world.state.withLock({ $0.awaited != nil }) {
        world.wait(director, for: .time(world.now + .milliseconds(100)))
      }
      // The fault of the schedule is the only event that is left.
      world.wait(director, for: .time(world.state.withLock { $0.events.last?.time ?? 0 }))
      second(director)
      simulation.wait(director, most: .seconds(600))
      return simulation.failures()
    }
    #expect(failures == [])
    #expect(world.state.withLock { $0.nodes.map(\.corosync.version) } == [9, 9, 9])
  }
}
