import CorosyncConf
import CorosyncStore
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncSafeEdit

/// A change of all nodes of a simulated cluster, with whatever goes wrong meanwhile.
final class Simulation: Sendable {
  /// The result of a run.
  struct Result {
    /// The violated conditions; empty in a good run.
    var failures: [String] = []

    /// The results of the users' commands.
    var answers: [Answer] = []
    var faults: [Fault] = []
    var steps = 0

    /// The duration of the run on the simulated clocks, in seconds.
    var seconds = 0
    var mark: UInt64 = 0
    var story: [String] = []
  }

  /// The approximate number of calls on each node in a change without a fault.
  private static let callsPerNode = 330

  let world: World
  let answers = Mutex<[Answer]>([])

  /// The results that were untrue when they were printed.
  let untruths = Mutex<[String]>([])

  /// Makes a run; the same seed always leads to the same one.
  static func run(seed: UInt64, tellsStory: Bool = false) -> Result {
    var random = SplitMix64(seed: seed)
    let nodes = random.pick([1, 2, 2, 3, 3, 3, 4, 5])
    let world = World(
      seed: seed, nodes: nodes, content: Array(content(nodes: nodes).utf8), tellsStory: tellsStory)
    return Simulation(world: world).run(faults: random.pick([0, 1, 1, 1, 1, 2, 2, 3]))
  }

  private init(world: World) { self.world = world }

  static func content(nodes: Int) -> String {
    let list = (1...nodes).map { node in
      """
        node {
          name: node\(node)
          nodeid: \(node)
          ring0_addr: 10.0.0.\(node)
        }

      """
    }
    return """
      totem {
        version: 2
        cluster_name: demo
        transport: knet
        config_version: 7
        token: 3000
        crypto_cipher: none
        crypto_hash: none
      }
      quorum {
        provider: corosync_votequorum
      }
      nodelist {
      \(list.joined())}

      """
  }
}

// MARK: A run

extension Simulation {
  private func run(faults count: Int) -> Result {
    var result = Result()
    world.run("the simulation") { director in
      world.state.withLock { state in
        for node in state.nodes.indices { state.startCorosync(node) }
      }
      world.wait(director, for: .time(.seconds(10)))
      let (node, other, seconds) = world.state.withLock { state in
        // Only a change of several nodes can wait for a confirmation.
        let isConfirmed = state.nodes.count > 1 && state.random.chance(25)
        let seconds = isConfirmed ? state.random.pick([3, 10, 60]) : nil
        let calls = (seconds == nil ? 1 : 2) * Self.callsPerNode * state.nodes.count
        state.plan(count, within: calls)
        result.faults = state.faults.map(\.fault)
        let nodes = state.nodes.count - 1
        return (
          state.random.number(0...nodes),
          state.random.chance(10) ? state.random.number(0...nodes) : nil, seconds
        )
      }
      change("token: 5000", "totem.token", "5000", on: node, confirmWithin: seconds)
      if let other {
        let delay = world.state.withLock { state in
          state.random.number(0...state.random.pick([.milliseconds(100), .seconds(15)]))
        }
        change("join: 70", "totem.join", "70", on: other, after: delay)
      }
      // Guards wait without end for a corosync that does not run, and that takes most of the calls.
      let patience = world.state.withLock { $0.random.chance(10) ? 900 : 150 }
      wait(director, most: .seconds(patience))
      let pause = world.state.withLock { $0.random.number(0...(.seconds(60))) }
      world.wait(director, for: .time(world.now + pause))
      world.state.withLock { $0.endFaults() }
      wait(director, most: .seconds(patience / 3))
      bringBack(director)
      if world.state.withLock({ $0.nodes.count == 1 }) { recover(director) }
      // An idle agent whose node was forgotten ends after an hour.
      wait(director, most: .seconds(4000))
      world.wait(director, for: .time(world.now + .seconds(20)))
      // Without a fault, no program has a reason to leave something unsynchronized.
      for node in world.state.withLock({ $0.nodes }) where result.faults.isEmpty {
        node.files.losePower(keepingNames: false)
      }
      result.answers = answers.withLock { $0 }
      result.failures = failures()
      // What a program that was killed leaves is removed by the next change, which has to work.
      let isRepeated = world.state.withLock { $0.random.chance(10) }
      if isRepeated || !result.failures.isEmpty {
        change("merge: 300", "totem.merge", "300", on: 0)
        wait(director, most: .seconds(4000))
        result.failures.removeAll { $0.contains(" is left") || $0.contains(" is open at ") }
        result.failures += failures()
        if let last = answers.withLock({ $0.last }), last.kind != .verified {
          result.failures.append("the next change was \(last.kind.rawValue): \(last.words)")
        }
      }
      end(director)
    }
    world.state.withLock { state in
      if state.isEndless { result.failures = ["a program loops without a pause"] }
      (result.steps, result.mark) = (state.steps, state.mark)
      (result.seconds, result.story) = (
        state.now / 1_000_000, state.story?.lines.withLock { $0 } ?? []
      )
    }
    return result
  }

  private func wait(_ director: Int, most limit: Time) {
    world.wait(director, for: .quiet(until: world.now + limit))
  }

  /// Starts corosync where it does not run, as a person would, and gives the file of the others to a node
  /// that they have sent away.
  private func bringBack(_ director: Int) {
    for isSecond in [false, true] {
      let stopped = stoppedNodes
      if stopped.isEmpty { return }
      if isSecond {
        for node in stopped { copyFile(to: node) }
        wait(director, most: .seconds(60))
      }
      world.state.withLock { state in for node in stopped { state.startCorosync(node) } }
      world.wait(director, for: .time(world.now + .seconds(30)))
      if stoppedNodes.isEmpty { wait(director, most: .seconds(7200)) }
    }
  }

  private var stoppedNodes: [Int] {
    world.state.withLock { $0.nodes.filter { !$0.corosync.isRunning }.map(\.number) }
  }

  /// Does the work of `corosync-edit sync --from NODE` on a node whose corosync does not run.
  private func copyFile(to node: Int) {
    let bytes = world.state.withLock { state in
      state.nodes.first(where: \.corosync.isRunning)?.content
    }
    guard let bytes else { return }
    world.start("sync", on: node) { [world] number in
      let program = SimulatedProgram(world: world, number: number, node: node)
      do {
        let live = try program.live(command: "corosync-edit sync", needsCluster: true)
        let editor = live.editor(EditOptions(), observer: SilentObserver())
        try editor.leaveToOthers()
        _ = try editor.run(EditRequest(.copy(bytes), command: "sync", user: 0))
      } catch {
        world.state.withLock { $0.tell("sync fails: \(error)") }
      }
    }
  }

  /// Runs `corosync-edit recover`, because a single node has no guard.
  private func recover(_ director: Int) {
    world.start("recover", on: 0) { [world] number in
      let program = SimulatedProgram(world: world, number: number, node: 0)
      do {
        _ = try program.live(command: "corosync-edit recover")
          .editor(EditOptions(reachingFrom: program), observer: SilentObserver()).recover()
      } catch {
        world.state.withLock { $0.tell("recover fails: \(error)") }
      }
    }
    wait(director, most: .seconds(300))
  }

  /// Kills the programs that still run.
  private func end(_ director: Int) {
    world.state.withLock { state in
      for program in state.programs.indices where program != director { state.kill(program) }
    }
    wait(director, most: .seconds(1_000_000))
  }
}

extension World.State {
  mutating func plan(_ count: Int, within length: Int) {
    steps = 0
    faults = (0..<count).map { _ in
      Fault.Planned(step: random.number(1...length), fault: random.pick(Fault.allCases))
    }.sorted { $0.step < $1.step }
  }

  /// From now on all works, and somebody has started corosync where it had ended.
  mutating func endFaults() {
    tell("all faults end")
    faults = []
    isInterrupted = false
    for program in programs.indices { programs[program].isStopped = false }
    for node in nodes.indices {
      nodes[node].corosync.busyUntil = 0
      nodes[node].corosync.refuses = false
      nodes[node].corosync.refused = nil
      nodes[node].diskFault = nil
      nodes[node].diskDelay = 0
      for fault in [Fault.powerLoss, .split, .restartedDaemon] { mend(fault, node: node) }
    }
  }
}

// MARK: What must hold

extension Simulation {
  private func failures() -> [String] {
    let state = world.state.withLock { $0 }
    var failures = untruths.withLock { $0 }
    let versions = state.nodes.map { Loaded($0.content)?.version ?? 0 }
    let first = state.nodes[0].content
    if !state.nodes.allSatisfy({ $0.content == first }) {
      failures.append("the nodes have different files, of the versions \(versions)")
    }
    for (node, version) in zip(state.nodes, versions) {
      let name = "node \(node.number + 1)"
      if !node.corosync.isRunning {
        failures.append("\(name): corosync does not run")
      } else if node.corosync.version != version {
        failures.append("\(name): runs \(node.corosync.version), and its file has \(version)")
      } else if node.corosync.members.count != state.nodes.count {
        failures.append("\(name): sees \(node.corosync.members.count) members")
      }
      failures += leftovers(on: node).map { "\(name): \($0)" }
    }
    for program in state.programs.dropFirst() where !program.hasEnded {
      failures.append("\(program.name) still runs")
    }
    let text = String(decoding: first, as: UTF8.self)
    let answers = answers.withLock { $0 }
    for answer in answers {
      let stands = text.contains(answer.line)
      let isDecided = answers.contains {
        $0.line == answer.line && [.verified, .uncertain].contains($0.kind)
      }
      switch answer.kind {
      case .verified where !stands, .rolledBack where stands, .notWritten where stands,
        .waiting where stands && !isDecided:
        failures.append(
          "a person was told \"\(answer.kind.rawValue)\" of \"\(answer.line)\", and the file "
            + (stands ? "has it" : "does not have it"))
      default: break
      }
    }
    return failures
  }

  private func leftovers(on node: Node) -> [String] {
    var found = node.files.list(Node.file.removingLastComponent())
      .filter { $0 != "corosync.conf" }.map { "\($0) is left" }
    do {
      let directory = StateDirectory(path: Node.state, user: 0, fileSystem: node.files)
      let journal = try ConfigurationStore(
        path: Node.file, state: directory, process: ProcessFacts(id: 1, command: "check"),
        backend: .directory
      ).journal
      let listing = try journal.list()
      found += listing.openEntries.map { "change \($0.id) is open at \($0.stage)" }
      found += listing.damaged.map { "\($0.error)" }
      if try journal.hasPartialEntries() { found.append("a half record is left") }
    } catch {
      found.append("\(error)")
    }
    return found
  }
}
