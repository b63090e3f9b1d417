import CorosyncConf
import MemoryFiles
import Synchronization
import TestSupport

/// An ``EditScenario`` in a simulated cluster, with or without faults.
final class EditSimulation: EditedCluster, Sendable {
  /// The faults that make a step fail or kill it.
  ///
  /// None restarts or reloads a daemon, because that would load the hand edit without this program.
  private static let faults: [Fault] = [
    .killedProgram, .killedProgram, .killedProgram, .stoppedProgram, .fullDisk, .readOnlyDisk,
    .slowDisk, .lostSSH, .brokenConnection, .refusingDaemon, .refusingDaemon, .busyDaemon,
    .interruption,
  ]

  let texts = EditScenario.Texts(
    running: Simulation.content(nodes: EditScenario.nodeCount)
      .replacing("  token: 3000\n", with: "")
      .replacing("cipher: none", with: "cipher: aes256")
      .replacing("hash: none", with: "hash: sha256"), prefix: "10.0")

  private let scenario: EditScenario
  private let simulation: Simulation

  /// The program that acts as the user.
  private let director = 0

  private var world: World { simulation.world }
  private var nodes: [Node] { world.state.withLock { $0.nodes } }

  /// Makes a run; the same scenario and seed always lead to the same one.
  static func run(
    _ scenario: EditScenario, seed: UInt64, hasFaults: Bool, tellsStory: Bool, results: KnownResults
  ) -> Simulation.Result {
    let world = World(
      seed: seed, nodes: EditScenario.nodeCount, content: [], tellsStory: tellsStory,
      results: results)
    let run = EditSimulation(scenario, in: world)
    var result = Simulation.Result()
    world.run("the simulation") { director in
      run.startCluster()
      do {
        let edited = try scenario.prepare(run)
        // Only the reloads of this program count.
        world.state.withLock { state in
          state.networks?.badReloads = []
          state.restartLossJudge()
        }
        if hasFaults {
          (result.faults, result.failures) = try run.playWithFaults(after: edited)
        } else {
          result.failures = try scenario.play(on: run, after: edited)
        }
        result.failures += world.state.withLock { $0.networks?.badReloads ?? [] }
      } catch {
        result.failures = ["\(error)"]
      }
      run.simulation.end(director)
    }
    if !result.failures.isEmpty { result.failures.insert("\(scenario)", at: 0) }
    result.addCourse(of: world)
    return result
  }

  private init(_ scenario: EditScenario, in world: World) {
    self.scenario = scenario
    simulation = Simulation(world: world)
  }

  private func startCluster() {
    world.state.withLock { state in
      state.tell("\(scenario)")
      state.oversleep = .seconds(2)
      state.networks = Networks()
      state.site = Site(onAllNetworks: state.nodes.count)
      for node in state.nodes {
        node.files.put(Node.file, Array(texts.running.utf8))
        node.files.put(Node.key, BrokenCluster.rightKey, permissions: 0o400)
      }
      if scenario.isOnPmxcfs { state.installProxmox() }
      for node in state.nodes.indices { state.startCorosync(node) }
    }
    pause(seconds: 10)
  }

  private func pause(seconds: Int) {
    world.wait(director, for: .time(world.now + .seconds(seconds)))
  }

  /// Runs a command, and waits for its agents and guards.
  private func reply(to words: [String], on node: Int) -> AdviceFollower.Reply {
    let reply = world.type(TypedCommand(arguments: words, on: Site.name(of: node)))
    simulation.wait(director, most: .seconds(900))
    return reply
  }
}

// MARK: Faults

extension EditSimulation {
  /// Lets the command fail somewhere, recovers, and runs it again.
  ///
  /// A rollback must end at what ran, no daemon may load an edit that the user did not ask for, and
  /// the next attempt must succeed.
  private func playWithFaults(after edited: String?) throws -> (faults: [Fault], [String]) {
    let words = try scenario.words(for: self)
    let loadedBefore = nodes.map(\.contentsRun.count)
    let ranBefore = runByAll(edited) ?? texts.running
    let faults = world.state.withLock { state in
      // Every third fault strikes early, while the hand edit is being replaced.
      let calls = state.random.chance(35) ? 1500 : scenario.change.needsSteps ? 7000 : 3000
      state.plan(state.random.pick([1, 1, 2]), within: calls, among: Self.faults)
      return state.faults.map(\.fault)
    }
    let told = reply(to: words, on: scenario.desk)
    world.state.withLock { $0.endFaults() }
    simulation.wait(director, most: .seconds(4000))
    let direction = world.state.withLock { $0.random.chance(50) } ? ["--back"] : []
    for node in nodes.indices where nodes[node].hasOpenChange || nodes[node].hasSeriesRecord {
      _ = reply(to: ["recover"] + (told.status == 0 ? [] : direction), on: node)
    }
    pause(seconds: 20)

    let wanted = texts.applying(scenario.change, to: texts.running)
    var failures: [String] = []
    // Short timers may be left, which the same command removes.
    let hasTimers = nodes.contains { $0.corosync.loaded?.hasShortTimers == true }
    if told.status == 0, !hasTimers {
      failures += try scenario.differences(of: self, from: wanted)
    }
    // Of a change in steps, only the failed step is rolled back.
    let isRolledBack = told.status == 4 && !told.output.contains("corosync-edit recover")
    if isRolledBack, !hasTimers {
      failures += try scenario.differences(of: self, from: ranBefore)
    }
    let loaded = zip(nodes, loadedBefore).flatMap { $0.contentsRun.dropFirst($1) }
    if scenario.handEdit?.content != .wanted, let edited {
      let settings = EditScenario.Texts.settings(in: edited)
      let hasRunEdit = loaded.contains {
        EditScenario.Texts.settings(in: String(decoding: $0.bytes, as: UTF8.self)) == settings
      }
      if scenario.handEdit?.content != .unparsable, hasRunEdit { failures.append("the edit ran") }
      if !keeps(edited) { failures.append("the hand edit is lost") }
    }
    if nodes.contains(where: { $0.corosync.members.count < nodes.count }) {
      failures.append("a node is no member")
    }
    guard failures.isEmpty, try !scenario.differences(of: self, from: wanted).isEmpty else {
      return (faults, failures)
    }
    // `sync` would do too, but the user's file is the truth here, whatever is left on the disks.
    let again = ["apply", SimulatedShell.offeredPath, "--owned", "--in-steps"]
    var last = try run(again, on: scenario.desk)
    if !last.isSuccess, scenario.handEdit?.content.isSomebodysWork == true {
      let discard = last.output.firstMatch(of: /to discard it: corosync-edit (.*)/)?.1 ?? ""
      _ = try run(discard.split(separator: " ").map(String.init), on: scenario.desk)
      last = try run(again, on: scenario.desk)
    }
    guard last.isSuccess else { return (faults, ["the next attempt fails: \(last.output)"]) }
    return (faults, try scenario.differences(of: self, from: wanted))
  }

  /// Returns a hand edit if every daemon has loaded it, so that it is no longer an edit; else nil.
  private func runByAll(_ edited: String?) -> String? {
    nodes.indices.allSatisfy { loadedKeys(on: $0) == edited } ? edited : nil
  }
}

// MARK: EditedCluster

extension EditSimulation {
  func write(_ text: String, on edited: [Int], reloading: Bool) {
    world.state.withLock { state in
      for node in edited { state.nodes[node].files.put(Node.file, Array(text.utf8)) }
      for node in state.nodes where edited.count == state.nodes.count {
        node.pmxcfs?.files.put(SimulatedPmxcfs.file, Array(text.utf8))
      }
      if reloading { state.reload(from: edited[0]) }
    }
    pause(seconds: 15)
  }

  func offer(_ text: String) -> String { world.offer(text) }

  func run(_ words: [String], on node: Int) throws -> (isSuccess: Bool, output: String) {
    let reply = reply(to: words, on: node)
    guard let status = reply.status else { throw CommandFailure("\(words) has not ended") }
    return (status == 0, reply.output)
  }

  func loadedKeys(on node: Int) -> String {
    String(decoding: nodes[node].corosync.loaded?.bytes ?? [], as: UTF8.self)
  }

  func files() -> [String] {
    (nodes.map(\.content) + nodes.compactMap(\.pmxcfs?.content)).map {
      String(decoding: $0, as: UTF8.self)
    }
  }

  func membership() -> String {
    "\(nodes.map { ($0.corosync.members.sorted(), $0.corosync.joins.values.reduce(0, +)) })"
  }

  func keeps(_ text: String) -> Bool { nodes.contains { $0.has(Array(text.utf8)) } }
}
