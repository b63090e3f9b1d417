import Synchronization
import TestSupport
import Testing

/// The first line of `doctor` agrees with the daemons of the machines that it speaks for.
@Suite(.slowInDebugBuild) struct FirstLineTests {
  private static let name = "state"

  @Test(arguments: SimulatedRuns.starts)
  func theFirstLineAgreesWithTheDaemons(from start: UInt64) throws {
    try SimulatedRuns.skipUnlessWanted(Self.name)
    let results = KnownResults()
    for seed in SimulatedRuns.seeds(from: start, of: SimulatedRuns.runs(100)) {
      let cluster = BrokenCluster(seed: seed, .wide)
      let world = World(
        seed: seed, nodes: cluster.machineCount, content: [], tellsStory: false, results: results)
      let contradictions = world.run("the simulation") { director in
        defer { Simulation(world: world).end(director) }
        let simulation = AdviceSimulation(world: world)
        return cluster.breakDown(in: simulation).compactMap {
          Self.contradiction(on: $0, simulation)
        }
      }
      #expect(
        contradictions.isEmpty,
        """
        to run it again: COROSYNC_EDIT_SEED=\(seed) COROSYNC_EDIT_JOB=\(Self.name) make simulate
        \(cluster)
        """)
    }
  }

  private static func contradiction(on desk: Int, _ simulation: AdviceSimulation) -> String? {
    let before = simulation.world.state.withLock { $0 }
    guard before.knowsCluster(desk) else { return nil }
    let command = TypedCommand("corosync-edit doctor", on: Site.name(of: desk))
    let line = simulation.runProgram(command).output.prefix { $0 != "\n" }
    let after = simulation.world.state.withLock { $0 }
    let tried = Set(after.programs.dropFirst(before.programs.count).map(\.node))
    let daemons = after.daemons(speakingIn: line, among: tried)
    return agrees(line, with: daemons)
      ? nil : "\(command) says \"\(line)\", but there are \(daemons)"
  }

  private static func agrees(_ line: Substring, with daemons: Set<DaemonView>) -> Bool {
    let quorate = daemons.filter(\.isQuorate)
    if Set(quorate.map(\.members)).count > 1 {
      let sides = line.matches(of: /\[.*?\]/).map { machines(in: $0.0) }
      return line.contains("SPLIT BRAIN") && Set(sides) == Set(quorate.map(\.members))
    }
    if daemons.isEmpty { return line.contains(/state unknown|NOT quorate, 0 of/) }
    let missing = machines(in: line.firstMatch(of: /missing: [^(]*/)?.0 ?? "")
    return (quorate.isEmpty ? daemons : quorate).contains { daemon in
      let verdict = daemon.isQuorate ? "quorate" : "NOT quorate"
      let all = daemon.nodelist.union(daemon.members)
      return line.contains(": \(verdict), \(daemon.members.count) of \(all.count) ")
        && missing == all.subtracting(daemon.members)
    }
  }
}

private struct DaemonView: Hashable {
  let isQuorate: Bool
  let members: Set<String>
  let nodelist: Set<String>
}

private func machines(in text: Substring) -> Set<String> {
  // Some files have a node "spare" with nodeid 9, which has no machine.
  Set(text.replacing("spare", with: "node9").matches(of: /node\d/).map { String($0.0) })
}

extension World.State {
  /// Returns the views of the machines that a line names as its source, or else of all that were tried.
  fileprivate func daemons(speakingIn line: Substring, among tried: Set<Int>) -> Set<DaemonView> {
    let sources = line.firstMatch(of: /(?:as seen from|not running on) .*/).map {
      machines(in: $0.0)
    }
    let isInverted = line.contains("all nodes except")
    let asked = tried.filter { sources?.contains(Site.name(of: $0)) != isInverted }
    let views = asked.filter { runsCluster($0) && allegiance(of: $0) != .stranger }.map { node in
      let daemon = nodes[node].corosync
      return DaemonView(
        isQuorate: hasQuorum(node), members: Set(daemon.members.map(Site.name(of:))),
        nodelist: Set((daemon.loaded?.votes ?? [:]).keys.map(Site.name(of:))))
    }
    return Set(views)
  }
}
