import CorosyncConf
import Glibc
import TestSupport
import Testing

/// Compares quorum with corosync-vqsim of the Debian package.
///
/// The simulator runs the daemon's own code, with one process for each node.
@Suite(
  .enabled(if: SimulatorProcess.isInstalled, "needs \"make test\" and corosync-vqsim"), .serialized)
struct SimulatorTests {
  /// The seed, unless `COROSYNC_SEED` gives another one.
  private static let seed = SplitMix64.seed(default: 20_261_128)

  /// The number of scenarios, unless `COROSYNC_SCENARIOS` gives another one.
  private static let count =
    getenv("COROSYNC_SCENARIOS").flatMap { Int(String(cString: $0)) }
    ?? TestRun.rounds(240, few: 12)

  /// The number of simulators that run at the same time.
  private static let atOnce = 12

  @Test(.timeLimit(.minutes(20))) func sameQuorumStepByStep() throws {
    var random = SplitMix64(seed: Self.seed)
    var tally = Tally()
    while tally.scenarios < Self.count && tally.disagreements < 5 {
      let runs = try (0..<Self.atOnce).map { _ in try SimulatorRun(using: &random) }
      for run in runs { try run.start() }
      let steps = runs.map(\.scenario.steps.count).max() ?? 0
      for step in 0...steps { Self.compare(step, in: runs) }
      for run in runs { tally.add(run) }
    }
    print("corosync-vqsim: seed \(Self.seed), \(tally)")
    #expect(tally.disagreements == 0)
    #expect(
      tally.certain >= TestRun.rounds(200, few: 8), "too few scenarios whose outcome is certain")
  }

  /// Few orders of events lead to the last state, and they differ some steps earlier.
  @Test(.verySlow) func rareOrdersOfEventsAreFound() {
    let scenario = Self.scenario(
      votes: [2: 1, 4: 2, 6: 0, 7: 2, 9: 1, 10: 0], "wait_for_all: 1\nauto_tie_breaker: 1\n",
      steps: [
        .down(NodeID(rawValue: 2)), .move(Self.nodes(6, 9, 10), partition: 2),
        .move(Self.nodes(6, 7, 10), partition: 2), .join(0, 2),
      ])
    let quorate = [
      Self.nodes(2, 4, 6, 7, 9, 10), Self.nodes(4, 6, 7, 9, 10), Self.nodes(4, 7), [],
      Self.nodes(6, 7, 9),
    ]
    #expect(Self.explainedSteps(of: scenario, where: quorate) == 5)
  }

  @Test func whatNoOrderOfEventsLeadsToIsNotExplained() {
    let scenario = Self.scenario(votes: [1: 1, 2: 1, 3: 1], steps: [.down(NodeID(rawValue: 3))])
    let quorate = [Self.nodes(1, 2, 3), Self.nodes(1)]
    let draws = TestRun.rounds(SimulatorExplanation.maximumDraws)
    #expect(Self.explainedSteps(of: scenario, where: quorate, maximumDraws: draws) == 1)
  }

  /// The number of steps that can be explained if these nodes are quorate after each of them.
  private static func explainedSteps(
    of scenario: SimulatorScenario, where quorate: [[NodeID]],
    maximumDraws: Int = SimulatorExplanation.maximumDraws
  ) -> Int {
    var explanation = SimulatorExplanation(of: scenario, seed: seed)
    return quorate.prefix { quorate in
      let shown = explanation.memberships.keys.map { ($0, quorate.contains($0)) }
      return explanation.take(Dictionary(uniqueKeysWithValues: shown), maximumDraws: maximumDraws)
    }.count
  }

  private static func nodes(_ ids: UInt32...) -> [NodeID] { ids.map(NodeID.init(rawValue:)) }

  private static func scenario(
    votes: KeyValuePairs<Int, Int>, _ options: String = "", steps: [SimulatorScenario.Step]
  ) -> SimulatorScenario {
    let nodes = votes.map { id, votes in
      "node {\nnodeid: \(id)\nring0_addr: 10.0.0.\(id)\nquorum_votes: \(votes)\n}\n"
    }
    return SimulatorScenario(
      file: "nodelist {\n\(nodes.joined())}\n"
        + "quorum {\nprovider: corosync_votequorum\n\(options)}\n",
      steps: steps)
  }

  private static func compare(_ step: Int, in runs: [SimulatorRun]) {
    for run in runs { run.begin(step) }
    let wait = runs.contains(where: \.scenario.needsWindow) ? SimulatorScenario.window + 100 : 60
    usleep(useconds_t(wait * 1000))
    for run in runs { run.compare(step) }
  }

  /// The totals of all scenarios.
  private struct Tally: CustomStringConvertible {
    var scenarios = 0
    var steps = 0
    var certain = 0
    var open = 0
    var disagreements = 0

    mutating func add(_ run: SimulatorRun) {
      scenarios += 1
      steps += run.steps
      open += run.openSteps
      certain += run.openSteps == 0 && run.problem == nil ? 1 : 0
      if let problem = run.problem {
        disagreements += 1
        Issue.record("\(problem)\n\(run.scenario.file)\(run.scenario.steps)")
      }
    }

    var description: String {
      "\(scenarios) scenarios with \(steps) steps, \(certain) scenarios with one outcome at every "
        + "step, \(open) steps that depend on which process is first, \(disagreements) disagreements"
    }
  }
}

/// One scenario, run in the simulator and in the model.
final class SimulatorRun {
  let scenario: SimulatorScenario
  private let folder: CommandFolder
  private var process: SimulatorProcess?
  private var explanation: SimulatorExplanation

  private(set) var steps = 0
  private(set) var openSteps = 0
  private(set) var problem: String?

  init(using random: inout SplitMix64) throws {
    folder = try CommandFolder()
    scenario = SimulatorScenario.random(using: &random, stateFolder: folder.path)
    explanation = SimulatorExplanation(of: scenario, seed: random.next())
  }

  deinit {
    // The process has to end before its folder is removed.
    process = nil
  }

  func start() throws {
    try folder.write("c", scenario.file)
    process = try SimulatorProcess(in: folder.path)
  }

  /// Sends the command of a step; step 0 is the start of all nodes.
  func begin(_ step: Int) {
    guard step > 0, step <= scenario.steps.count, problem == nil else { return }
    do { try process?.send(scenario.steps[step - 1].description) } catch {
      problem = "step \(step): \(error)"
    }
  }

  func compare(_ step: Int) {
    guard step <= scenario.steps.count, problem == nil, let process else { return }
    do {
      let shown = try shown(by: process)
      steps += 1
      if explanation.isOpen { openSteps += 1 }
      let drawn = explanation
      if !explanation.take(shown.quorate) {
        problem =
          "step \(step): shown \(text(shown.quorate)) of \(shown.memberships.count) nodes, "
          + "expected \(Set(drawn.candidates.map { text($0.quorate) }).sorted())"
      }
    } catch {
      problem = "step \(step): \(error)"
    }
  }

  private func shown(by process: SimulatorProcess) throws -> SimulatorProcess.State {
    var shown = try process.settled(explanation.memberships, within: .seconds(15))
    // On a busy machine the window of last_man_standing may end late.
    for _ in 1...10 where scenario.needsWindow && !explanation.allows(shown.quorate) {
      usleep(useconds_t(SimulatorScenario.window * 1000))
      shown = try process.settled(explanation.memberships, within: .seconds(15))
    }
    return shown
  }

  private func text(_ quorate: [NodeID: Bool]) -> String {
    quorate.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value ? 1 : 0)" }
      .joined(separator: " ")
  }
}

/// The states that the simulator's nodes can be in, given everything it has printed so far.
///
/// Its processes race, so a step may have more than one result. Random orders of events are tried,
/// and the printed states rule some of them out. If none is left, more orders are tried from the
/// start.
struct SimulatorExplanation {
  private let scenario: SimulatorScenario
  private var random: SplitMix64
  /// The possible states after the last step that was compared.
  private var states: Set<SimulatorModel> = []
  private var history: [[NodeID: Bool]] = []

  /// The possible states after the next step, for the orders of events tried so far.
  private(set) var candidates: Set<SimulatorModel> = []

  init(of scenario: SimulatorScenario, seed: UInt64) {
    self.scenario = scenario
    random = SplitMix64(seed: seed)
    candidates = outcomes(of: 0, from: [], draws: Self.draws)
  }

  private static let draws = 40

  /// The number of orders of events that are tried before a state counts as impossible.
  static let maximumDraws = 40_000

  /// The members that each running node sees after the next step.
  var memberships: [NodeID: Set<NodeID>] { candidates.first?.memberships ?? [:] }

  /// True if more than one result is possible.
  var isOpen: Bool { Set(candidates.map(\.quorate)).count > 1 }

  /// True if this is one of the results found so far.
  func allows(_ shown: [NodeID: Bool]) -> Bool {
    candidates.contains { $0.quorate == shown }
  }

  /// Goes on to the next step from the printed state; false if no order of events explains it.
  mutating func take(_ shown: [NodeID: Bool], maximumDraws: Int = Self.maximumDraws) -> Bool {
    history.append(shown)
    states = Set(candidates.filter { $0.quorate == shown }.prefix(60))
    for draws in [maximumDraws / 100, maximumDraws / 10, maximumDraws] where states.isEmpty {
      retrace(draws: draws)
    }
    guard !states.isEmpty else { return false }
    if history.count <= scenario.steps.count {
      candidates = outcomes(of: history.count, from: states, draws: Self.draws)
    }
    return true
  }

  /// Repeats all steps with more orders of events.
  private mutating func retrace(draws: Int) {
    for (step, shown) in history.enumerated() {
      candidates = outcomes(of: step, from: states, draws: draws)
      states = candidates.filter { $0.quorate == shown }
      if states.isEmpty { return }
    }
  }

  private mutating func outcomes(
    of step: Int, from states: Set<SimulatorModel>, draws: Int
  ) -> Set<SimulatorModel> {
    var outcomes: Set<SimulatorModel> = []
    if step == 0 {
      for _ in 0..<draws { outcomes.insert(SimulatorModel(scenario.settings, using: &random)) }
      return outcomes
    }
    for state in states {
      for _ in 0..<max(draws / states.count, 10) {
        var copy = state
        copy.perform(scenario.steps[step - 1], using: &random)
        outcomes.insert(copy)
      }
    }
    return outcomes
  }
}
