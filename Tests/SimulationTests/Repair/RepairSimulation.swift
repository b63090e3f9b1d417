import CorosyncStore
import FoundationEssentials
import MemoryFiles
import Synchronization
import TestSupport

@testable import CorosyncSafeEdit

/// `doctor --fix` on a ``BrokenCluster``, with a user who answers its questions.
final class RepairSimulation: Sendable {
  /// A violated condition.
  struct Failure {
    /// The condition, in the same words in all runs.
    let kind: String
    var details = ""
  }

  /// What the user had to do besides running the command.
  enum Question: String, CaseIterable {
    case choice = "asked for --from, to choose a file or key"
    case peer = "asked for --from, to find the cluster"
    case risk = "asked for --force"
  }

  struct Result {
    var failures: [Failure] = []
    var questions: Set<Question> = []
    var faults: [Fault] = []

    /// True if all nodes were members of one quorate partition in the end.
    var isWhole = false

    /// The result of the last command, or `refused`.
    var verdict = "none"
    var decision: Decision?
    var mark: UInt64 = 0
    var story: [String] = []
  }

  /// One command line.
  struct Command: CustomStringConvertible {
    var desk: Int
    var source: String?
    var forced: Set<String> = []
    var isDryRun = false

    var description: String {
      let options =
        (isDryRun ? ["--dry-run"] : []) + (source.map { ["--from \($0)"] } ?? [])
        + forced.sorted().map { "--force \($0)" }
      return (["doctor --fix"] + options).joined(separator: " ")
    }
  }

  enum Ending {
    case outcome(RepairOutcome)
    case refused([Objection])

    /// The program was killed, or has not ended.
    case silent
  }

  /// The faults during a repair; those that matter most are listed twice.
  private static let faults: [Fault] = [
    .killedProgram, .killedProgram, .powerLoss, .powerLoss, .blackout, .lostSSH, .brokenConnection,
    .fullDisk, .readOnlyDisk, .slowDisk, .stoppedProgram, .interruption, .deadDaemon,
  ]

  let world: World
  let result = Mutex(Result())
  private let simulation: Simulation

  /// The number of faults that strike the next command that has something to do.
  private let pendingFaults = Mutex(0)

  /// The program that acts as the user.
  private let director = 0

  var state: World.State { world.state.withLock { $0 } }

  /// Makes a run; the same cluster always leads to the same one.
  static func run(
    _ cluster: BrokenCluster, tellsStory: Bool = false, allowsFaults: Bool = true, desk: Int? = nil,
    results: KnownResults
  ) -> Result {
    func play(isReversed: Bool, _ body: (RepairSimulation) -> Void) -> RepairSimulation {
      let world = World(
        seed: cluster.seed, nodes: cluster.machines.count, content: [], tellsStory: tellsStory,
        results: results)
      let run = RepairSimulation(world)
      world.run("the simulation") { director in
        world.suffer(cluster, isReversed: isReversed, director: director)
        body(run)
        run.simulation.end(director)
      }
      return run
    }
    let run = play(isReversed: false) { $0.repairAndJudge(from: desk, allowsFaults: allowsFaults) }
    if let decision = run.result.withLock({ $0.decision }) {
      _ = play(isReversed: true) { twin in
        twin.world.state.withLock { $0.oversleep = .seconds(2) }
        let ending = twin.run(Command(desk: decision.desk, isDryRun: true))
        let other = Decision(ending, from: decision.desk, in: twin.state)
        if other != decision { run.fail("names or order decide", "\(decision)\n\(other)") }
      }
    }
    var result = run.result.withLock { $0 }
    let state = run.state
    result.failures += state.losses.failures.map {
      Failure(kind: "a loss without an excuse", details: $0)
    }
    if state.isEndless { result.failures = [Failure(kind: "a program loops without a pause")] }
    result.mark = state.mark
    result.story = state.story?.lines.withLock { $0 } ?? []
    return result
  }

  private init(_ world: World) {
    self.world = world
    simulation = Simulation(world: world)
  }

  private func repairAndJudge(from chosen: Int?, allowsFaults: Bool) {
    guard let desk = chosen ?? chooseDesk() else { return }
    let before = RepairInventory(state)
    let prospects = RepairProspects(state, from: desk)
    let faults = world.state.withLock { state in
      state.watchStrangers()
      state.oversleep = state.random.pick([.seconds(2), .seconds(5)])
      state.isPunctual = true
      return state.random.chance(30) ? state.random.pick([1, 1, 1, 2, 3]) : 0
    }
    comparePlans(from: desk)
    pendingFaults.withLock { $0 = allowsFaults ? faults : 0 }
    var last = converse(on: desk)
    var promised = prospects.promised
    if hasFaults {
      endFaults()
      // The user's machine has booted into another cluster, which the command would then repair.
      guard state.allegiance(of: desk) == .own else {
        return judgeLosses(since: before, reached: prospects.reached)
      }
      // A reboot may have started any file. Otherwise a promise for all nodes still holds.
      let hasRebooted = result.withLock {
        !Set($0.faults).isDisjoint(with: [.powerLoss, .blackout])
      }
      let now = RepairProspects(state, from: desk)
      if promised.count < state.nodes.count || now.own != prospects.own || hasRebooted {
        promised = now.promised
      }
      last = converse(on: desk)
    }
    pause(seconds: 20)
    result.withLock { result in
      result.verdict =
        if case .outcome(let outcome) = last { outcome.result.rawValue } else { "refused" }
    }
    judgeEnd(last, from: desk, promised: promised, since: before)
    judgeFurtherRun(after: last, from: desk)
    judgeLosses(since: before, reached: prospects.reached)
  }

  func fail(_ kind: String, _ details: String = "") {
    world.state.withLock { $0.tell("FAILURE: \(kind): \(details)") }
    result.withLock { $0.failures.append(Failure(kind: kind, details: details)) }
  }

  func pause(seconds: Int) { world.wait(director, for: .time(world.now + .seconds(seconds))) }

  func pick<Element: Sendable>(_ elements: [Element]) -> Element? {
    elements.isEmpty ? nil : world.state.withLock { $0.random.pick(elements) }
  }

  // MARK: The user

  /// Picks the machine on which the user works, mostly one with ssh; nil if none is the cluster's.
  private func chooseDesk() -> Int? {
    let state = state
    let own = state.nodes.indices.filter {
      state.allegiance(of: $0) == .own && state.site?.machines[$0].isRemoved == false
    }
    return pick(own.flatMap { repeatElement($0, count: state.hasSSH(from: $0, to: $0) ? 4 : 1) })
  }

  /// Runs the command again with an answer as long as it asks; returns how it ended last.
  private func converse(on desk: Int) -> Ending {
    var command = Command(desk: desk)
    let wasCalm = !hasFaults
    while true {
      let prospects = RepairProspects(state, from: desk)
      let ending = run(command)
      if wasCalm, hasFaults { return ending }
      guard let next = answer(ending, to: command, prospects) else { return ending }
      command = next
    }
  }

  /// Returns the command that answers a question; nil if there is none, or if the user declines.
  private func answer(_ ending: Ending, to command: Command, _ prospects: RepairProspects)
    -> Command?
  {
    var next = command
    switch ending {
    case .outcome(let outcome) where outcome.result == .needsChoice:
      note(.choice)
      if !prospects.isChoiceOpen { fail("asked although one answer is sensible", "\(ending)") }
      guard command.source.map(outcome.choices.contains) != true else { return nil }
      next.source = pick(outcome.choices)
      return next.source == nil ? nil : next
    case .outcome(let outcome):
      let state = state
      guard command.source == nil, outcome.result == .incomplete,
        ["file-missing", "example-runs"].contains(outcome.remaining.first?.id),
        !state.knowsCluster(command.desk), let peer = pick(informedPeers(of: command.desk))
      else { return nil }
      note(.peer)
      next.source = Site.name(of: peer)
      return next
    case .refused(let objections):
      guard objections.allSatisfy(\.isForcible) else { return nil }
      note(.risk)
      let ids = Set(objections.map(\.id))
      if !ids.allSatisfy(prospects.hasRisk) { fail("objected without a risk", "\(ending)") }
      guard ids.allSatisfy(prospects.isAcceptable), !ids.isSubset(of: command.forced) else {
        return nil
      }
      next.forced.formUnion(ids)
      return next
    case .silent: return nil
    }
  }

  private func note(_ question: Question) { result.withLock { _ = $0.questions.insert(question) } }

  // MARK: One command

  /// Runs a command to its end, and judges what has happened to the cluster meanwhile.
  func run(_ command: Command) -> Ending {
    world.state.withLock { $0.beginWatch() }
    let before = state
    let files = RepairInventory(before)
    let faultsBefore = result.withLock { $0.faults.count }
    let told = Mutex(Ending.silent)
    world.start("\(command)", on: command.desk) { [self] number in
      let ending = perform(command, as: number)
      guard world.state.withLock({ !$0.programs[number].isDead }) else { return }
      world.state.withLock { $0.tell("TOLD: \(ending)") }
      told.withLock { $0 = ending }
    }
    simulation.wait(director, most: .seconds(900))
    // A key that a reload has changed takes effect only after the token timeout.
    if !command.isDryRun { pause(seconds: 12) }
    let ending = told.withLock { $0 }
    let judge = HarmJudge(
      before: before, files: files, after: state,
      chosen: before.nodes.indices.first { Site.name(of: $0) == command.source },
      forced: command.forced)
    judgeCourse(judge, ending, faults: result.withLock { Array($0.faults.dropFirst(faultsBefore)) })
    return ending
  }

  private func perform(_ command: Command, as number: Int) -> Ending {
    let program = SimulatedProgram(world: world, number: number, node: command.desk)
    var options = EditOptions(reachingFrom: program)
    options.forced = command.forced
    options.isDryRun = command.isDryRun
    world.state.withLock { $0.announce(forced: command.forced, inRepair: true) }
    let request = EditRequest(.operations([]), command: "corosync-edit doctor --fix", user: 0)
    let start = world.state.withLock { $0.steps }
    do {
      let runner = try JobRunner(on: program, for: request, options, Person(world: world))
      let repair = try runner.prepareRepair(from: command.source)
      if !command.isDryRun {
        world.state.withLock { state in
          guard state.story != nil else { return }
          let plan = repair.plan.shown
          for line in plan.causes + plan.changes + plan.steps.list.map(\.title) {
            state.tell("PLAN: \(line)")
          }
        }
        if repair.plan.hasWork { planFaults(afterSurveyOf: start) }
      }
      return .outcome(try repair.run())
    } catch {
      return .refused((error as? SafeEditError)?.reasons ?? [Objection(error)])
    }
  }

  // MARK: Faults

  private var hasFaults: Bool { result.withLock { !$0.faults.isEmpty } }

  private func planFaults(afterSurveyOf start: Int) {
    let count = pendingFaults.withLock { exchange(&$0, with: 0) }
    guard count > 0 else { return }
    let faults = world.state.withLock { state in
      // A repair makes about three times the calls of its survey.
      state.plan(count, within: 3 * (state.steps - start), among: Self.faults)
      state.isPunctual = false
      return state.faults.map(\.fault)
    }
    result.withLock { $0.faults = faults }
  }

  /// Ends the faults, but not the mishaps, and waits until the daemons have settled.
  private func endFaults() {
    world.state.withLock { state in
      state.faults = []
      state.isInterrupted = false
      state.isPunctual = true
    }
    // Each fault ends by itself within this time.
    pause(seconds: 120)
    world.state.withLock { $0.tell("all faults have ended") }
  }
}

extension RepairSimulation.Ending: CustomStringConvertible {
  var description: String {
    switch self {
    case .outcome(let outcome):
      let facts =
        outcome.choices.map { "choice: \($0)" }
        + outcome.remaining.map { "\($0.id) on \($0.node ?? "no node")" }
        + outcome.reasons.map { "failed: \($0)" }
      return ([outcome.result.rawValue] + facts).joined(separator: "; ")
    case .refused(let objections):
      return "refused: " + objections.map { "\($0) [\($0.id)]" }.joined(separator: "; ")
    case .silent: return "no result"
    }
  }
}
