import CorosyncConf
import MemoryFiles
import Synchronization
import TestSupport
import Testing

/// Mistakes and accidents that no ``RenumberingScenario`` has.
@Suite(.slowInDebugBuild) struct MoveSafetyTests {
  @Test func `leaving out a dead node does not excuse a mistyped address`() {
    Cluster.run(nodes: 5) { cluster in
      cluster.switchOff(4)
      cluster.renumber(3, to: "10.0.0.34")
      let reply = cluster.type("link move 0 --addr 4=10.0.0.43 --force members")
      #expect(reply.output.contains("does not have its new address"), "\(reply)")
      #expect(cluster.contents == [cluster.firstContent])
    }
  }

  /// The test words the precaution itself, because it is about the judge.
  @Test(.verySlow, arguments: ["", "note: stop corosync on node5 before it is connected again\n"])
  func `an unplugged node stalls the members after a move unless it is stopped`(advice: String) {
    Cluster.run(nodes: 5) { cluster in
      cluster.change { state in
        state.site?.machines[4].isDead = true
        state.site?.machines[4].hasSSH = false
        state.site?.machines[4].nics[0].hasCable = false
      }
      cluster.renumber(2, to: "10.0.0.33")
      var simulation = AdviceSimulation(world: cluster.world)
      simulation.garble = { $0.replacing("before", with: "after") + advice }
      let report = simulation.run(TypedCommand("corosync-edit doctor", on: "node1"))
      var follower = AdviceFollower(faultCount: 2)
      var verdict: String?
      do {
        try follower.runSession(after: report, on: simulation)
      } catch {
        verdict = (error as? AdviceFollower.Failure)?.transcript.last ?? "\(error)"
      }
      let expected = advice.isEmpty ? "in fact: \(Loss.stall(by: "node5"))" : nil
      #expect(verdict == expected, "\(follower.transcript.joined(separator: "\n"))")
    }
  }

  @Test func `a stopped node can't leave out the majority`() {
    Cluster.run(nodes: 3) { cluster in
      cluster.switchOff(1)
      cluster.switchOff(2)
      cluster.change { $0.stopCorosync(0, "by hand") }
      cluster.renumber(0, to: "10.0.0.31")
      let reply = cluster.type("link move 0 --addr 1=10.0.0.31 --force members")
      #expect(reply.output.contains("no safe majority"), "\(reply)")
      #expect(cluster.contents == [cluster.firstContent])
    }
  }

  @Test func `a move to the same address starts no stopped node`() {
    Cluster.run(nodes: 3, hasHostNames: true) { cluster in
      cluster.change { $0.stopCorosync(2, "by hand") }
      let reply = cluster.type("link move 0 --addr 1=10.0.0.1")
      #expect(cluster.world.state.withLock { $0.quoratePartitions } == [[0, 1]], "\(reply)")
    }
  }

  /// With three nodes, the two members are tied.
  @Test(arguments: TestRun.inputs([3, 4], every: 2))
  func `a host name moves while a member has missed a change`(count: Int) {
    Cluster.run(nodes: count, hasHostNames: true) { cluster in
      let changed = cluster.firstContent
        .replacing(/config_version: \d+/, with: "config_version: 20\n  max_messages: 14")
      cluster.change { state in
        for node in state.nodes where node.number != 1 {
          node.files.put(Node.file, Array(changed.utf8))
        }
        state.reload(from: 0)
      }
      cluster.change { $0.resolve("ring0-\(count)", to: "10.0.0.33") }
      cluster.renumber(count - 1, to: "10.0.0.33")

      var follower = AdviceFollower(faultCount: 1)
      #expect(throws: Never.self) {
        try follower.runSession(
          after: cluster.type("doctor"), on: AdviceSimulation(world: cluster.world))
      }
      let transcript = follower.transcript.joined(separator: "\n")
      #expect(
        transcript.contains("no problems found") && !transcript.contains("NIC"), "\(transcript)")
      #expect(cluster.contents.allSatisfy { $0.contains("max_messages: 14") }, "\(transcript)")
    }
  }

  /// With an address in place of the name, the file would be none of the contents of the series.
  @Test func `a host name that moves during a series does not end its rollback halfway`() {
    Cluster.run(nodes: 5, hasHostNames: true) { cluster in
      // The votes rise in three steps.
      let wanted = cluster.firstContent.replacing("node1", with: "node1\n    quorum_votes: 9")
      let apply = "apply \(cluster.world.offer(wanted)) --in-steps"
      let change = cluster.type(apply) { step, state in
        if step == 3 { state.resolve("ring0-3", to: "10.0.0.33") }
      }
      cluster.change { $0.resolve("ring0-3", to: "10.0.0.3") }
      let recovery = cluster.type("recover --back")
      let settings = cluster.contents.map(EditScenario.Texts.settings)
      let former = EditScenario.Texts.settings(in: cluster.firstContent)
      #expect(settings == [former], "\(change), \(recovery)")
    }
  }
}

extension World.State {
  fileprivate mutating func resolve(_ name: String, to address: String) {
    for node in nodes.indices { site?.machines[node].hosts[name] = address }
  }
}

extension MoveSafetyTests {
  /// A running cluster, whose user works on the first node.
  private struct Cluster {
    let world: World
    let director: Int
    let firstContent: String

    static func run(nodes count: Int, hasHostNames: Bool = false, _ body: (Cluster) -> Void) {
      var scenario = RenumberingScenario()
      scenario.nodeCount = count
      scenario.hosts = hasHostNames ? .outdated : nil
      let hosts = scenario.hostTable(on: nil, "10.0")
      let content = scenario.formerFile(from: Simulation.content(nodes: count), "10.0")
      let world = World(seed: 1, nodes: count, content: [], tellsStory: false)
      world.run("the simulation") { director in
        let cluster = Cluster(world: world, director: director, firstContent: content)
        cluster.change { state in
          state.networks = Networks()
          state.site = Site(
            machines: (1...count).map { id in
              Site.Machine(
                managementAddress: IPAddress("192.168.0.\(id)"), nics: [nic("10.0.0.\(id)")],
                hosts: hosts)
            })
          for node in state.nodes { node.files.put(Node.file, Array(content.utf8)) }
          for node in state.nodes.indices { state.startCorosync(node) }
        }
        body(cluster)
        Simulation(world: world).end(director)
      }
    }

    private static func nic(_ addresses: String...) -> Site.NIC {
      Site.NIC(addresses: addresses.compactMap { IPAddress($0) })
    }

    /// The different files of the nodes.
    var contents: Set<String> {
      Set(world.state.withLock { $0.nodes }.map { String(decoding: $0.content, as: UTF8.self) })
    }

    /// Changes the world, and waits until the daemons have noticed.
    func change(_ body: (inout World.State) -> Void) {
      world.state.withLock { body(&$0) }
      pause(seconds: 20)
    }

    private func pause(seconds: Int) {
      world.wait(director, for: .time(world.now + .seconds(seconds)))
    }

    func switchOff(_ node: Int) {
      change { state in
        state.stopCorosync(node, "its machine dies")
        state.nodes[node].isUp = false
        state.site?.machines[node].nics = [Self.nic()]
      }
    }

    func renumber(_ node: Int, to address: String) {
      change { state in
        state.site?.machines[node].nics = [Self.nic(address)]
        state.schedule(.gather, after: .seconds(8))
      }
    }

    func type(
      _ line: String,
      atStep react: @escaping @Sendable (Int, inout World.State) -> Void = { _, _ in }
    ) -> AdviceFollower.Reply {
      let command = TypedCommand("corosync-edit \(line)", on: Site.name(of: 0))
      let reply = world.type(command) { step, _ in world.state.withLock { react(step, &$0) } }
      pause(seconds: 20)
      #expect(reply.status != nil, "\(command) has not ended")
      return reply
    }
  }
}
