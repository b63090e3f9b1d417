import Synchronization
import TestSupport

/// A way in which a cluster comes to need advice.
protocol Trouble: CustomStringConvertible {
  var seed: UInt64 { get }
  var machineCount: Int { get }

  /// The number of things that have gone wrong.
  var faultCount: Int { get }

  /// An operator who has not begun yet.
  var follower: AdviceFollower { get }

  /// Causes the trouble; returns the first output that the user sees, or nil if there is no user.
  func begin(in simulation: AdviceSimulation) -> AdviceFollower.Reply?
}

extension Trouble {
  var follower: AdviceFollower { AdviceFollower(faultCount: faultCount) }

  /// Follows every offered command; returns the transcripts, or throws ``AdviceFollower/Failure``.
  @discardableResult
  func followAdvice(
    results: KnownResults = KnownResults(), garbledBy garble: @escaping (String) -> String = { $0 },
    sabotage: @escaping (inout World.State) -> Void = { _ in }
  ) throws -> [[String]] {
    var follower = follower
    var transcripts: [[String]] = []
    while follower.needsSession {
      let world = World(
        seed: seed, nodes: machineCount, content: [], tellsStory: SimulatedRuns.chosen != nil,
        results: results)
      let simulation = AdviceSimulation(world: world, garble: garble, sabotage: sabotage)
      let session = world.run("the simulation") { director in
        defer { Simulation(world: world).end(director) }
        return begin(in: simulation).map { first in
          Result { try follower.runSession(after: first, on: simulation) }
        }
      }
      guard let session else { break }
      let story = world.state.withLock { $0.story?.lines.withLock { $0 } ?? [] }
      if case .failure = session, !story.isEmpty { print(story.joined(separator: "\n")) }
      try session.get()
      let losses = world.state.withLock { $0.losses.failures }
      guard losses.isEmpty else { throw follower.failure(.unannouncedLoss, story + losses) }
      transcripts.append(follower.transcript)
    }
    return transcripts
  }
}

extension BrokenCluster: Trouble {
  var machineCount: Int { machines.count }
  var faultCount: Int { history.count }

  func begin(in simulation: AdviceSimulation) -> AdviceFollower.Reply? {
    let desks = breakDown(in: simulation)
    if desks.isEmpty { return nil }
    let desk = simulation.world.state.withLock { $0.random.pick(desks) }
    return simulation.run(TypedCommand("corosync-edit doctor", on: Site.name(of: desk)))
  }

  /// Causes the mishaps; returns the machines on which the cluster's operator could log in.
  func breakDown(in simulation: AdviceSimulation) -> [Int] {
    simulation.world.suffer(self, director: 0)
    return simulation.world.state.withLock { state in
      state.oversleep = .seconds(2)
      state.isPunctual = true
      return machines.indices.filter {
        state.allegiance(of: $0) == .own && !machines[$0].isRemoved && !machines[$0].isDead
      }
    }
  }
}
