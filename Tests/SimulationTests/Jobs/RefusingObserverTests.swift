import CorosyncConf
import CorosyncStore
import FoundationEssentials
import MemoryFiles
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// An observer that has only the required methods is obeyed by every call that changes a cluster.
@Suite(.slowInDebugBuild) struct RefusingObserverTests {
  /// Says no in `confirm`, and in `goOn` unless it `allowsSteps`.
  private final class Refuser: EditObserver {
    let allowsSteps: Bool
    let refusals = Mutex<[String]>([])

    init(allowsSteps: Bool) { self.allowsSteps = allowsSteps }

    func confirm(_ plan: ChangePreview) -> Bool { refuse(plan.description) }
    func goOn(with step: SeriesStep) -> Bool { allowsSteps || refuse(step.title) }
    func report(_ event: EditEvent) {}

    private func refuse(_ question: String) -> Bool {
      refusals.withLock { $0.append(question) }
      return false
    }
  }

  /// What a refused call must leave as it is on a machine.
  private struct Marks: Equatable {
    let ofJob: SimulatedJob.Marks
    let content: [UInt8]
    let isRunning: Bool
    let start: Int
    let hasJobRecord: Bool

    init(_ node: Node) {
      ofJob = SimulatedJob.Marks(node)
      content = node.content
      isRunning = node.corosync.isRunning
      start = node.corosync.start
      hasJobRecord = node.hasJobRecord
    }
  }

  private typealias Action = @Sendable (SimulatedProgram, any EditObserver) throws -> Void

  /// The simulated job for each public member of `ClusterJob`.
  private static let kinds: [String: SimulatedJob.Kind] = [
    "addNode": .addNode, "createCluster": .create, "removeNodes": .removeNode,
    "renewKey": .renewKey, "replaceNode": .replaceNode, "restart": .restart,
    "setUpDevice": .setUpDevice,
  ]

  private static func request(_ operations: any EditOperation...) -> EditRequest {
    EditRequest(.operations(operations), command: "test", user: 0)
  }

  private static func runner(_ program: SimulatedProgram, _ observer: any EditObserver) throws
    -> JobRunner
  {
    try JobRunner(on: program, for: request(), EditOptions(reachingFrom: program), observer)
  }

  private static func editor(_ program: SimulatedProgram, _ observer: any EditObserver) throws
    -> SafeEditor
  {
    try program.live(command: "test", needsCluster: true)
      .editor(EditOptions(reachingFrom: program), observer: observer)
  }

  private static func job(_ kind: SimulatedJob.Kind, seed: UInt64 = 1) -> SimulatedJob {
    var random = SplitMix64(seed: seed)
    return SimulatedJob(kind, &random)
  }

  /// Expects that a call on the machines of a job asks once, and changes nothing; returns the question.
  @discardableResult
  private func expectObeyed(
    on job: SimulatedJob = Self.job(.restart), allowsSteps: Bool,
    after prepare: @escaping Action = { _, _ in },
    sourceLocation: SourceLocation = #_sourceLocation,
    _ call: @escaping Action
  ) -> String {
    let world = World(seed: 1, nodes: job.count, content: job.content, tellsStory: false)
    let simulation = Simulation(world: world)
    let observer = Refuser(allowsSteps: allowsSteps)
    let failure = Mutex("no error")
    world.run("the test") { director in
      defer { simulation.end(director) }
      func marks(after action: @escaping Action) -> [Marks] {
        world.wait(director, for: .time(world.now + .seconds(10)))
        world.start("program", on: 0, after: 0) { number in
          do {
            try action(SimulatedProgram(world: world, number: number, node: 0), observer)
          } catch {
            failure.withLock { $0 = "\(error)" }
          }
        }
        simulation.wait(director, most: .seconds(600))
        return world.state.withLock { $0.nodes }.map { Marks($0) }
      }
      world.state.withLock { job.setUp(&$0) }
      let before = marks(after: prepare)
      #expect(marks(after: call) == before, "\(job)", sourceLocation: sourceLocation)
    }
    let refusals = observer.refusals.withLock { $0 }
    let error = failure.withLock { $0 }
    #expect(refusals.count == 1, "\(job): \(error)", sourceLocation: sourceLocation)
    return refusals.joined()
  }

  @Test func everyJobIsTried() throws {
    let declarations = try CommandProcess.run([
      "sh", "-c", #"find "$0" -name '*.swift' -exec sed -n '/^extension ClusterJob /,/^}/p' {} +"#,
      Repository.path("Sources"),
    ]).output
    let names = declarations.matches(of: /public static (?:func|var|let) (\w+)/).map {
      String($0.1)
    }
    #expect(Set(names) == Set(Self.kinds.keys))
  }

  /// The seeds choose both forms of each job.
  @Test(arguments: kinds.values.sorted { $0.rawValue < $1.rawValue }, [false, true])
  func aJobIsDeclined(kind: SimulatedJob.Kind, allowsSteps: Bool) {
    for seed in TestRun.inputs(UInt64(1)...8, every: 4) {
      let job = Self.job(kind, seed: seed)
      expectObeyed(on: job, allowsSteps: allowsSteps) { program, observer in
        _ = try Self.runner(program, observer).run(job.request)
      }
    }
  }

  @Test func theChangeOfAJobShowsTheWholePlan() {
    let job = Self.job(.removeNode)
    let question = expectObeyed(on: job, allowsSteps: true) { program, observer in
      _ = try Self.runner(program, observer).run(job.request)
    }
    #expect(question.contains("disable the cluster services"), "\(question)")
  }

  @Test(arguments: [SeriesDirection.onward, .back])
  func anUnfinishedJobStaysAsItIs(direction: SeriesDirection) {
    let abandon: Action = { program, _ in
      let job = ClusterJob.restart()
      let prepared = try Self.runner(program, SilentObserver()).prepare(job)
      let record = JobRecord(
        run: .init(job: "a", node: "node1", process: 1), kind: RestartClusterJob.name,
        details: try JSONEncoder().encode(prepared.job), subject: job.subject, command: "test",
        machines: prepared.context.machines, forced: [])
      try prepared.context.perform(RecordJob(record: record), on: record.machines)
    }
    expectObeyed(allowsSteps: false, after: abandon) { program, observer in
      _ = try Self.runner(program, observer).resume(direction)
    }
  }

  @Test(arguments: TestRun.inputs([UserDecision.confirmed, .back, nil], every: 3))
  func aWaitingChangeIsNeitherDecidedNorRecovered(decision: UserDecision?) {
    let change: Action = { program, _ in
      var options = EditOptions(reachingFrom: program)
      options.confirmWithin = 3600
      _ = try program.live(command: "test", needsCluster: true).editor(options)
        .apply(Self.request(SetKey("totem.join", to: "70")))
    }
    let question = expectObeyed(allowsSteps: false, after: change) { program, observer in
      let editor = try Self.editor(program, observer)
      if let decision { _ = try editor.decide(decision) } else { _ = try editor.recover() }
    }
    #expect(question.contains("change"), "\(question)")
  }

  @Test func aChangeAndAReloadAreDeclined() {
    expectObeyed(allowsSteps: true) { program, observer in
      _ = try Self.editor(program, observer).apply(Self.request(SetKey("totem.join", to: "70")))
    }
    expectObeyed(allowsSteps: true) { program, observer in
      _ = try Self.editor(program, observer).reload()
    }
  }
}
