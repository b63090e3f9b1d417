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

    /// The excuses for the members and quorums that were lost.
    var excuses: Set<Excuse> = []

    /// The duration of the run on the simulated clocks, in seconds.
    var seconds = 0

    /// The longest time that the ``Watchdog`` has counted.
    var timeWithoutQuorum: Time = 0
    var mark: UInt64 = 0
    var story: [String] = []
  }

  /// The approximate number of calls on each node in a change without a fault.
  private static let callsPerNode = 300

  let world: World
  let answers = Mutex<[Answer]>([])

  /// The results that were untrue when they were printed.
  let untruths = Mutex<[String]>([])

  /// True if somebody runs `confirm`, whatever comes of it.
  let hasConfirmation = Mutex(false)

  /// The line with the votes that a user has asked for; nil if nobody changes votes.
  let wantedVotes = Mutex<String?>(nil)

  /// Makes a run; the same seed always leads to the same one.
  static func run(
    seed: UInt64, onPmxcfs: Bool = false, losesMachine: Bool = false, tellsStory: Bool = false,
    results: KnownResults = KnownResults()
  ) -> Result {
    var random = SplitMix64(seed: seed)
    let nodes = max(random.pick([1, 2, 2, 3, 3, 3, 4, 5]), losesMachine ? 2 : 1)
    let world = World(
      seed: seed, nodes: nodes, content: Array(content(nodes: nodes).utf8), tellsStory: tellsStory,
      results: results)
    // One run in twenty has programs that wake up on time.
    let oversleep = random.chance(5) ? 0 : random.pick([Time.seconds(2), .seconds(5), .seconds(8)])
    world.state.withLock { state in
      state.oversleep = oversleep
      state.losesMachine = losesMachine
      if onPmxcfs { state.installProxmox() }
    }
    return Simulation(world: world).run(faults: random.pick([0, 1, 1, 1, 1, 2, 2, 3]))
  }

  init(world: World) { self.world = world }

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
      result.faults = startChanges(faults: count)
      // Guards wait without end for a corosync that does not run, and that takes most of the calls.
      let patience = world.state.withLock { $0.random.chance(10) ? 900 : 150 }
      wait(director, most: .seconds(patience))
      let pause = world.state.withLock { $0.random.number(0...(.seconds(60))) }
      world.wait(director, for: .time(world.now + pause))
      world.state.withLock { $0.endFaults() }
      wait(director, most: .seconds(patience / 3))
      if world.state.withLock({ $0.nodes.contains(where: \.isGone) }) {
        result.failures = Operator(self, director).changeSurvivors() + untrueAnswers()
        return end(director)
      }
      // A daemon that has started with an older file needs a moment to exit.
      world.wait(director, for: .time(world.now + .seconds(5)))
      bringBack(director)
      // A single node has no guard, and two kills can hit a program and its guard.
      if world.state.withLock({ $0.nodes.count == 1 }) { recover(director) }
      for node in world.state.withLock({ $0.nodes.filter { $0.kills > 1 }.map(\.number) }) {
        recover(director, on: node)
      }
      // A change of the shared file without ssh has no guard either.
      for node in world.state.withLock({ $0.nodes }) where node.hasOpenChangeOfSharedFile {
        recover(director, on: node.number)
      }
      undoOpenSteps(director)
      // An idle agent whose node was forgotten ends after an hour.
      wait(director, most: .seconds(4000))
      world.wait(director, for: .time(world.now + .seconds(20)))
      result.answers = answers.withLock { $0 }
      result.failures = finalFailures(director, isSynchronized: result.faults.isEmpty)
      end(director)
    }
    result.addCourse(of: world)
    return result
  }

  /// Returns the conditions that are violated when all is over, and sometimes tries another change.
  func finalFailures(_ director: Int, isSynchronized: Bool) -> [String] {
    // Without a fault, no program has a reason to leave something unsynchronized.
    for node in world.state.withLock({ $0.nodes }) where isSynchronized {
      node.files.losePower(keepingNames: false)
    }
    var found = failures()
    // What a program that was killed leaves is removed by the next change, which has to work.
    let isRepeated = world.state.withLock { $0.random.chance(10) }
    guard isRepeated || !found.isEmpty else { return [] }
    change("merge: 300", "totem.merge", "300", on: 0)
    wait(director, most: .seconds(4000))
    found.removeAll { $0.contains(" is left") || $0.contains(" is open at ") }
    found += failures()
    if let last = answers.withLock({ $0.last }), last.kind != .verified {
      found.append("the next change was \(last.kind.rawValue): \(last.words)")
    }
    return found
  }

  /// Starts the commands of one or two users, and plans the faults; returns these.
  private func startChanges(faults count: Int) -> [Fault] {
    var random = SplitMix64(seed: world.state.withLock { $0.random.next() })
    let nodes = world.state.withLock { $0.nodes.count }
    // Only a change of several nodes can wait for a confirmation.
    let seconds = nodes > 1 && random.chance(25) ? random.pick([3, 10, 60]) : nil
    let node = random.number(0...(nodes - 1))
    var changes = 1
    if nodes > 1, world.state.withLock({ $0.watchdog != nil }), random.chance(35) {
      startHarmfulChange(on: node, isLate: seconds != nil)
    } else if random.chance(15) {
      let votes = random.pick([2, 3, 3, 5])
      wantedVotes.withLock { $0 = "quorum_votes: \(votes)" }
      // Most of these changes take two steps.
      changes = min(votes - 1, 2)
      let key = "nodelist.node[nodeid=\(random.number(1...nodes))].quorum_votes"
      change("quorum_votes: \(votes)", key, "\(votes)", on: node, confirmWithin: seconds)
    } else {
      change("token: 5000", "totem.token", "5000", on: node, confirmWithin: seconds)
    }
    if random.chance(15) {
      let delay = random.number(
        0...random.pick([.milliseconds(1), .milliseconds(100), .seconds(15)]))
      change("join: 70", "totem.join", "70", on: random.number(0...(nodes - 1)), after: delay)
    }
    return world.state.withLock { state in
      for node in state.nodes.indices { state.nodes[node].clockError = random.number(0...1) }
      state.plan(
        count, within: (2 * changes + (seconds == nil ? 0 : 1)) * Self.callsPerNode * nodes / 2)
      return state.faults.map(\.fault)
    }
  }

  /// Starts a change that costs the quorum: at once, or while it waits in vain to be confirmed.
  private func startHarmfulChange(on node: Int, isLate: Bool) {
    world.state.withLock { state in
      let delay = isLate ? Time.seconds(20) : 0
      state.harm = Harm(line: "token: 5000", start: state.now + delay)
      state.schedule(.gather, after: delay + .seconds(8))
      // The watchdog would count the time that programs sleep too long.
      state.oversleep = min(state.oversleep, .seconds(1))
    }
    change("token: 5000", "totem.token", "5000", on: node, confirmWithin: isLate ? 120 : nil)
  }

  func wait(_ director: Int, most limit: Time) {
    world.wait(director, for: .quiet(until: world.now + limit))
  }

  /// Starts corosync where it does not run, as a person would, and gives the file of the others to a node
  /// that they have sent away.
  func bringBack(_ director: Int, among members: Range<Int> = 0..<Int.max, patience: Int = 7200) {
    var stoppedNodes: [Int] { self.stoppedNodes.filter(members.contains) }
    for isSecond in [false, true] {
      let stopped = stoppedNodes
      if stopped.isEmpty { return }
      if isSecond {
        for node in stopped { copyFile(to: node) }
        wait(director, most: .seconds(60))
      }
      world.state.withLock { state in for node in stopped { state.startCorosync(node) } }
      world.wait(director, for: .time(world.now + .seconds(30)))
      if stoppedNodes.isEmpty { wait(director, most: .seconds(patience)) }
    }
  }

  private var stoppedNodes: [Int] {
    world.state.withLock { $0.nodes.filter { !$0.corosync.isRunning && !$0.isGone }.map(\.number) }
  }

  /// Does the work of `corosync-edit sync --from NODE` on a node whose corosync does not run.
  ///
  /// The file comes from the node that runs the highest `config_version`.
  func copyFile(to node: Int) {
    let bytes = world.state.withLock { state in
      state.nodes.filter { $0.corosync.isRunning && $0.corosync.loaded?.name == "demo" }
        .max { $0.corosync.version < $1.corosync.version }?.content
    }
    guard let bytes else { return }
    world.start("sync", on: node) { [world] number in
      let program = SimulatedProgram(world: world, number: number, node: node)
      do {
        let live = try program.live(command: "corosync-edit sync", needsCluster: true)
        var options = EditOptions()
        options.unifiesFiles = true
        options.nodeSetup.clusterLog = program.clusterLog
        let editor = live.editor(options, observer: SilentObserver())
        try editor.leaveToOthers()
        _ = try editor.apply(EditRequest(.copy(bytes), command: "sync", user: 0))
      } catch {
        world.state.withLock { $0.tell("sync fails: \(error)") }
      }
    }
  }

  /// Runs `corosync-edit recover`.
  func recover(_ director: Int, on node: Int = 0) {
    world.start("recover", on: node) { [world] number in
      let program = SimulatedProgram(world: world, number: number, node: node)
      do {
        _ = try program.live(command: "corosync-edit recover")
          .editor(EditOptions(reachingFrom: program), observer: SilentObserver()).recover()
      } catch {
        world.state.withLock { $0.tell("recover fails: \(error)") }
      }
    }
    wait(director, most: .seconds(300))
  }

  /// Runs `corosync-edit recover --back` on the nodes that have unfinished steps of a change of votes.
  private func undoOpenSteps(_ director: Int) {
    guard wantedVotes.withLock({ $0 != nil }) else { return }
    wait(director, most: .seconds(4000))
    // A corosync that was just started needs a moment to join.
    world.wait(director, for: .time(world.now + .seconds(20)))
    for node in world.state.withLock({ $0.nodes.indices }) {
      world.start("recover --back", on: node) { [world] number in
        let program = SimulatedProgram(world: world, number: number, node: node)
        do {
          let editor = try program.live(command: "corosync-edit recover --back")
            .editor(EditOptions(reachingFrom: program), observer: SilentObserver())
          guard let series = try editor.openSeries().first else { return }
          let ending = try editor.resume(series, .back).ending
          world.state.withLock { $0.tell("recover --back: \(ending)".prefix(200).description) }
        } catch {
          world.state.withLock { $0.tell("recover --back fails: \(error)") }
        }
      }
      wait(director, most: .seconds(300))
    }
  }

  /// Kills the programs that still run.
  func end(_ director: Int) {
    world.state.withLock { state in
      for program in state.programs.indices where program != director { state.kill(program) }
    }
    wait(director, most: .seconds(1_000_000))
  }
}

extension Simulation.Result {
  /// Adds what the world has counted during the run.
  mutating func addCourse(of world: World) {
    let state = world.state.withLock { $0 }
    failures += state.losses.failures.filter { !failures.contains($0) }
    if state.isEndless { failures = ["a program loops without a pause"] }
    excuses = state.losses.excuses
    steps = state.steps
    mark = state.mark
    timeWithoutQuorum = state.watchdog?.longest ?? 0
    seconds = state.now / .seconds(1)
    story = state.story?.lines.withLock { $0 } ?? []
  }
}

extension World.State {
  mutating func plan(_ count: Int, within length: Int, among kinds: [Fault] = Fault.temporary) {
    steps = 0
    var step = 0
    faults = (0..<count).map { number in
      // Many ends are bad only if a second fault comes before the first one is dealt with.
      let isNear = number > 0 && random.chance(50)
      step = isNear ? step + random.number(1...100) : random.number(1...length)
      return Fault.Planned(step: step, fault: random.pick(kinds))
    }
    if losesMachine {
      // It takes the place of another fault, so that it is often close to one.
      faults.shuffle(using: &random)
      let step = faults.popLast()?.step ?? random.number(1...length)
      faults.append(Fault.Planned(step: step, fault: .lostMachine))
    }
    faults.sort { $0.step < $1.step }
  }

  /// From now on all works, and somebody has started corosync where it had ended.
  mutating func endFaults() {
    tell("all faults end")
    observeLosses()
    noteChange()
    faults = []
    isInterrupted = false
    for outage in networks?.outages ?? [] { end(outage) }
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
