import CorosyncConf
import CorosyncStore
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Single situations on Proxmox VE.
@Suite(.slowInDebugBuild) struct ProxmoxTests {
  private static let line = "token: 5000"

  /// Makes a change on the first of two nodes; returns what the user is told, and the world afterwards.
  private func change(
    confirmWithin seconds: Int? = nil, after prepare: (inout World.State) -> Void
  ) -> (answer: Simulation.Answer?, state: World.State) {
    let content = Array(Simulation.content(nodes: 2).utf8)
    let world = World(seed: 1, nodes: 2, content: content, tellsStory: false)
    let simulation = Simulation(world: world)
    return world.run("the simulation") { director in
      defer { simulation.end(director) }
      world.state.withLock { state in
        state.installProxmox()
        for node in state.nodes.indices { state.startCorosync(node) }
      }
      world.wait(director, for: .time(.seconds(10)))
      world.state.withLock { prepare(&$0) }
      simulation.change(Self.line, "totem.token", "5000", on: 0, confirmWithin: seconds)
      simulation.wait(director, most: .seconds(600))
      world.wait(director, for: .time(world.now + .seconds(10)))
      #expect(simulation.failures() == [])
      return (simulation.answers.withLock { $0.first }, world.state.withLock { $0 })
    }
  }

  @Test func aChangeThatCostsTheQuorumIsRolledBack() {
    let (answer, state) = change { $0.harm = Harm(line: Self.line, start: 0) }
    // If the guard of the other node is faster than the program, that can't see the end.
    #expect([.rolledBack, .uncertain].contains(answer?.kind))
    #expect(state.nodes.map(\.corosync.version) == [9, 9])
    #expect((1..<Time.seconds(30)).contains(state.watchdog?.longest ?? 0))
  }

  @Test func nodesWithoutQuorumDoNotWaitForTheUser() {
    let (answer, state) = change(confirmWithin: 300) { state in
      state.harm = Harm(line: Self.line, start: .seconds(40))
      state.schedule(.gather, after: .seconds(38))
    }
    #expect(answer?.kind == .waiting)
    #expect((1..<Time.seconds(30)).contains(state.watchdog?.longest ?? 0))
  }

  /// A confirmed series stayed open; a change slipped between two steps; a stopped guard had no
  /// successor; a series was undone without the own copies; two changes left these without need;
  /// pmxcfs became busy before a temporary file was removed.
  @Test(
    .verySlow,
    arguments: [
      2_998_881_634, 1_000_001_509, 1_000_002_686, 1_000_006_223, 6_882_647_970, 1_000_006_210,
      6_834_450_057,
    ] as [UInt64])
  func runsThatOnceEndedBadly(seed: UInt64) {
    #expect(Simulation.run(seed: seed, onPmxcfs: true, results: KnownResults()).failures == [])
  }

  /// The file between the two changes names a key file that the job removes.
  @Test func theBackupAfterAKeyRenewalIsTheFileFromBefore() {
    let content = Array(Simulation.content(nodes: 2).utf8)
    let world = World(seed: 1, nodes: 2, content: content, tellsStory: false)
    let simulation = Simulation(world: world)
    world.run("the simulation") { director in
      world.state.withLock { state in
        state.installProxmox()
        for node in state.nodes.indices { state.startCorosync(node) }
      }
      world.start("key renew", on: 0, after: .seconds(10)) { number in
        let program = SimulatedProgram(world: world, number: number, node: 0)
        let request = EditRequest(.operations([]), command: "key renew", user: 0)
        let options = EditOptions(reachingFrom: program)
        _ = try? JobRunner(on: program, for: request, options, SilentObserver()).run(.renewKey)
      }
      simulation.wait(director, most: .seconds(600))
      simulation.end(director)
    }
    let node = world.state.withLock { $0.nodes[1] }
    #expect(node.corosync.version == 9)
    #expect(node.pmxcfs?.files.bytes(at: "/etc/pve/corosync.conf.bak") == content)
  }

  @Test func theContentFromBeforeIsKeptBesideTheSharedFile() {
    let backup = change { _ in }.state.nodes[1].pmxcfs?.files.bytes(
      at: "/etc/pve/corosync.conf.bak")
    #expect(backup == Array(Simulation.content(nodes: 2).utf8))
  }

  @Test func withoutSSHTheSharedFileIsChanged() {
    #expect(change { $0.setSSH(1, works: false) }.answer?.kind == .verified)
  }

  /// The record says if the user has done without the way back.
  @Test(arguments: [true, false]) func aSeriesIsContinuedAsItWasBegun(needsOwnCopies: Bool) {
    let contents = ["3000", "4000", "5000"].map {
      Array(Simulation.content(nodes: 2).replacing("3000", with: $0).utf8)
    }
    let world = World(seed: 1, nodes: 2, content: contents[0], tellsStory: false)
    let simulation = Simulation(world: world)
    let endings = Mutex<[String]>([])
    world.run("the simulation") { director in
      defer { simulation.end(director) }
      func resume(_ direction: SeriesDirection, _ observer: any EditObserver) {
        world.start("recover", on: 0) { number in
          let program = SimulatedProgram(world: world, number: number, node: 0)
          #expect(throws: Never.self) {
            let editor = try program.live(command: "corosync-edit recover")
              .editor(EditOptions(reachingFrom: program), observer: observer)
            if try editor.openSeries().isEmpty {
              var plan = ChangeSeries.Plan(
                purpose: "two steps", titles: ["one", "two"], contents: contents, user: 0)
              plan.needsOwnCopies = needsOwnCopies
              try editor.context.seriesRecords.begin(plan, from: editor.store.read())
                .release()
            }
            let outcome = try editor.resume(editor.openSeries()[0], direction)
            endings.withLock { $0.append("\(outcome.position) \(outcome.ending)") }
          }
        }
        simulation.wait(director, most: .seconds(600))
      }
      world.state.withLock { state in
        state.installProxmox()
        for node in state.nodes.indices { state.startCorosync(node) }
      }
      world.wait(director, for: .time(.seconds(10)))
      world.state.withLock { $0.setSSH(1, works: false) }
      resume(.onward, SilentObserver())
      guard needsOwnCopies else { return }
      world.state.withLock { $0.setSSH(1, works: true) }
      resume(.onward, FirstStepOnly())
      world.state.withLock { $0.setSSH(1, works: false) }
      resume(.onward, SilentObserver())
      resume(.back, SilentObserver())
    }
    let seen = endings.withLock { $0 }
    guard needsOwnCopies else {
      #expect(seen == ["2 completed"])
      return
    }
    #expect(
      seen.map { $0.prefix(9) } == ["0 stopped", "1 paused", "1 stopped", "0 complet"], "\(seen)")
    #expect(seen.contains { $0.contains("could not roll this change back") })
  }

  /// The simulated user declines a harmful change only after that warning.
  @Test(arguments: [nil, 60]) func withoutSSHNoWayBackIsPromised(seconds: Int?) {
    let (answer, _) = change(confirmWithin: seconds) { state in
      state.harm = Harm(line: Self.line, start: 0)
      state.setSSH(1, works: false)
    }
    #expect(answer?.kind == .notWritten)
    #expect(answer?.words.contains("could not roll this change back") == (seconds != nil))
  }
}

private struct FirstStepOnly: EditObserver {
  func confirm(_ plan: ChangePreview) -> Bool { true }
  func goOn(with step: SeriesStep) -> Bool { step.number == 1 }
  func report(_ event: EditEvent) {}
}
