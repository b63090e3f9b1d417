import CorosyncConf
import MemoryFiles
import Synchronization
import TestSupport

/// A ``RenumberingScenario`` in a simulated cluster.
final class RenumberingSimulation: RenumberedCluster, Sendable {
  let prefix = "10.0"
  let formerFile: String

  private let scenario: RenumberingScenario
  private let simulation: Simulation

  /// The program that acts as the user.
  private let director = 0

  private var world: World { simulation.world }
  private var nodes: [Node] { world.state.withLock { $0.nodes }.filter(\.isUp) }

  /// Makes a run; the same seed always leads to the same one.
  static func run(
    _ scenario: RenumberingScenario, seed: UInt64, tellsStory: Bool, results: KnownResults
  ) -> Simulation.Result {
    run(scenario, seed: seed, tellsStory: tellsStory, results: results) {
      try scenario.play(on: $0)
    }
  }

  /// Makes a run with another user, who returns the violated conditions.
  static func run(
    _ scenario: RenumberingScenario, seed: UInt64, tellsStory: Bool, results: KnownResults,
    user: @escaping (RenumberingSimulation) throws -> [String]
  ) -> Simulation.Result {
    let world = World(
      seed: seed, nodes: scenario.nodeCount, content: [], tellsStory: tellsStory, results: results)
    let run = RenumberingSimulation(scenario, in: world)
    var result = Simulation.Result()
    world.run("the simulation") { director in
      run.startCluster()
      run.renumber()
      do {
        result.failures = try user(run)
        result.failures += world.state.withLock { $0.networks?.badReloads ?? [] }
      } catch {
        result.failures = ["\(error)"]
      }
      run.simulation.end(director)
    }
    result.addCourse(of: world)
    return result
  }

  private init(_ scenario: RenumberingScenario, in world: World) {
    self.scenario = scenario
    simulation = Simulation(world: world)
    var text = Simulation.content(nodes: scenario.nodeCount)
      .replacing("cipher: none", with: "cipher: aes256")
      .replacing("hash: none", with: "hash: sha256")
    if scenario.hasTwoNode { text.replace("quorum {", with: "quorum {\n  two_node: 1") }
    if scenario.linkCount > 1 {
      text.replace(/ring0_addr: 10\.0\.0\.(\d)/) { "\($0.0)\n    ring1_addr: 10.0.1.\($0.1)" }
    }
    formerFile = scenario.formerFile(from: text, prefix)
  }

  private func startCluster() {
    world.state.withLock { state in
      state.tell("\(scenario)")
      state.oversleep = .seconds(2)
      state.networks = Networks()
      state.site = Site(
        machines: state.nodes.indices.map { node in
          Site.Machine(
            managementAddress: IPAddress("192.168.0.\(node + 1)"),
            nics: nics { [scenario.oldAddress(of: node, on: $0, prefix)] },
            hosts: scenario.hostTable(on: nil, prefix))
        })
      for node in state.nodes {
        node.files.put(Node.file, Array(formerFile.utf8))
        node.files.put(Node.key, BrokenCluster.rightKey, permissions: 0o400)
      }
      if scenario.isOnPmxcfs { state.installProxmox() }
      for node in state.nodes.indices { state.startCorosync(node) }
    }
    pause(seconds: 10)
  }

  private func nics(_ addresses: (_ link: Int) -> [String]) -> [Site.NIC] {
    (0..<scenario.linkCount).map { Site.NIC(addresses: addresses($0).compactMap { IPAddress($0) }) }
  }

  private func renumber() {
    world.state.withLock { state in
      for node in state.nodes.indices {
        state.site?.machines[node].nics = nics { scenario.interface(of: node, on: $0, prefix) }
        state.site?.machines[node].hosts = scenario.hostTable(on: node, prefix)
      }
      if let dead = scenario.dead {
        state.stopCorosync(dead, "its machine dies")
        state.nodes[dead].isUp = false
        state.site?.machines[dead].nics = nics { _ in [] }
      }
      state.schedule(.gather, after: .seconds(8))
    }
    pause(seconds: 15)
    world.state.withLock { state in
      for node in scenario.moved where scenario.daemon != .untouched {
        state.stopCorosync(node, "by hand")
        if scenario.daemon == .corrected {
          let corrected = scenario.renumbering(formerFile, prefix)
          state.nodes[node].files.put(Node.file, Array(corrected.utf8))
        }
        if scenario.daemon != .stopped { state.startCorosync(node) }
      }
      if let node = scenario.restartedBystander {
        state.stopCorosync(node, "by hand")
        state.startCorosync(node)
      }
    }
    pause(seconds: 20)
    world.state.withLock { state in
      if state.quoratePartitions.count == 1 { state.beginWatch() }
      state.restartLossJudge()
    }
  }

  private func pause(seconds: Int) {
    world.wait(director, for: .time(world.now + .seconds(seconds)))
  }

  // MARK: RenumberedCluster

  var machineNames: [String] { (0..<scenario.nodeCount).map(Site.name(of:)) }

  func offer(_ text: String) -> String { world.offer(text) }

  func run(_ command: TypedCommand, killedInStep fatalStep: Int?) -> AdviceFollower.Reply {
    let reply = world.type(command) { [self] step, program in
      if step == fatalStep { kill(program) }
    }
    // The user goes on at once, while agents and guards may still be at work.
    pause(seconds: 2)
    return reply
  }

  /// Kills a program now, or in a moment.
  private func kill(_ program: Int) {
    let delay = world.state.withLock { state in
      state.random.number(
        0...state.random.pick([.milliseconds(5), .milliseconds(300), .seconds(3)]))
    }
    world.start("kill", on: scenario.desk, after: delay) { [world] _ in
      world.state.withLock { $0.kill(program) }
    }
  }

  func contents() -> [String] {
    let files = nodes.map(\.content) + nodes.compactMap(\.pmxcfs?.content)
    return (files + nodes.map { $0.corosync.loaded?.bytes ?? [] })
      .map { String(decoding: $0, as: UTF8.self) }
  }

  func faults() -> [String] {
    let isWhole = world.state.withLock { $0.quoratePartitions == [Set(scenario.living)] }
    let isOnRecord = nodes.contains(where: \.hasJobRecord)
    return (isWhole ? [] : ["not all nodes are members"]) + (isOnRecord ? ["a record is left"] : [])
  }

  func faultsOfLinks() -> [String] {
    nodes.flatMap { node in
      (0..<scenario.linkCount).compactMap { link in
        let used = node.corosync.loaded?.links[LinkNumber(rawValue: UInt8(link))]?.addresses
        let isCurrent = (0..<scenario.nodeCount).allSatisfy {
          used?[$0]?.description == scenario.newAddress(of: $0, on: link, prefix)
        }
        return isCurrent ? nil : "node \(node.number + 1) uses old addresses on link \(link)"
      }
    }
  }

  func hasLostQuorum() -> Bool { world.state.withLock { $0.site?.witness.lost.isEmpty == false } }
}
