import CorosyncConf
import CorosyncStore
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// One fault at each of many moments while three nodes rehearse a move.
///
/// No socket or lock may stay, no file may be written, and the next rehearsal must work.
@Suite(.slowInDebugBuild) struct RehearsalFaultTests {
  private static let content = Array(Simulation.content(nodes: 3).utf8)

  private static let faults: [Fault] = [
    .killedProgram, .stoppedProgram, .brokenConnection, .lostSSH,
  ]

  @Test(arguments: TestRun.inputs(faults, every: 2), TestRun.inputs([false, true], every: 2))
  func nothingIsLeftAndNothingIsWritten(fault: Fault, onPmxcfs: Bool) throws {
    let results = KnownResults()
    let calm = Run(onPmxcfs: onPmxcfs, results).play(nil)
    #expect(calm.wasAsked && calm.failures == [], "\(calm.failures)")
    let first = try #require(calm.rehearsals.map(\.openingStep).min())
    let last = try #require(calm.rehearsals.compactMap(\.closingStep).max())

    let moments = stride(
      from: first, through: last, by: max(1, (last - first) / TestRun.rounds(40, few: 2)))
    var refusals = 0
    for step in moments {
      let ending = Run(onPmxcfs: onPmxcfs, results).play(Fault.Planned(step: step, fault: fault))
      #expect(ending.failures == [], "before call \(step)")
      if !ending.wasAsked { refusals += 1 }
    }
    // A short stop or loss of ssh only delays the rehearsal.
    #expect(refusals > 0 || fault == .stoppedProgram || fault == .lostSSH)
  }

  private struct Ending {
    var wasAsked = false
    var rehearsals: [Reservation.Rehearsal] = []
    var failures: [String] = []
  }

  /// A user who declines, so that any write is one before the question.
  private final class User: EditObserver {
    struct Question {
      let warnings: [String]
      let followsUnfinishedRehearsal: Bool
    }

    let world: World
    let program = Mutex(0)
    let question = Mutex<Question?>(nil)

    init(_ world: World) { self.world = world }

    func confirm(_ plan: ChangePreview) -> Bool {
      let program = program.withLock { $0 }
      let state = world.state.withLock { $0 }
      guard !state.programs[program].isDead else { return false }
      let asked = Question(
        warnings: plan.edit?.checks.warnings ?? [],
        followsUnfinishedRehearsal: state.hasUnfinishedRehearsal(of: program))
      question.withLock { $0 = asked }
      return false
    }

    func goOn(with step: SeriesStep) -> Bool { false }
    func report(_ event: EditEvent) {}
  }

  private struct Run {
    let simulation: Simulation
    let onPmxcfs: Bool

    var world: World { simulation.world }
    var state: World.State { world.state.withLock { $0 } }

    init(onPmxcfs: Bool, _ results: KnownResults) {
      self.onPmxcfs = onPmxcfs
      simulation = Simulation(
        world: World(seed: 1, nodes: 3, content: content, tellsStory: false, results: results))
    }

    func play(_ fault: Fault.Planned?) -> Ending {
      world.run("the test") { director in
        defer { simulation.end(director) }
        world.state.withLock { state in
          state.networks = Networks()
          state.isPunctual = true
          state.faults = [fault].compactMap(\.self)
          if onPmxcfs { state.installProxmox() }
          for node in state.nodes.indices { state.startCorosync(node) }
        }
        pass(seconds: 10, director)
        let question = move(director)
        pass(seconds: 2, director)
        var ending = Ending(
          wasAsked: question != nil, rehearsals: state.reservations.compactMap(\.rehearsal),
          failures: leftovers)
        if question?.followsUnfinishedRehearsal == true {
          ending.failures.append("the user was asked after a failed rehearsal")
        }
        world.state.withLock { $0.endFaults() }
        if fault != nil, move(director)?.warnings != [] {
          ending.failures.append("the next rehearsal was not complete")
        }
        return ending
      }
    }

    /// Only an agent that is suspended, or that can't know that the command has ended, has an excuse.
    private var leftovers: [String] {
      let state = state
      let unexcused = state.heldReservations.filter { reservation in
        let isCutOff = state.pipe(to: reservation.program).map { state.pipes[$0].isHeld } ?? false
        return !isCutOff && !state.programs[reservation.program].isStopped
      }
      let written = state.nodes.filter { node in
        let files = [node.content, node.pmxcfs?.content ?? content]
        return files != [content, content] || node.hasOpenChange || node.hasSeriesRecord
      }
      return unexcused.map { "node \($0.node + 1) keeps its sockets or its lock" }
        + written.map { "node \($0.number + 1) has written a file" }
    }

    /// Runs the command until it ends; returns nil if it does not get to its question.
    private func move(_ director: Int) -> User.Question? {
      let user = User(world)
      let addresses = [1, 2, 3].map { (NodeID(rawValue: $0), "10.0.\(Networks.new).\($0)") }
      let move = ReaddressLink(0, addresses: Dictionary(uniqueKeysWithValues: addresses))
      let request = EditRequest(.operations([move]), command: "link move", user: 0)
      let command = world.start("link move", on: 0) { [simulation] number in
        user.program.withLock { $0 = number }
        _ = try? simulation.editor(of: number, on: 0, "link move", observer: user)?
          .apply(request, allowing: .steps)
      }
      for _ in 0..<600 where !state.programs[command].hasEnded { pass(seconds: 1, director) }
      return user.question.withLock { $0 }
    }

    private func pass(seconds: Int, _ director: Int) {
      world.wait(director, for: .time(world.now + .seconds(seconds)))
    }
  }
}
