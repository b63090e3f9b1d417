import CorosyncConf
import CorosyncStore
import FoundationEssentials
import MemoryFiles
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Nothing reaches a machine unchecked, even if a job is resumed or corosync is stopped.
@Suite(.slowInDebugBuild) struct JobCheckTests {
  private static let request = EditRequest(.operations([]), command: "test", user: 0)

  /// Runs `body` on the first of three machines, of which the first `members` run corosync.
  private func simulate(
    _ content: String, members: Int,
    _ body: @escaping @Sendable (SimulatedProgram, JobRunner) throws -> Void
  ) {
    let world = World(seed: 1, nodes: 3, content: Array(content.utf8), tellsStory: false)
    let simulation = Simulation(world: world)
    let hasEnded = Mutex(false)
    world.run("the test") { director in
      defer { simulation.end(director) }
      for node in 0..<members { world.state.withLock { $0.startCorosync(node) } }
      world.wait(director, for: .time(world.now + .seconds(10)))
      world.start("job", on: 0, after: 0) { number in
        let program = SimulatedProgram(world: world, number: number, node: 0)
        do {
          let options = EditOptions(reachingFrom: program)
          try body(
            program, JobRunner(on: program, for: Self.request, options, Person(world: world)))
        } catch {
          Issue.record(error)
        }
        hasEnded.withLock { $0 = true }
      }
      simulation.wait(director, most: .seconds(600))
    }
    #expect(hasEnded.withLock { $0 })
  }

  /// Leaves a job as a program does that dies before the first step.
  private func abandon(_ job: ClusterJob, _ runner: JobRunner, on node: String = "node1") throws {
    let prepared = try runner.prepare(job)
    let record = JobRecord(
      run: .init(job: "a", node: node, process: 1), kind: type(of: prepared.job).name,
      details: try JSONEncoder().encode(prepared.job), subject: job.subject, command: "test",
      machines: prepared.context.machines, forced: [])
    try prepared.context.perform(RecordJob(record: record), on: record.machines)
  }

  @Test func aRunnerThatOnlyOtherDaemonsSeeMayStillBeAtWork() {
    simulate(Simulation.content(nodes: 3), members: 3) { program, runner in
      try abandon(.restart(), runner, on: "node3")
      program.world.state.withLock { state in
        state.stopCorosync(0, "a crash")
        state.nodes[2].hasSSH = false
      }
      let context = JobContext(runner)
      let record = try #require(try context.folder.record())
      let records = JobRecordsOfMachines.ask(record.machines, context)
      #expect(throws: StepFailure.self) { try records.refuseIfRunning() }
    }
  }

  @Test func aResumedJoinDoesNotStopAnotherCluster() {
    simulate(Simulation.content(nodes: 2), members: 2) { program, runner in
      try abandon(.addNode(AddNode(name: "node3", id: 3, addresses: [0: "10.0.0.3"])), runner)
      let other = Array(Simulation.content(nodes: 3).replacing("demo", with: "other").utf8)
      program.world.state.withLock { state in
        state.nodes[2].files.put(Node.file, other)
        state.startCorosync(2)
      }
      let outcome = try runner.resume()
      #expect(outcome?.result == .rolledBack)
      #expect(outcome?.reasons.map(\.id) == ["other-cluster"])
      let newcomer = program.world.state.withLock { $0.nodes[2] }
      #expect(newcomer.corosync.isRunning && newcomer.content == other)
    }
  }

  @Test func aResumedDeviceSetupChecksThePortAgain() {
    simulate(Simulation.content(nodes: 3), members: 3) { program, runner in
      try abandon(.setUpDevice(host: "10.0.0.254"), runner)
      program.world.state.withLock { $0.nodes[1].device.isPortClosed = true }
      let outcome = try runner.resume()
      #expect(outcome?.result == .rolledBack)
      #expect(outcome?.reasons.first?.message.hasPrefix("node2 can't reach corosync-qnetd") == true)
    }
  }

  /// A member's corosync dies between the checks and the record, and is started again.
  @Test func aRestartStopsAMemberThatWasDownForAMoment() {
    simulate(Simulation.content(nodes: 3), members: 3) { program, runner in
      let request = ClusterJob.restart(allAtOnce: true)
      let prepared = try runner.prepare(request)
      let planned = try #require(prepared.job as? RestartClusterJob)
      let context = prepared.context
      program.world.state.withLock { $0.stopCorosync(1, "a crash") }
      let states = try context.states(
        of: context.members, services: SystemService.stack, with: [.dependents])
      program.world.state.withLock { $0.startCorosync(1) }
      program.clock.sleep(for: .seconds(30))
      context.views = MemberViews(askingMembersOf: context)
      let job = RestartClusterJob(
        groups: planned.groups, file: planned.file, replacesFile: false, formerFile: nil,
        starts: planned.starts, former: ServiceStatesBeforeJob(stopping: states), wasQuorate: true,
        nodesWithDeviceVote: [], holdsResources: false, leftOut: nil)
      let start = program.world.state.withLock { $0.nodes[1].corosync.start }

      let outcome = try PreparedJob(JobPlan(job: job), for: request, prepared.record, context).run()

      #expect(outcome.result == .done)
      #expect(program.world.state.withLock { $0.nodes[1].corosync.start } != start)
    }
  }

  @Test func aNewClusterWithAnErrorIsRefused() {
    simulate(Simulation.content(nodes: 1), members: 0) { _, runner in
      let nodes = (1...2).map { NewNode(name: "node\($0)", addresses: ["10.0.0.\($0)"], id: 1) }
      let job = ClusterJob.createCluster(try NewConfiguration(clusterName: "demo", nodes: nodes))
      let error = #expect(throws: SafeEditError.self) { _ = try runner.prepare(job) }
      #expect(error?.reasons.map(\.id) == ["duplicate-node-id"])
    }
  }

  @Test func aMovedNetworkIsTestedByTheCorosyncOfEveryNode() {
    let content = Simulation.content(nodes: 3).replacing("10.0.0.", with: "10.9.0.")
    simulate(content, members: 0) { program, runner in
      program.world.state.withLock { $0.nodes[2].testModeRefusal = "parse error" }
      let editor = try runner.live().editor(runner.options, observer: runner.observer)
      let move = ReaddressLink(0, addresses: [1: "10.0.0.1", 2: "10.0.0.2", 3: "10.0.0.3"])
      let error = #expect(throws: SafeEditError.self) {
        _ = try editor.apply(Self.request.with(.operations([move])), allowing: .steps)
      }
      #expect(error?.reasons.map(\.description) == ["node3: parse error"])
      let isUnchanged = program.world.state.withLock { $0.nodes[0].content == Array(content.utf8) }
      #expect(isUnchanged)
    }
  }
}
