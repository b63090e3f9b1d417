import CorosyncConf
import MemoryFiles
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit
@testable import CorosyncStore

/// What a command says about its steps if it fails after the first one.
@Suite(.slowInDebugBuild) struct HalfDoneWorkTests {
  private static let move = "link move 0 --network 10.0.\(Networks.new).0/24"

  // MARK: "nothing was written"

  @Test(arguments: ["", " --json"])
  func `a move whose next step is refused says how far it has got`(format: String) {
    Cluster.run { cluster in
      let reply = cluster.type(Self.move + format, atStep: 3) { $0.rejectFiles(on: 2) }
      #expect(reply.status == 1 && reply.output.contains("node3: parse error"), "\(reply)")
      #expect(!reply.output.contains("nothing was written"), "\(reply)")
      if format.isEmpty { #expect(reply.output.contains("2 of 4 steps applied"), "\(reply)") }

      let resumed = cluster.type("recover" + format)
      #expect(resumed.status == 1 && !resumed.output.contains("nothing was written"), "\(resumed)")
    }
  }

  @Test func `a change of votes that is rolled back has written something`() {
    Cluster.run(machines: 5) { cluster in
      let votes = "set nodelist.node[name=node1].quorum_votes 9 --force no-node-can-fail"
      let reply = cluster.type(votes, atStep: 2) { $0.setSSH(4, works: false) }
      #expect(reply.status != 0 && reply.output.contains("step 2 of"), "\(reply)")
      #expect(!reply.output.contains("nothing was written"), "\(reply)")
    }
  }

  @Test func `a job whose second step is refused says that it was rolled back`() {
    Cluster.run { cluster in
      let reply = cluster.type("node remove node3 --stop", atStep: 2) { $0.rejectFiles(on: 1) }
      #expect(reply.status == 1 && reply.output.contains("rolled back: all machines"), "\(reply)")
      #expect(!reply.output.contains("to override"), "\(reply)")
      #expect(!reply.output.contains("nothing was written"), "\(reply)")
    }
  }

  @Test func `a stop of all nodes that is refused after an edit was replaced says so`() {
    Cluster.run { cluster in
      let edit = cluster.file.replacing("token: 3000", with: "token: 4000")
      cluster.world.state.withLock { state in
        for node in state.nodes { node.files.put(Node.file, Array(edit.utf8)) }
        _ = state.start("fault", on: 2) { number in
          // The fault strikes when the running file has replaced the edit.
          for _ in 0..<6000 where cluster.content(on: 2) == edit {
            cluster.world.wait(number, for: .time(cluster.world.now + .milliseconds(5)))
          }
          cluster.world.state.withLock { $0.rejectFiles(on: 2) }
        }
      }
      let wanted = edit.replacing("transport: knet", with: "transport: udpu")
        .replacing("aes256", with: "none").replacing("sha256", with: "none")
      let reply = cluster.type(
        "apply \(cluster.world.offer(wanted)) --restart --force encryption-switched-off")
      #expect(reply.status == 1 && reply.output.contains("files on disk were reset"), "\(reply)")
      #expect(!reply.output.contains("nothing was written"), "\(reply)")
    }
  }

  // MARK: The steps of jobs

  @Test func `a new member that can't be reached stays a member until the user decides`() {
    Cluster.run(machines: 4, members: 3) { cluster in
      let add = "node add node4 --addr 10.0.0.4 --start"
      let reply = cluster.type(add, atStep: 5) { $0.setSSH(3, works: false) }
      #expect(reply.status == 5, "\(reply)")
      #expect(reply.resultsOfUndo.isEmpty, "\(reply)")
      #expect(cluster.world.state.withLock { $0.nodes[0].corosync.members.count } == 4)
      #expect(!reply.output.contains("keep node4 in the file (done)"), "\(reply)")
      #expect(reply.output.contains("enable corosync at boot (not done)"), "\(reply)")

      let forced = cluster.type("recover --back --force members")
      #expect(forced.resultsOfUndo[4] == "ok except on node4", "\(forced)")
    }
  }

  @Test func `the restart of a lost node is not undone`() {
    Cluster.run { cluster in
      let reply = cluster.type("restart", atStep: 2) { $0.setSSH(1, works: false) }
      #expect(reply.status == 5 && reply.resultsOfUndo[2] == "failed", "\(reply)")
    }
  }

  @Test func `the last steps of a key renewal are not done before they have run`() {
    Cluster.run { cluster in
      let command = TypedCommand("corosync-edit key renew", on: "node1")
      _ = cluster.world.type(command) { _, program in
        cluster.world.state.withLock { $0.kill(program) }
      }
      let reply = cluster.type("recover --keep")
      #expect(reply.output.contains("remove the temporary key file (not done)"), "\(reply)")
      #expect(!reply.output.contains("(done)"), "\(reply)")
    }
  }
}

extension World.State {
  /// Makes `corosync -t` fail on a node.
  fileprivate mutating func rejectFiles(on node: Int) {
    nodes[node].testModeRefusal = "parse error"
  }
}

extension AdviceFollower.Reply {
  /// The result that was printed for each step of a rollback, by the number of the step.
  fileprivate var resultsOfUndo: [Int: String] {
    let steps = output.matches(of: /rolling back step (\d+) of .*\n  (.*), \d+ s/)
    return Dictionary(keepingFirst: steps.map { (Int($0.1) ?? 0, String($0.2)) })
  }
}

extension HalfDoneWorkTests {
  /// A running cluster, whose user works on the first node.
  struct Cluster {
    let world: World
    let director: Int
    let file: String

    static func run(
      machines count: Int = 3, members: Int? = nil, isOnPmxcfs: Bool = false,
      _ body: (Cluster) -> Void
    ) {
      let members = members ?? count
      let file = Simulation.content(nodes: members)
        .replacing("cipher: none", with: "cipher: aes256")
        .replacing("hash: none", with: "hash: sha256")
      let world = World(seed: 1, nodes: count, content: Array(file.utf8), tellsStory: false)
      world.run("the test") { director in
        world.state.withLock { state in
          state.networks = Networks()
          state.site = Site(machines: state.nodes.indices.map(machine))
          for node in state.nodes.dropFirst(members) { try? node.files.removeFile(Node.file) }
          if isOnPmxcfs { state.installProxmox() }
          for node in state.nodes.prefix(members) {
            node.files.put(Node.key, BrokenCluster.rightKey, permissions: 0o400)
            state.startCorosync(node.number)
          }
        }
        let cluster = Cluster(world: world, director: director, file: file)
        cluster.pause()
        body(cluster)
        Simulation(world: world).end(director)
      }
    }

    private static func machine(_ node: Int) -> Site.Machine {
      let addresses = Networks.all.compactMap { IPAddress(Networks.address(of: node, in: $0)) }
      return Site.Machine(
        managementAddress: IPAddress("192.168.0.\(node + 1)"),
        nics: addresses.map { Site.NIC(addresses: [$0]) })
    }

    func content(on node: Int) -> String {
      String(decoding: world.state.withLock { $0.nodes[node].content }, as: UTF8.self)
    }

    func pause(seconds: Int = 20) {
      world.wait(director, for: .time(world.now + .seconds(seconds)))
    }

    /// Runs a command; `fault` strikes when that announces the step with this number.
    func type(
      _ line: String, atStep number: Int = 0,
      fault: @escaping @Sendable (inout World.State) -> Void = { _ in }
    ) -> AdviceFollower.Reply {
      defer { pause() }
      return world.type(TypedCommand("corosync-edit \(line)", on: "node1")) { step, _ in
        if step == number { world.state.withLock { fault(&$0) } }
      }
    }
  }
}
