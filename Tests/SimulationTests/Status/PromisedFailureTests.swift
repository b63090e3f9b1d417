import CorosyncConf
import CorosyncReport
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Every failure that a view says a degraded cluster survives is caused on the simulated daemons.
@Suite(.slowInDebugBuild) struct PromisedFailureTests {
  private static let name = "promises"

  @Test(arguments: SimulatedRuns.starts)
  func noViewIsMoreHopefulThanTheDaemons(from start: UInt64) throws {
    try SimulatedRuns.skipUnlessWanted(Self.name)
    let results = KnownResults()
    var kept = 0
    for seed in SimulatedRuns.seeds(from: start, of: SimulatedRuns.runs(2400, few: 24)) {
      let verdict = judge(seed, results) { live, file in
        live.promisesOfSingleCases(from: live) + live.promisesOfTable
          + live.promisesOfLinks(in: file)
      }
      kept += verdict.kept
      #expect(
        verdict.broken.isEmpty,
        """
        to run it again: COROSYNC_EDIT_SEED=\(seed) COROSYNC_EDIT_JOB=\(Self.name) make simulate
        \(verdict.story)
        """)
    }
    #expect(kept > 0 || SimulatedRuns.chosen != nil)
  }

  @Test func theJudgeCatchesAViewOfTheFileAlone() {
    let results = KnownResults()
    let isCaught = (1...20).contains { seed in
      !judge(seed, results) { live, _ in live.promisesOfSingleCases(from: nil) }.broken.isEmpty
    }
    #expect(isCaught)
  }

  /// Judges the promises of a view on each node of a generated cluster.
  private func judge(
    _ seed: UInt64, _ results: KnownResults, view: (LiveQuorum, Configuration) -> [Promise]
  ) -> (kept: Int, broken: [Promise], story: String) {
    let cluster = BrokenCluster(seed: seed, seed.isMultiple(of: 4) ? .full : .basic)
    let world = World(
      seed: seed, nodes: cluster.machineCount, content: [], tellsStory: false, results: results)
    return world.run("the simulation") { director in
      defer { Simulation(world: world).end(director) }
      let simulation = AdviceSimulation(world: world)
      world.suffer(cluster, director: director)
      let outage = world.state.withLock { $0.degrade(links: cluster.linkCount) }
      simulation.pause(seconds: 20)

      let state = world.state.withLock { $0 }
      var promises: [Promise] = []
      for node in state.nodes.indices where state.canJudgeViews(on: node) {
        guard let live = world.liveQuorum(on: node, simulation) else { continue }
        promises += view(live, Configuration(Document(state.nodes[node].content)))
      }
      let broken = promises.filter { !state.keeps($0) }
      return (promises.count - broken.count, broken, "\(cluster)\nthen \(outage)")
    }
  }
}

/// A failure, and the nodes that a view says are quorate after it.
private struct Promise {
  enum Failure: Equatable {
    case node(Int)
    case device
    case link(Int)

    /// These nodes are cut off from the others.
    case split([Int])
  }

  let view: String
  let failures: [Failure]
  let quorate: [Int]
}

extension NodeID {
  fileprivate var machine: Int { Int(rawValue) - 1 }
}

// MARK: The views

extension World {
  /// Reads the state from which `quorum simulate` and `report` start on a node.
  fileprivate func liveQuorum(on node: Int, _ simulation: AdviceSimulation) -> LiveQuorum? {
    let answer = Mutex<LiveQuorum?>(nil)
    start("view", on: node) { [self] number in
      let program = SimulatedProgram(world: self, number: number, node: node)
      let files = try? program.live(command: "corosync-edit", needsCluster: true)
      let live = try? files?.editor(EditOptions(), observer: SilentObserver()).liveQuorum()
      answer.withLock { $0 = live }
    }
    simulation.pause(seconds: 5)
    return answer.withLock { $0 }
  }
}

extension LiveQuorum {
  /// Returns the answers to `--fail`, for every set of nodes, with and without the device.
  fileprivate func promisesOfSingleCases(from start: LiveQuorum?) -> [Promise] {
    let sets = settings.ids.sorted().reduce([Set<NodeID>()]) { sets, id in
      sets + sets.map { $0.union([id]) }
    }
    return sets.flatMap { failed in
      [false, true].map { losesDevice in
        let cluster = QuorumCluster.after(
          [failed], splitInto: nil, device: losesDevice ? [] : nil, coldStart: false, settings,
          from: start)
        return Promise(
          view: "--fail on \(state.localNode)",
          failures: failed.map { .node($0.machine) } + (losesDevice ? [.device] : []),
          quorate: cluster.verdicts.flatMap(\.quorate).map(\.machine))
      }
    }.filter { !$0.quorate.isEmpty }
  }

  fileprivate var promisesOfTable: [Promise] {
    let survey = QuorumSurvey(self)
    let view = "the table on \(state.localNode)"
    let ofFailures = survey.failures.filter(\.isSurvived).map { failure in
      Promise(
        view: view,
        failures: failure.nodes.map { .node($0.machine) } + (failure.isDeviceLost ? [.device] : []),
        quorate: (failure.verdict?.quorate ?? []).map(\.machine))
    }
    let ofSplits = survey.splits.filter { !$0.quorate.isEmpty }.map { split in
      Promise(
        view: view, failures: [.split(split.groups[1].map(\.machine))],
        quorate: split.verdicts.flatMap(\.quorate).map(\.machine))
    }
    return ofFailures + ofSplits
  }

  /// Returns the green rows about links in the page of `report`.
  fileprivate func promisesOfLinks(in file: Configuration) -> [Promise] {
    var page = ClusterPage(file, report: FileReport(file: "", failure: ""), state: state, time: "")
    page.live = self
    return page.html.matches(of: />link (\d)[^<]*<\/th><td>[^<]*<\/td><td class="good">([^<]*)/)
      .map { row in
        let named = row.2.matches(of: /node(\d)/).compactMap { Int($0.1) }.map { $0 - 1 }
        return Promise(
          view: "the report on \(state.localNode)", failures: [.link(Int(row.1) ?? 0)],
          quorate: named.isEmpty ? state.joinedIDs.map(\.machine) : named)
      }
  }
}

// MARK: The judge

extension World.State {
  /// Lets a node, a NIC, a link or the device fail, or several of them; returns what has failed.
  fileprivate mutating func degrade(links: Int) -> [String] {
    var failures: [Promise.Failure] = []
    if random.chance(35) { failures.append(.node(random.pick(Array(nodes.indices)))) }
    if random.chance(25) { failures.append(.device) }
    if links > 1, random.chance(30) { failures.append(.link(random.number(0...1))) }
    for failure in failures { cause(failure) }
    var words = failures.map { "\($0)" }
    if links > 1, random.chance(50) {
      let node = random.pick(Array(nodes.indices))
      let link = random.number(0...1)
      site?.machines[node].nics[link].hasCable = false
      words.append("link \(link) of node \(node)")
    }
    schedule(.gather, after: .seconds(8))
    return words
  }

  /// False if the members differ in `two_node`, which no daemon reports about another one.
  fileprivate func canJudgeViews(on node: Int) -> Bool {
    guard runsCluster(node), allegiance(of: node) != .stranger else { return false }
    let members = nodes[node].corosync.members
    return Set(members.map { nodes[$0].corosync.loaded?.hasTwoNode }).count == 1
  }

  fileprivate func keeps(_ promise: Promise) -> Bool {
    var state = self
    for failure in promise.failures { state.cause(failure) }
    state.gather()
    state.chooseDevicePartition()
    return promise.quorate.allSatisfy { nodes.indices.contains($0) && state.hasQuorum($0) }
  }

  private mutating func cause(_ failure: Promise.Failure) {
    switch failure {
    case .node(let node):
      if nodes.indices.contains(node) { stopCorosync(node, "it fails") }
    case .device:
      site?.isDeviceHostDown = true
      site?.deviceChoice = []
    case .link(let link):
      for node in nodes.indices { site?.machines[node].nics[link].hasCable = false }
    case .split(let apart):
      for node in apart { nodes[node].side = 1 }
    }
  }
}
