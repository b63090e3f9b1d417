import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncSafeEdit

extension Simulation {
  /// Makes a run with the fault of a schedule; the seed decides only who runs next.
  static func run(
    _ schedule: FaultSchedule, seed: UInt64, results: KnownResults
  ) -> (end: FaultSchedule.End, failures: [String]) {
    let world = World(
      seed: seed, nodes: 3, content: Array(content(nodes: 3).utf8), tellsStory: false,
      results: results)
    let simulation = Simulation(world: world)
    return world.run("the simulation") { director in
      defer { simulation.end(director) }
      return simulation.run(schedule, director)
    }
  }

  /// Starts the cluster, and then a change on its first node.
  func startChange(with schedule: FaultSchedule, _ director: Int) {
    world.state.withLock { state in
      for node in state.nodes.indices { state.startCorosync(node) }
      state.awaited = schedule
      state.isPunctual = true
    }
    world.wait(director, for: .time(.seconds(10)))
    change("token: 5000", "totem.token", "5000", on: 0)
  }

  private func run(
    _ schedule: FaultSchedule, _ director: Int
  ) -> (end: FaultSchedule.End, failures: [String]) {
    func pass(seconds: Int) { world.wait(director, for: .time(world.now + .seconds(seconds))) }
    startChange(with: schedule, director)
    while !world.state.withLock({ $0.programs[World.firstUser].hasEnded }) { pass(seconds: 1) }
    pass(seconds: FaultSchedule.aftermath)
    world.state.withLock { $0.endFaults() }
    pass(seconds: 5)
    bringBack(director)
    recover(director)
    let told: FaultSchedule.Told =
      switch answers.withLock({ $0.first?.kind }) {
      case nil: .nothing
      case .verified: .verified
      case .notWritten: .notWritten
      case .rolledBack: .rolledBack
      case .uncertain, .waiting: .uncertain
      }
    let (version, hasStruck) = world.state.withLock {
      ($0.nodes[0].corosync.version, $0.awaited == nil)
    }
    return (
      FaultSchedule.End(told, FaultSchedule.Content(rawValue: Int(version) - 7)),
      failures() + (hasStruck ? [] : ["the request was never sent"])
    )
  }
}

extension World {
  /// The number of the program that is started first.
  fileprivate static let firstUser = 1
}

extension World.State {
  /// Returns the time for which a message is held back for the fault of a schedule; nil if it is not.
  mutating func holdsBack(_ bytes: [UInt8], for reader: Int) -> Time? {
    guard let awaited, programs[reader].node == 1, bytes.contains(awaited.mark.utf8) else {
      return nil
    }
    self.awaited = nil
    schedule(.strike(awaited.fault, agent: reader), after: .seconds(1))
    return .seconds(2)
  }

  mutating func strike(_ fault: FaultSchedule.Fault, agent: Int) {
    let node = programs[agent].node
    switch fault {
    case .killedProgram: kill(World.firstUser)
    case .interruption: isInterrupted = true
    case .killedAgent: kill(agent)
    case .killedDaemon: stopCorosync(node, "killed")
    case .readOnlyDisk: nodes[node].diskFault = .readOnlyFileSystem
    case .cutCable:
      setSSH(node, works: false)
      nodes[node].side = 1
      schedule(.gather, after: .seconds(8))
    case .powerLoss: losePower(node)
    }
  }
}
