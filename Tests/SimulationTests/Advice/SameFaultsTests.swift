import FoundationEssentials
import Synchronization
import TestSupport
import Testing

/// The faults of a broken cluster don't depend on the node or the command that lists them.
///
/// Nodes that reach the same machines must list the same faults, and the same as `doctor --fix
/// --dry-run`. If `verify` fails, `doctor` must find a fault.
@Suite(.slowInDebugBuild) struct SameFaultsTests {
  private static let name = "faults"

  @Test(arguments: SimulatedRuns.starts)
  func everyNodeListsTheSameFaults(from start: UInt64) throws {
    try SimulatedRuns.skipUnlessWanted(Self.name)
    let results = KnownResults()
    for seed in SimulatedRuns.seeds(from: start, of: SimulatedRuns.runs(100)) {
      expectSameFaults(seed: seed, results)
    }
  }

  @Test func anEditOnTheOnlyRunningNodeIsTheSameFaultEverywhere() {
    expectSameFaults(seed: 3_633_009_560, KnownResults())
  }

  private func expectSameFaults(seed: UInt64, _ results: KnownResults) {
    let cluster = BrokenCluster(seed: seed, .wide)
    let world = World(
      seed: seed, nodes: cluster.machineCount, content: [], tellsStory: false, results: results)
    let differences = world.run("the simulation") { director in
      defer { Simulation(world: world).end(director) }
      return Self.differences(in: cluster, AdviceSimulation(world: world))
    }
    #expect(
      differences.isEmpty,
      """
      to run it again: COROSYNC_EDIT_SEED=\(seed) COROSYNC_EDIT_JOB=\(Self.name) make simulate
      \(cluster)
      """)
  }

  private static func differences(in cluster: BrokenCluster, _ simulation: AdviceSimulation)
    -> [String]
  {
    let desks = cluster.breakDown(in: simulation).filter { desk in
      simulation.world.state.withLock { $0.knowsCluster(desk) }
    }
    var differences: [String] = []
    var lists: [FaultList] = []
    for desk in desks.map(Site.name(of:)) {
      func run(_ words: String) -> AdviceFollower.Reply {
        simulation.runProgram(TypedCommand("corosync-edit \(words)", on: desk))
      }
      let earlierPrograms = simulation.world.state.withLock { $0.programs.count }
      let diagnosis = run("doctor --format json")
      guard var list = FaultList(diagnosis) else { return ["no report: \(diagnosis.output)"] }
      list.tried = simulation.world.state.withLock { state in
        Set(state.programs.dropFirst(earlierPrograms).map(\.node))
      }
      if list.causes.isEmpty, case let verdict = run("verify"), verdict.status != 0 {
        differences.append("doctor finds nothing on \(desk), but verify says: \(verdict.output)")
      }
      // A repair that is refused prints only its objections.
      let repair = FaultList(run("doctor --fix --dry-run --format json"))
      let peer = lists.first { $0.tried == list.tried && $0.unreached == list.unreached }
      differences += [
        repair?.difference(from: list, in: \.causes),
        peer?.difference(from: list, in: \.causesAndRemovals),
      ].compactMap(\.self)
      lists.append(list)
    }
    return differences
  }
}

/// The `causes` in the JSON of a command.
private struct FaultList {
  struct Cause: Decodable {
    let cause: String
    let node: String?
    let nodes: [String]?
  }

  private struct Report: Decodable {
    struct Machine: Decodable { let node: String }

    let causes: [Cause]
    let notes: [Cause]?
    let notAsked: [Machine]?
  }

  let command: TypedCommand
  let causes: [Cause]

  /// That a machine was removed is an error there, and a note on the nodes of the cluster.
  let causesAndRemovals: [Cause]

  /// The machines that the command has looked for; no file may name a removed one any more.
  var tried: Set<Int> = []

  /// The machines on which ssh has failed.
  let unreached: Set<String>

  init?(_ reply: AdviceFollower.Reply) {
    let json = reply.output.drop { $0 != "{" }
    guard let report = try? JSONDecoder().decode(Report.self, from: Data(json.utf8)) else {
      return nil
    }
    command = reply.command
    causes = report.causes
    causesAndRemovals = causes + (report.notes ?? []).filter { $0.cause == "node-removed" }
    let away = causes.filter { ["machine-away", "not-asked"].contains($0.cause) }
    unreached = Set(away.compactMap(\.node) + (report.notAsked ?? []).map(\.node))
  }

  /// Describes how two lists differ; nil if they don't.
  func difference(from other: FaultList, in faults: (FaultList) -> [Cause]) -> String? {
    // A report does not name its own machine.
    let desks = [command.node, other.command.node]
    func keys(of list: FaultList) -> [String] {
      faults(list).map { fault in
        let machines = fault.nodes ?? [fault.node].compactMap(\.self).filter { !desks.contains($0) }
        return ([fault.cause] + machines).joined(separator: " ")
      }.sorted()
    }
    let (own, others) = (keys(of: self), keys(of: other))
    return own == others ? nil : "\(command) lists \(own), but \(other.command) lists \(others)"
  }
}
