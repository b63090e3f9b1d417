import CorosyncConf
import MemoryFiles
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Cuts the power of each node, and of all, in every phase of a change; nobody types a command.
@Suite(.slowInDebugBuild) struct PowerCutTests {
  enum Command: String, CaseIterable {
    case set
    case linkMove = "link move"

    /// The distance between the moments that a quick run tries.
    fileprivate var quickStride: Int { self == .set ? 11 : 97 }
  }

  struct Cluster: CustomTestStringConvertible {
    let nodes: Int
    let onPmxcfs: Bool

    static let all = [2, 3].flatMap { nodes in
      [false, true].map { Cluster(nodes: nodes, onPmxcfs: $0) }
    }

    var testDescription: String { "\(nodes) nodes\(onPmxcfs ? " on pmxcfs" : "")" }
  }

  @Test(arguments: Command.allCases, TestRun.inputs(Cluster.all, every: 3))
  func everyNodeComesBackByItself(during command: Command, in cluster: Cluster) throws {
    try SimulatedRuns.skipUnlessWanted("power cuts")
    let results = KnownResults()
    let all = Array(0..<cluster.nodes)
    let distance = TestRun.level == .all ? 1 : command.quickStride
    var runs = 0
    for (index, victims) in (all.map { [$0] } + [all]).enumerated() {
      for moment in stride(from: (4 + 3 * index) % distance, to: .max, by: distance) {
        // A machine is back before the others have noticed, while they roll back, or long after.
        let downtime = Time.seconds([60, 8, 60, 20][moment % 4])
        let cut = PowerCut(victims: victims, moment: moment, downtime: downtime)
        let run = PowerCutRun(command, cluster, seed: UInt64(moment), results)
        guard let failures = run.failures(after: cut) else { break }
        runs += 1
        #expect(failures == [], "\(cut)")
      }
    }
    #expect(runs > cluster.nodes)
    if SimulatedRuns.wanted != nil {
      print("power cuts: \(runs) runs of \(command.rawValue) with \(cluster.testDescription)")
    }
  }
}

/// One command on the first node of a new cluster.
private struct PowerCutRun {
  private let command: PowerCutTests.Command
  private let simulation: Simulation
  private var world: World { simulation.world }

  init(
    _ command: PowerCutTests.Command, _ cluster: PowerCutTests.Cluster, seed: UInt64,
    _ results: KnownResults
  ) {
    self.command = command
    let content = Simulation.content(nodes: cluster.nodes)
    let world = World(
      seed: (SimulatedRuns.chosen ?? 0) &+ seed, nodes: cluster.nodes, content: Array(content.utf8),
      tellsStory: true, results: results)
    world.state.withLock { state in
      state.oversleep = .seconds(2)
      state.networks = Networks()
      if cluster.onPmxcfs { state.installProxmox() }
    }
    simulation = Simulation(world: world)
  }

  /// Returns the violated conditions; nil if the command has ended before the moment of the cut.
  func failures(after cut: PowerCut) -> [String]? {
    world.run("the simulation") { director in
      defer { simulation.end(director) }
      world.state.withLock { state in
        for node in state.nodes.indices { state.startCorosync(node) }
      }
      pass(director, seconds: 10)
      world.state.withLock { $0.powerCut = cut }
      startCommand()
      simulation.wait(director, most: .seconds(60))
      if world.state.withLock({ $0.powerCut.take() != nil }) { return nil }

      pass(director, seconds: 70)
      simulation.wait(director, most: .seconds(200))
      var failures = absentNodes()
      if failures.isEmpty { failures = finish(director) }
      if failures.isEmpty { return [] }
      return failures + world.state.withLock { $0.story?.lines.withLock { $0.suffix(40) } ?? [] }
    }
  }

  private func startCommand() {
    guard command == .linkMove else {
      return simulation.change("token: 5000", "totem.token", "5000", on: 0)
    }
    let addresses = world.state.withLock { $0.nodes.indices }.map { node in
      (NodeID(rawValue: UInt32(node + 1)), Networks.address(of: node, in: Networks.new))
    }
    let move = ReaddressLink(0, addresses: Dictionary(uniqueKeysWithValues: addresses))
    start(command.rawValue, on: 0) { commands in
      _ = commands.change(EditRequest(.operations([move]), command: "move", user: 0), inSteps: true)
    }
  }

  private func absentNodes() -> [String] {
    let nodes = world.state.withLock { $0.nodes }
    return nodes.filter { !$0.corosync.isRunning || $0.corosync.members.count < nodes.count }
      .map { "node \($0.number + 1) is not a member together with all others" }
  }

  /// Resumes a move that the cut has paused, and returns the conditions that are violated then.
  private func finish(_ director: Int) -> [String] {
    for node in world.state.withLock({ $0.nodes.indices }) {
      guard world.state.withLock({ $0.nodes[node].hasSeriesRecord }) else { continue }
      start("recover", on: node) { _ = $0.recover(.onward) }
      simulation.wait(director, most: .seconds(600))
    }
    simulation.wait(director, most: .seconds(4000))
    let state = world.state.withLock { $0 }
    var failures = simulation.finalFailures(director, isSynchronized: false)
    failures += state.networks?.badReloads ?? []
    if state.nodes.contains(where: \.hasSeriesRecord) { failures.append("steps are on record") }
    return failures
  }

  private func start(
    _ name: String, on node: Int, _ body: @escaping @Sendable (SeriesCommands) -> Void
  ) {
    world.start(name, on: node) { [simulation] number in
      guard let editor = try? simulation.editor(of: number, on: node, name) else { return }
      body(SeriesCommands(editor: editor))
    }
  }

  private func pass(_ director: Int, seconds: Int) {
    world.wait(director, for: .time(world.now + .seconds(seconds)))
  }
}
