import CorosyncConf
import CorosyncStore
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncSafeEdit

/// A job on simulated machines, with whatever goes wrong meanwhile, and a second operator.
///
/// When the faults have ended, an operator follows the advice. Then:
///
/// - The job is done on all machines, or all are as before: file, key, certificates and services.
/// - No record, temporary key or former certificate is left.
/// - Every node can start from its files, and joins the others.
/// - "Done", "rolled back" and a refusal were true when they were printed.
/// - The second operator has confirmed no part of the job.
final class JobSimulation: Sendable {
  /// What an operator types.
  private enum Command: CaseIterable {
    case job, recover, recoverBack, confirm, set
  }

  /// The state of the job as the operators know it.
  private struct Knowledge {
    /// The machines before the job.
    var before: [SimulatedJob.Marks] = []

    /// The results that were printed; nil for a refusal.
    var results: [JobOutcome.Result?] = []

    /// The number of commands that may have worked on the job.
    var runners = 0

    /// The nodes that were away when the job began, and so took no part in it.
    var absent: [Int] = []

    /// True if the last refusal has advised to undo the job.
    var isUndoAdvised = false
    var failures: [String] = []
  }

  private let simulation: Simulation
  private let job: SimulatedJob
  private let knowledge = Mutex(Knowledge())
  private var world: World { simulation.world }
  private var nodes: [Node] { world.state.withLock { $0.nodes } }

  /// Makes a run; the same seed always leads to the same one.
  static func run(
    _ kind: SimulatedJob.Kind, seed: UInt64, losesMachine: Bool = false, tellsStory: Bool,
    results: KnownResults
  ) -> Simulation.Result {
    var random = SplitMix64(seed: seed)
    let job = SimulatedJob(kind, &random)
    let world = World(
      seed: seed, nodes: job.count, content: job.content, tellsStory: tellsStory, results: results)
    world.state.withLock { $0.oversleep = random.pick([0, .seconds(2), .seconds(5), .seconds(8)]) }
    world.state.withLock { $0.losesMachine = losesMachine }
    return JobSimulation(job, in: world).run(faults: random.pick([0, 1, 1, 1, 1, 2, 2, 3]))
  }

  private init(_ job: SimulatedJob, in world: World) {
    self.job = job
    simulation = Simulation(world: world)
  }

  private func run(faults count: Int) -> Simulation.Result {
    var result = Simulation.Result()
    world.run("the simulation") { director in
      world.state.withLock { job.setUp(&$0) }
      let before = nodes.map { SimulatedJob.Marks($0) }
      knowledge.withLock { $0.before = before }
      pause(director, 10)
      let isAlone = startCommands()
      result.faults = world.state.withLock { state in
        state.plan(count, within: job.calls)
        return state.faults.map(\.fault)
      }
      simulation.wait(director, most: .seconds(world.state.withLock { $0.random.pick([60, 400]) }))
      world.state.withLock { $0.endFaults() }
      simulation.wait(director, most: .seconds(50))
      if nodes.contains(where: \.isGone) {
        result.failures = Operator(simulation, director, members: job.members).changeSurvivors()
        result.failures += knowledge.withLock { $0.failures }
        return simulation.end(director)
      }
      if count == 0, isAlone, knowledge.withLock({ $0.results != [.done] }) {
        result.failures.append("the job failed without a fault")
      }
      followAdvice(director)
      result.failures += failures(director, isSynchronized: count == 0)
      simulation.end(director)
    }
    result.addCourse(of: world)
    return result
  }

  private func pause(_ director: Int, _ seconds: Int) {
    world.wait(director, for: .time(world.now + .seconds(seconds)))
  }

  // MARK: The operators

  /// The machines on which the commands are typed.
  private var desks: Range<Int> { job.members.isEmpty ? 0..<job.count : job.members }

  /// Starts the job, and often a second command; returns false if there is one.
  private func startCommands() -> Bool {
    var random = SplitMix64(seed: world.state.withLock { $0.random.next() })
    start(.job, on: random.pick(Array(desks)))
    guard random.chance(30) else { return true }
    let delay = random.number(0...random.pick([.milliseconds(300), .seconds(5), .seconds(40)]))
    let commands = Command.allCases.filter { job.kind != .create || $0 != .set }
    start(random.pick(commands), on: random.pick(Array(desks)), after: delay)
    return false
  }

  /// Starts corosync on the members, and types `recover` wherever the job is on record.
  private func followAdvice(_ director: Int) {
    for round in 0..<3 {
      simulation.bringBack(director, among: job.members, patience: 300)
      simulation.wait(director, most: .seconds(300))
      pause(director, 20)
      Operator(simulation, director, members: job.members).replaceOlderFiles()
      let open = nodes.filter(\.hasJobRecord).map(\.number)
      if open.isEmpty { return }
      for node in open where nodes[node].hasJobRecord {
        let isBack =
          round == 0
          ? world.state.withLock { $0.random.chance(50) } : knowledge.withLock { $0.isUndoAdvised }
        start(isBack ? .recoverBack : .recover, on: node)
        simulation.wait(director, most: .seconds(600))
      }
    }
  }

  private func start(_ command: Command, on node: Int, after delay: Time = 0) {
    world.start("\(command)", on: node, after: delay) { [self] number in
      let program = SimulatedProgram(world: world, number: number, node: node)
      let isRunner = [.job, .recover, .recoverBack].contains(command)
      if isRunner { knowledge.withLock { $0.runners += 1 } }
      do {
        let outcome = try perform(command, by: program)
        if isRunner { tell(outcome?.result, "\(outcome?.reasons ?? [])", by: number) }
      } catch {
        let reasons = (error as? SafeEditError)?.reasons
        let isUndoAdvised = reasons?.contains { $0.advice.hasPrefix("roll the job back") } == true
        knowledge.withLock { $0.isUndoAdvised = isUndoAdvised }
        if isRunner { tell(nil, "\(reasons.map { "\($0)" } ?? "\(error)")", by: number) }
      }
    }
  }

  private func perform(_ command: Command, by program: SimulatedProgram) throws -> JobOutcome? {
    let options = EditOptions(reachingFrom: program)
    let request = EditRequest(
      .operations([SetKey("totem.join", to: "70")]), command: "\(command)", user: 0)
    func runner() throws -> JobRunner {
      try JobRunner(on: program, for: request, options, Person(world: world))
    }
    func editor() throws -> SafeEditor? {
      let live = try program.live(command: "\(command)", needsCluster: true)
      return live.cluster == nil ? nil : live.editor(options, observer: Person(world: world))
    }
    switch command {
    case .job:
      let prepared = try runner().prepare(job.request)
      let warnings = prepared.plan.shown.warnings.map(\.message)
      Person(world: world).read(warnings + (prepared.edit?.checks.warnings ?? []))
      let ids = prepared.context.machines.map { Int($0.id) - 1 }
      let absent = (0..<job.count).filter { !ids.contains($0) }
      knowledge.withLock { $0.absent = Array(Set($0.absent + absent)).sorted() }
      return try prepared.run()
    case .recover: return try runner().resume()
    case .recoverBack: return try runner().resume(.back)
    case .set: _ = try editor()?.apply(request)
    case .confirm:
      if try editor()?.decide(.confirmed) != nil {
        knowledge.withLock { $0.failures.append("a second operator confirmed a part of the job") }
      }
    }
    return nil
  }

  /// Records a result, and checks that it is true now; a program that was killed prints nothing.
  private func tell(_ result: JobOutcome.Result?, _ reasons: String, by number: Int) {
    guard world.state.withLock({ !$0.programs[number].isDead }) else { return }
    world.state.withLock {
      $0.tell("TOLD by \(number): \(result?.rawValue ?? "refused") \(reasons)")
    }
    let untruth = untruth(of: result)
    let isAlone = knowledge.withLock { $0.runners == 1 }
    knowledge.withLock { knowledge in
      knowledge.results.append(result)
      // Another command may have begun the job anew since the last look.
      guard isAlone, let untruth else { return }
      knowledge.failures.append("\"\(result?.rawValue ?? "refused")\" was told, and \(untruth)")
    }
  }

  /// The machines that take part in the job.
  private var present: [Node] {
    let absent = knowledge.withLock { $0.absent }
    return nodes.filter { !absent.contains($0.number) }
  }

  /// Gives the key and the file to the nodes that were away, as the job advises.
  private func supplyAbsentNodes() {
    guard let source = present.first else { return }
    for node in knowledge.withLock({ $0.absent }) {
      nodes[node].files.put(Node.file, source.content)
      nodes[node].files.put(Node.key, source.files.bytes(at: Node.key) ?? [])
    }
  }

  private func untruth(of result: JobOutcome.Result?) -> String? {
    switch result {
    case .done:
      // A service that was running ends with the power of its machine.
      nodes.allSatisfy(\.isUp) ? job.missingPart(on: present) : nil
    case .rolledBack, nil: changedMachine
    case .uncertain, .closed, .dryRun, .unchanged: nil
    }
  }

  /// Names a machine that is not as it was before the job; nil if all are.
  private var changedMachine: String? {
    zip(nodes, knowledge.withLock { $0.before })
      .first { node, before in SimulatedJob.Marks(node) != before }
      .map { node, _ in "node \(node.number + 1) is not as before" }
  }

  // MARK: What must hold

  private func failures(_ director: Int, isSynchronized: Bool) -> [String] {
    // An idle agent whose node was forgotten ends after an hour.
    simulation.wait(director, most: .seconds(4000))
    for node in nodes where isSynchronized { node.files.losePower(keepingNames: false) }
    supplyAbsentNodes()
    var failures = knowledge.withLock { $0.failures }
    let results = knowledge.withLock { $0.results }
    let missing = job.missingPart(on: nodes)
    if let missing, results.contains(.done) { failures.append("\"done\" was told, and \(missing)") }
    if let missing, let changedMachine {
      failures.append("half done: \(missing); \(changedMachine)")
    }
    failures += nodes.filter(\.hasJobRecord).map { "node \($0.number + 1) has the record" }
    if world.state.withLock({ $0.hadTwoMajorities }) { failures.append("two parts had quorum") }

    // Every node can start from its files, and joins the others.
    let members = missing == nil ? job.membersAfter : job.membersBefore
    // A change of the second operator may be open, or may have missed a node that was stopped.
    if nodes.contains(where: { $0.content.contains("join:".utf8) })
      || nodes.contains(where: \.hasOpenChange)
    {
      simulation.bringBack(director, among: members)
    }
    world.state.withLock { state in
      for node in members { state.stopCorosync(node, "the last check") }
      for node in members { state.startCorosync(node) }
    }
    pause(director, 20)
    for node in nodes[members]
    where !node.corosync.isRunning || node.corosync.members != Set(members) {
      failures.append("node \(node.number + 1) does not join after a restart")
    }
    return failures
  }
}

extension Node {
  var hasJobRecord: Bool { files.bytes(at: Self.state.appending("job/record")) != nil }
  var hasOpenChange: Bool { (try? journal.list().openEntries.isEmpty) == false }
}
