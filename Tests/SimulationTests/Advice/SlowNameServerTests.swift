import CorosyncConf
import MemoryFiles
import Synchronization
import TestSupport
import Testing

/// The real command on three nodes whose link addresses are names from DNS.
@Suite(.slowInDebugBuild) struct SlowNameServerTests {
  private static let commands = [
    "set totem.max_messages 14", "link add 1 --network 10.0.\(Networks.new).0/24",
    "link move 0 --network 10.0.\(Networks.new).0/24", "key renew", "reload",
    "qdevice setup \(Site.deviceHost)",
  ]

  @Test(arguments: TestRun.inputs(commands, every: 3), [Site.NameServer.slow, .dead])
  func `a reload is refused until the printed lines are in the hosts file`(
    command: String, nameServer: Site.NameServer
  ) {
    NamedCluster.run { cluster in
      let before = cluster.files
      cluster.set(nameServer, on: [2])
      let refusal = cluster.type(command)
      #expect(refusal.status == 1, "\(refusal.output)")
      #expect(refusal.output.contains("error: node3: "), "\(refusal.output)")
      #expect(refusal.output.contains(Site.nameServerAddress), "\(refusal.output)")
      #expect(refusal.output.contains("--force slow-name-lookup") == (nameServer == .slow))
      #expect(cluster.files == before)

      cluster.addToHostsFiles(asAdvisedIn: refusal.output)
      let second = cluster.type(command)
      #expect(second.status == 0, "\(second.output)")
    }
  }

  /// A move needs no refusal, because its first step replaces names that don't resolve.
  @Test(arguments: commands.filter { !$0.hasPrefix("link move") })
  func `a dead name server is named for all nodes in one refusal`(command: String) {
    NamedCluster.run { cluster in
      cluster.set(.dead, on: [0, 1, 2])
      let refusal = cluster.type(command)
      #expect(refusal.status == 1, "\(refusal.output)")
      cluster.addToHostsFiles(asAdvisedIn: refusal.output)
      let second = cluster.type(command)
      #expect(second.status == 0, "\(refusal.output)\(second.output)")
    }
  }

  @Test func `the check can be overridden`() {
    NamedCluster.run { cluster in
      cluster.set(.slow, on: [2])
      let reply = cluster.type("set totem.max_messages 14 --force slow-name-lookup")
      #expect(reply.status == 0, "\(reply.output)")
    }
  }

  @Test func `the override does not send a reload that a member would refuse`() {
    NamedCluster.run { cluster in
      cluster.set(.dead, on: [2])
      let reply = cluster.type("reload --force slow-name-lookup")
      #expect(reply.status == 1 && reply.output.contains("gets no answer"), "\(reply.output)")
    }
  }

  @Test func `a name that only one member does not know is refused`() {
    NamedCluster.run { cluster in
      cluster.change { $0.site?.machines[2].hosts["ring0-2"] = nil }
      let refusal = cluster.type("reload")
      #expect(refusal.output.contains("node3: the host name \"ring0-2\""), "\(refusal.output)")
      cluster.addToHostsFiles(asAdvisedIn: refusal.output)
      let second = cluster.type("reload")
      #expect(second.status == 0, "\(second.output)")
    }
  }

  @Test func `the reload that discards an edit before a full stop is checked`() {
    NamedCluster.run { cluster in
      let edit = String(decoding: cluster.files[0], as: UTF8.self)
        .replacing("cluster_name: demo", with: "cluster_name: other")
      cluster.change { $0.nodes[0].files.put(Node.file, Array(edit.utf8)) }
      cluster.set(.slow, on: [2])
      let refusal = cluster.type("apply \(Node.file) --restart")
      #expect(refusal.output.contains("[slow-name-lookup]"), "\(refusal.output)")
    }
  }

  @Test(arguments: [Site.NameServer.slow, .dead])
  func `replacing the names with their addresses only gets a warning`(nameServer: Site.NameServer) {
    NamedCluster.run { cluster in
      cluster.set(nameServer, on: [0, 2])
      let values = (1...3).map { "nodelist.node[nodeid=\($0)].ring0_addr=10.0.0.\($0)" }
      let reply = cluster.type("set \(values.joined(separator: " "))")
      #expect(reply.status == 0, "\(reply.output)")
      #expect(reply.output.contains("warning: node3 is at risk"), "\(reply.output)")
    }
  }

  @Test func `a slow node can be removed`() {
    NamedCluster.run { cluster in
      cluster.set(.slow, on: [2])
      let reply = cluster.type("node remove node3 --stop")
      #expect(reply.status == 0, "\(reply.output)")
    }
  }

  @Test func `a member that can't be asked only gets a warning`() {
    NamedCluster.run(onPmxcfs: true) { cluster in
      cluster.change { $0.site?.machines[2].hasSSH = false }
      let reply = cluster.type("set totem.max_messages 14")
      #expect(reply.status == 0, "\(reply.output)")
      #expect(reply.output.contains("to resolve host names on node3"), "\(reply.output)")
    }
  }

  @Test func `a repair that reloads is refused`() {
    NamedCluster.run { cluster in
      // A refused reload has damaged the map, which only another reload restores.
      cluster.change { $0.nodes[1].corosync.deletedKeys = ["nodelist.local_node_pos"] }
      cluster.set(.slow, on: [2])
      let refusal = cluster.type("doctor --fix")
      #expect(refusal.output.contains("[slow-name-lookup]"), "\(refusal.output)")
      cluster.addToHostsFiles(asAdvisedIn: refusal.output)
      let second = cluster.type("doctor --fix")
      #expect(second.status == 0, "\(second.output)")
    }
  }
}

/// A healthy cluster, whose user works on the first node.
private struct NamedCluster {
  private let simulation: AdviceSimulation

  static func run(onPmxcfs: Bool = false, _ body: (NamedCluster) -> Void) {
    let world = World(seed: 1, nodes: 3, content: [], tellsStory: false)
    world.run("the simulation") { director in
      let cluster = NamedCluster(simulation: AdviceSimulation(world: world))
      cluster.change { start(&$0, onPmxcfs: onPmxcfs) }
      body(cluster)
      Simulation(world: world).end(director)
    }
  }

  private static func start(_ state: inout World.State, onPmxcfs: Bool) {
    var file = Simulation.content(nodes: 3)
      .replacing("cipher: none", with: "cipher: aes256")
      .replacing("hash: none", with: "hash: sha256")
    var hosts: [String: String] = [:]
    for id in 1...3 {
      hosts["ring0-\(id)"] = "10.0.0.\(id)"
      file.replace("10.0.0.\(id)", with: "ring0-\(id)")
    }
    state.oversleep = .seconds(2)
    state.isPunctual = true
    state.networks = Networks()
    state.site = Site(
      machines: state.nodes.indices.map { node in
        let addresses = Networks.all.compactMap { IPAddress(Networks.address(of: node, in: $0)) }
        return Site.Machine(
          managementAddress: IPAddress("192.168.0.\(node + 1)"),
          nics: addresses.map { Site.NIC(addresses: [$0]) }, hosts: hosts,
          namesInDNS: Set(hosts.keys))
      })
    for node in state.nodes {
      node.files.put(Node.file, Array(file.utf8))
      node.files.put(Node.key, BrokenCluster.rightKey, permissions: 0o400)
    }
    if onPmxcfs { state.installProxmox() }
    for node in state.nodes.indices { state.startCorosync(node) }
  }

  var files: [[UInt8]] { simulation.world.state.withLock { $0.nodes.map(\.content) } }

  /// Changes the world, and waits until the daemons have noticed.
  func change(_ body: (inout World.State) -> Void) {
    simulation.world.state.withLock { body(&$0) }
    simulation.pause(seconds: 15)
  }

  func set(_ nameServer: Site.NameServer, on nodes: [Int]) {
    change { state in
      for node in nodes { state.site?.machines[node].nameServer = nameServer }
    }
  }

  func type(_ arguments: String) -> AdviceFollower.Reply {
    simulation.runProgram(TypedCommand("corosync-edit \(arguments)", on: "node1"))
  }

  func addToHostsFiles(asAdvisedIn output: String) {
    change { state in
      for advice in output.matches(of: /run on node(\d): printf (.*) >>\/etc\/hosts/) {
        guard let id = Int(advice.1) else { continue }
        for line in advice.2.matches(of: /'([0-9.]+) ([a-z0-9-]+)'/) {
          state.site?.machines[id - 1].hosts[String(line.2)] = String(line.1)
          state.site?.machines[id - 1].namesInDNS.remove(String(line.2))
        }
      }
    }
  }
}
