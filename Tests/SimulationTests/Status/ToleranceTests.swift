import MemoryFiles
import Synchronization
import TestSupport
import Testing

/// The failures that `status` says a cluster tolerates, compared with stopping simulated daemons.
@Suite(.slowInDebugBuild) struct ToleranceTests {
  private static let name = "status"

  @Test(arguments: SimulatedRuns.starts)
  func statusAgreesWithTheDaemons(from start: UInt64) throws {
    try SimulatedRuns.skipUnlessWanted(Self.name)
    let results = KnownResults()
    var comparisons = 0
    for seed in SimulatedRuns.seeds(from: start, of: SimulatedRuns.runs(3200)) {
      comparisons += compare(seed, results)
    }
    #expect(comparisons > 0 || SimulatedRuns.chosen != nil)
  }

  /// Runs `status` on each quorate node of a generated cluster; returns the number of these nodes.
  private func compare(_ seed: UInt64, _ results: KnownResults) -> Int {
    let cluster = BrokenCluster(seed: seed, .basic)
    let world = World(
      seed: seed, nodes: cluster.machines.count, content: [], tellsStory: false, results: results)
    return world.run("the simulation") { director in
      defer { Simulation(world: world).end(director) }
      let simulation = AdviceSimulation(world: world)
      world.suffer(cluster, director: director)
      let edit = world.state.withLock { $0.editByHand() }
      simulation.pause(seconds: 20)

      let state = world.state.withLock { $0 }
      let replies = state.nodes.indices.compactMap { node in
        state.statusCommand(on: node).map { (node: node, reply: simulation.runProgram($0)) }
      }
      for (node, reply) in replies {
        #expect(
          Self.toleratedFailures(in: reply.output) == state.toleratedFailures(around: node),
          """
          to run it again: COROSYNC_EDIT_SEED=\(seed) COROSYNC_EDIT_JOB=\(Self.name) make simulate
          \(cluster)
          \(edit)
          \(reply.command)
          \(reply.output)
          """)
        #expect(state.agrees(withNodesNamedIn: reply.output, on: node), "\(seed): \(reply.output)")
      }
      return replies.count
    }
  }

  private static func toleratedFailures(in output: String) -> Int? {
    if output.contains(" may fail") { return 0 }
    return output.firstMatch(of: /tolerates (\d+) node/).flatMap { Int($0.1) }
  }
}

/// An edit by hand that would change the quorum.
private enum QuorumEdit: CaseIterable {
  case addTwoNode, removeTwoNode, raiseVotes, addNode, expectMoreVotes

  func applied(to text: String) -> String {
    let provider = "provider: corosync_votequorum"
    let spare = "node {\nname: spare\nnodeid: 8\nring0_addr: 10.0.0.8\n}"
    return switch self {
    case .addTwoNode: text.replacing(provider, with: "\(provider)\ntwo_node: 1")
    case .removeTwoNode: text.replacing("two_node: 1", with: "")
    case .raiseVotes: text.replacing("nodeid: 1\n", with: "nodeid: 1\nquorum_votes: 4\n")
    case .addNode: text.replacing("nodelist {", with: "nodelist {\n\(spare)")
    case .expectMoreVotes: text.replacing(provider, with: "\(provider)\nexpected_votes: 9")
    }
  }
}

extension World.State {
  /// Edits some files without a reload; returns what was done, in words.
  ///
  /// One node of a pair may then restart, so that only this node has loaded a change of `two_node`.
  fileprivate mutating func editByHand() -> String {
    let isPair = nodes.count == 2 && nodes.allSatisfy { $0.corosync.loaded?.deviceVotes ?? 0 == 0 }
    let hasTwoNode = nodes.contains { $0.corosync.loaded?.hasTwoNode == true }
    let switchesTwoNode = isPair && random.chance(70)
    let edit: QuorumEdit =
      if switchesTwoNode {
        hasTwoNode ? .removeTwoNode : .addTwoNode
      } else {
        random.pick(QuorumEdit.allCases)
      }
    var edited: [Int] = []
    for node in nodes.indices where !nodes[node].content.isEmpty && random.chance(80) {
      let text = String(decoding: nodes[node].content, as: UTF8.self)
      nodes[node].files.put(Node.file, Array(edit.applied(to: text).utf8))
      edited.append(node + 1)
    }
    guard switchesTwoNode, random.chance(40) else { return "\(edit) on \(edited)" }
    let node = random.number(0...1)
    stopCorosync(node, "it is restarted")
    startCorosync(node)
    return "\(edit) on \(edited), then a restart of \(node + 1)"
  }

  /// Returns the command that must know the tolerance on a node; nil if none can.
  fileprivate func statusCommand(on node: Int) -> TypedCommand? {
    guard runsCluster(node), hasQuorum(node), !nodes[node].content.isEmpty else { return nil }
    let members = nodes[node].corosync.members
    let line: String
    if Set(members.map { nodes[$0].corosync.loaded?.hasTwoNode }).count == 1 {
      line = "corosync-edit status"
    } else {
      // A daemon does not report the options of other members, so they must be asked.
      let canBeAsked = members.allSatisfy { member in
        site?.machines[member].hasSSH == true && nodes[member].pmxcfs == nil
          && load(nodes[member].content)?.name == Site.clusterName
      }
      guard canBeAsked else { return nil }
      line = "corosync-edit status --all"
    }
    return TypedCommand(line, on: Site.name(of: node))
  }

  /// Returns how many members of a node's partition can stop at once, whichever they are.
  ///
  /// Returns nil if none of them can run resources even now.
  fileprivate func toleratedFailures(around node: Int) -> Int? {
    if membersForResources(knownTo: node).isEmpty { return nil }
    let members = nodes[node].corosync.members
    let subsets = members.reduce([Set<Int>()]) { sets, member in
      sets + sets.map { $0.union([member]) }
    }
    let fatal = subsets.filter { !$0.isEmpty && !survives(stopping: $0, around: node) }
    return (fatal.map(\.count).min() ?? members.count) - 1
  }

  /// True if each node that `status` says may fail can stop, and no other one can.
  ///
  /// It may name too few if the members differ in `two_node` or in the vote of the device.
  fileprivate func agrees(withNodesNamedIn output: String, on node: Int) -> Bool {
    guard output.contains(" may fail") else { return true }
    let members = nodes[node].corosync.members
    let dispensable = Set(
      members.filter { survives(stopping: [$0], around: node) }.map(Site.name(of:)))
    let words = output.firstMatch(of: /only (.*) may fail/)?.1 ?? ""
    if words == "some nodes" { return !dispensable.isEmpty }
    let named = Set(words.matches(of: /node\d/).map { String($0.0) })
    let kinds = members.map { [nodes[$0].corosync.loaded?.hasTwoNode, hasVotingDevice($0)] }
    return Set(kinds).count == 1 ? named == dispensable : named.isSubset(of: dispensable)
  }

  /// Returns the members that can run resources; a node without Pacemaker knows only about itself.
  private func membersForResources(knownTo node: Int) -> Set<Int> {
    let members = nodes[node].corosync.members
    guard let own = nodes[node].pacemaker else { return members }
    if own.isRunning { return members.filter { nodes[$0].pacemaker?.isRunning == true } }
    return own.isEnabled ? members.subtracting([node]) : members
  }

  /// True if the other members keep quorum, and one of them can take over the resources.
  ///
  /// A node that reaches only some members may join once the others have stopped. `status` must not
  /// count on its vote, and its file must not cost the members their quorum either.
  private func survives(stopping stopped: Set<Int>, around node: Int) -> Bool {
    if membersForResources(knownTo: node).isSubset(of: stopped) { return false }
    let members = nodes[node].corosync.members
    return [true, false].allSatisfy { survives(stopping: stopped, of: members, withNewcomers: $0) }
  }

  private func survives(stopping stopped: Set<Int>, of members: Set<Int>, withNewcomers: Bool)
    -> Bool
  {
    var state = self
    let rest = members.subtracting(stopped)
    var leaving = stopped
    repeat {
      for node in leaving { state.stopCorosync(node, "it fails") }
      state.gather()
      leaving = Set(rest.flatMap { state.nodes[$0].corosync.members }).subtracting(members)
        .filter { state.nodes[$0].corosync.isRunning }
    } while !withNewcomers && !leaving.isEmpty
    state.chooseDevicePartition()
    return !rest.isEmpty && rest.allSatisfy(state.hasQuorum)
  }
}
