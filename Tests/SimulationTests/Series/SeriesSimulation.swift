import CorosyncConf
import CorosyncSafeEdit
import MemoryFiles
import Synchronization
import TestSupport

/// A change of links or of the encryption in a simulated cluster, with whatever goes wrong meanwhile.
final class SeriesSimulation: Sendable {
  /// What the user has seen so far.
  struct Knowledge {
    /// The contents after each of the steps that the user has agreed to; empty without steps.
    var steps: [[UInt8]] = []

    /// The result of the user's command; nil if it has printed none.
    var report: SeriesCommands.Report?
    var wasAskedToConfirm = false
    var hasSecondUser = false
    var faults: [Fault] = []
    var failures: [String] = []
  }

  let series: SimulatedSeries
  let simulation: Simulation
  let knowledge = Mutex(Knowledge())

  var world: World { simulation.world }
  var nodes: [Node] { world.state.withLock { $0.nodes } }

  /// Makes a run; the same seed always leads to the same one.
  static func run(
    _ kind: SimulatedSeries.Kind, seed: UInt64, onPmxcfs: Bool, tellsStory: Bool = false,
    results: KnownResults = KnownResults()
  ) -> Simulation.Result {
    var random = SplitMix64(seed: seed)
    let series = SimulatedSeries(kind, &random)
    let world = World(
      seed: random.next(), nodes: series.nodes, content: series.bytes(of: series.before),
      tellsStory: tellsStory, results: results)
    world.state.withLock { state in
      state.tell("\(series)")
      state.oversleep = random.chance(2) ? 0 : random.pick([.seconds(2), .seconds(5), .seconds(8)])
      state.networks = Networks()
      if case .deadNetwork(let outage) = series.trouble { state.networks?.outages = [outage] }
      if onPmxcfs { state.installProxmox() }
      for node in state.nodes { node.files.put(Node.key, [UInt8](repeating: 0xAA, count: 256)) }
    }
    return SeriesSimulation(series, in: world).run(faults: random.pick([0, 0, 1, 1, 1, 1, 2, 3]))
  }

  private init(_ series: SimulatedSeries, in world: World) {
    self.series = series
    simulation = Simulation(world: world)
  }

  private func run(faults count: Int) -> Simulation.Result {
    world.run("the simulation") { director in
      world.state.withLock { state in
        for node in state.nodes.indices { state.startCorosync(node) }
      }
      pause(director, seconds: 10)
      startUsers(faults: count)
      simulation.wait(director, most: .seconds(count == 0 ? 900 : 200))
      if count == 0 { checkRunWithoutFaults() }
      world.state.withLock { $0.endFaults() }
      simulation.wait(director, most: .seconds(50))
      bringBackNodes(director)
      simulation.wait(director, most: .seconds(400))
      supplyNodesThatMissedRollback(director)
      simulation.wait(director, most: .seconds(4000))
      checkUnconfirmedChange()
      recover(director)
      removeShortTimers(director)
      checkEnd(director)
      simulation.end(director)
    }
    var result = knowledge.withLock { Simulation.Result(failures: $0.failures, faults: $0.faults) }
    result.answers = simulation.answers.withLock { $0 }
    result.addCourse(of: world)
    return result
  }

  func pause(_ director: Int, seconds: Int) {
    world.wait(director, for: .time(world.now + .seconds(seconds)))
  }
}

// MARK: The users

extension SeriesSimulation {
  private func startUsers(faults count: Int) {
    var random = SplitMix64(seed: world.state.withLock { $0.random.next() })
    startChange(confirmWithin: series.confirmWithin)
    if random.chance(10) {
      knowledge.withLock { $0.hasSecondUser = true }
      let delay = random.number(0...random.pick([.milliseconds(100), .seconds(20)]))
      let node = random.number(0...(series.nodes - 1))
      simulation.change("join: 70", "totem.join", "70", on: node, after: delay)
    }
    let faults = world.state.withLock { state in
      state.plan(count, within: series.calls, among: Fault.ofSeries)
      return state.faults.map(\.fault)
    }
    knowledge.withLock { $0.faults = faults }
  }

  private func startChange(confirmWithin seconds: Int?) {
    start(series.kind.rawValue, on: series.desk, confirmWithin: seconds) {
      [self] commands, number in
      let report = commands.change(series.request, inSteps: series.isInSteps)
      guard tell(report, by: number) else { return }
      knowledge.withLock { $0.report = report }
      if report.kind == .waiting { askToConfirm() }
    }
  }

  private func start(
    _ command: String, on node: Int, confirmWithin seconds: Int? = nil,
    _ body: @escaping @Sendable (SeriesCommands, _ program: Int) -> Void
  ) {
    world.start(command, on: node) { [self] number in
      let user = SeriesObserver(self, program: number)
      // Without an editor nothing is written, whatever the reason.
      let editor = try? simulation.editor(
        of: number, on: node, command, confirmWithin: seconds, forcing: series.forced,
        observer: user)
      if let editor { body(SeriesCommands(editor: editor), number) }
    }
  }

  /// Records a result; returns false if the program was killed before it could print it.
  @discardableResult
  private func tell(_ report: SeriesCommands.Report, by program: Int) -> Bool {
    let answer = Simulation.Answer(
      kind: report.kind, line: series.line, words: "\(report.words) \(report.warnings)",
      isProved: report.kind == .verified, suppliedNodes: report.suppliedNodes)
    guard simulation.tell(answer, by: program) else { return false }
    check(report)
    return true
  }

  /// Lets people decide about the change that waits, or lets its network fail.
  func askToConfirm() {
    knowledge.withLock { $0.wasAskedToConfirm = true }
    if case .failureWhileWaiting = series.trouble {
      world.state.withLock { state in
        // The watchdog would count the time that programs sleep too long.
        state.oversleep = min(state.oversleep, .seconds(2))
        state.begin(Networks.Outage(network: Networks.new))
      }
    } else if let seconds = series.confirmWithin {
      simulation.letPeopleDecide(about: series.line, within: seconds)
    }
  }
}

// MARK: The operator, after the faults have ended

extension SeriesSimulation {
  private func bringBackNodes(_ director: Int) {
    pause(director, seconds: 15)
    simulation.bringBack(director, patience: 200)
    Operator(simulation, director).replaceOlderFiles()
  }

  /// Fetches the file to nodes that were offline while the others undid unconfirmed steps.
  ///
  /// Only that rollback goes on without all nodes, so a node that is behind otherwise is a failure.
  private func supplyNodesThatMissedRollback(_ director: Int) {
    guard series.isInSteps, series.confirmWithin != nil else { return }
    let newest = nodes.map(\.corosync.version).max() ?? 0
    for node in nodes where node.corosync.version < newest {
      Operator(simulation, director).fetchFile(to: node.number)
    }
  }

  /// Runs `recover` or `recover --back` on the nodes that have something on record.
  private func recover(_ director: Int) {
    var random = SplitMix64(seed: world.state.withLock { $0.random.next() })
    // Nobody finishes a change that was refused, or that people have rejected.
    let isUnwanted = answers.contains { $0.kind != .verified && $0.kind != .uncertain }
    let direction: SeriesDirection = isUnwanted || random.chance(50) ? .back : .onward
    let isWanted = answers.contains { $0.kind == .verified }
    for _ in 1...2 {
      for node in nodes.shuffled(using: &random) where node.hasOpenChange || node.hasSeriesRecord {
        start("recover", on: node.number) { [self] commands, number in
          if let report = commands.recover(isWanted ? .onward : direction) {
            tell(report, by: number)
          }
        }
        simulation.wait(director, most: .seconds(600))
      }
    }
  }

  /// Repeats a change of the encryption that has left its short timers, as the manual advises.
  private func removeShortTimers(_ director: Int) {
    guard nodes[series.desk].corosync.loaded?.hasShortTimers == true else { return }
    fail(simulation.untrueAnswers())
    simulation.answers.withLock { answers in answers.removeAll { $0.line == series.line } }
    startChange(confirmWithin: nil)
    simulation.wait(director, most: .seconds(600))
  }

  /// The results that people were told about the change.
  var answers: [Simulation.Answer] {
    simulation.answers.withLock { $0 }.filter { $0.line == series.line }
  }
}
