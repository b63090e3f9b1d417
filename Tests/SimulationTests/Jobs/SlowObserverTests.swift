import CorosyncConf
import CorosyncStore
import MemoryFiles
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Something happens while a program that links the library asks its user.
@Suite(.slowInDebugBuild) struct SlowObserverTests {
  private static let request = EditRequest(.operations([]), command: "test", user: 0)

  /// Runs a call on the first of five members; returns the plans about which it has asked.
  ///
  /// `event` happens during the first question, which stays open for a minute.
  private func questions(
    forcing forced: Set<String> = [], event: @escaping @Sendable (inout World.State) -> Void,
    _ call: @escaping @Sendable (SimulatedProgram, EditOptions, any EditObserver) throws -> Void
  ) -> [ChangePreview] {
    let content = Array(Simulation.content(nodes: 5).utf8)
    let world = World(seed: 1, nodes: 5, content: content, tellsStory: false)
    let simulation = Simulation(world: world)
    let plans = Mutex<[ChangePreview]>([])
    world.run("the test") { director in
      defer { simulation.end(director) }
      for node in 0..<5 { world.state.withLock { $0.startCorosync(node) } }
      world.wait(director, for: .time(world.now + .seconds(10)))
      world.start("program", on: 0, after: 0) { number in
        let program = SimulatedProgram(world: world, number: number, node: 0)
        let observer = AskingObserver { plan in
          let isFirst = plans.withLock { plans in
            plans.append(plan)
            return plans.count == 1
          }
          if isFirst { world.state.withLock { event(&$0) } }
          program.clock.sleep(for: .seconds(60))
          return true
        }
        var options = EditOptions(reachingFrom: program)
        options.forced = forced
        #expect(throws: Never.self) { try call(program, options, observer) }
      }
      simulation.wait(director, most: .seconds(900))
    }
    return plans.withLock { $0 }
  }

  private static func editor(
    _ program: SimulatedProgram, _ options: EditOptions, _ observer: any EditObserver
  ) throws -> SafeEditor {
    try program.live(command: "test", needsCluster: true).editor(options, observer: observer)
  }

  @Test func aReloadDoesNotLoadWhatWasEditedDuringItsQuestion() {
    let edited = Array(Simulation.content(nodes: 5).replacing("demo", with: "other").utf8)
    let plans = questions {
      $0.nodes[2].files.put(Node.file, edited)
    } _: { program, options, observer in
      let editor = try Self.editor(program, options, observer)
      #expect(throws: SafeEditError.self) { _ = try editor.reload() }
    }
    #expect(plans.count == 1)
  }

  @Test func aChangeOfOtherNodesAsksAgain() {
    let plans = questions(forcing: ["members"]) {
      $0.stopCorosync(4, "a crash")
    } _: { program, options, observer in
      let request = Self.request.with(.operations([SetKey("totem.join", to: "60")]))
      let outcome = try Self.editor(program, options, observer).apply(request)
      #expect(outcome.isSuccess)
    }
    #expect(plans.map { $0.description.contains("node4 and node5") } == [true, false])
  }

  @Test func aJobWithOtherMachinesAsksAgain() {
    let plans = questions(forcing: ["members"]) {
      $0.stopCorosync(4, "a crash")
    } _: { program, options, observer in
      let runner = try JobRunner(on: program, for: Self.request, options, observer)
      let outcome = try runner.run(.restart())
      #expect(outcome.result == .done)
      #expect(outcome.preview?.description.contains("restart corosync on node5") == false)
    }
    #expect(plans.map { $0.description.contains("restart corosync on node5") } == [true, false])
  }

  @Test func aJobThatHasLostAMemberIsRefused() {
    let plans = questions {
      $0.stopCorosync(4, "a crash")
    } _: { program, options, observer in
      let runner = try JobRunner(on: program, for: Self.request, options, observer)
      let error = #expect(throws: SafeEditError.self) { _ = try runner.run(.restart()) }
      #expect(error?.reasons.map(\.id) == ["members"])
      #expect(program.world.state.withLock { !$0.nodes.contains(where: \.hasJobRecord) })
    }
    #expect(plans.count == 1)
  }
}
