import CorosyncConf
import MemoryFiles
import Synchronization
import TestSupport

/// The machines of a ``Site`` after a `NodeLoss`.
struct SimulatedSurvivors: SurvivingCluster {
  let world: World
  private let places: Range<Int>

  /// Starts a healthy cluster, and lets the loss happen.
  init(of loss: NodeLoss, in world: World) {
    self.world = world
    places = 0..<loss.survivorCount
    world.state.withLock { $0.startCluster(before: loss) }
    settle()
    world.state.withLock { state in
      for node in loss.survivorCount..<loss.nodeCount { state.destroy(node) }
      state.site?.isDeviceHostDown = loss.losesDeviceHost
      state.site?.isDeviceHostGone = loss.losesDeviceHost
      state.observeQuorum()
    }
    settle()
    if loss.hasRebooted { coldStart() }
  }

  var survivors: [String] { places.map(Site.name(of:)) }

  func run(_ command: TypedCommand) -> AdviceFollower.Reply {
    guard command.words.first == "corosync-cmapctl",
      let node = survivors.firstIndex(of: command.node)
    else { return AdviceSimulation(world: world).run(command) }
    let isKnown = world.state.withLock { $0.setKey(Array(command.words.dropFirst()), on: node) }
    return .init(to: command, status: isKnown ? 0 : 1, output: "")
  }

  func coldStart() {
    world.state.withLock { state in
      for node in places {
        state.losePower(node)
        state.schedule(.mend(.powerLoss, node: node), after: .seconds(10))
      }
    }
    settle()
  }

  /// Boots the lost machines after all.
  func bringMachinesBack() {
    world.state.withLock { state in
      state.site?.isDeviceHostDown = false
      state.site?.isDeviceHostGone = false
      for node in places.upperBound..<state.nodes.count {
        state.nodes[node].isGone = false
        state.reconnect(node)
        state.schedule(.mend(.powerLoss, node: node), after: .seconds(1))
      }
    }
    settle()
  }

  func quorum() -> SurvivorQuorum {
    world.state.withLock { state in
      let daemons = places.compactMap(state.votequorum(of:))
      return SurvivorQuorum(
        isQuorate: places.allSatisfy(state.hasQuorum),
        hasDeviceVotes: daemons.contains { $0.isDeviceCasting && $0.deviceVotes > 0 },
        lossCount: daemons.map(\.lossCount).reduce(0, +))
    }
  }

  func files() -> [String] {
    world.state.withLock { state in
      places.map { String(decoding: state.nodes[$0].content, as: UTF8.self) }
    }
  }

  private func settle() { world.wait(0, for: .time(world.now + .seconds(30))) }
}

extension World.State {
  fileprivate mutating func startCluster(before loss: NodeLoss) {
    networks = Networks()
    isPunctual = true
    oversleep = .seconds(2)
    let machines = nodes.indices.map { node in
      let addresses = [IPAddress(Networks.address(of: node, in: 0))].compactMap(\.self)
      return Site.Machine(
        managementAddress: IPAddress("192.168.0.\(node + 1)"), nics: [.init(addresses: addresses)])
    }
    site = Site(machines: machines)
    site?.votequorums = [:]
    for node in nodes.indices {
      nodes[node].files.put(Node.file, Array(loss.file.utf8))
      nodes[node].files.put(Node.key, BrokenCluster.rightKey, permissions: 0o400)
      if loss.isOnPmxcfs { nodes[node].pmxcfs = SimulatedPmxcfs(on: nodes[node]) }
      startCorosync(node)
      nodes[node].device.isEnabled = loss.device != nil
      nodes[node].device.isRunning = loss.device != nil
    }
  }

  fileprivate mutating func destroy(_ node: Int) {
    losePower(node)
    nodes[node].isGone = true
    site?.machines[node].isDead = true
    site?.machines[node].nics[0].hasCable = false
  }
}

extension NodeLoss {
  fileprivate var file: String {
    let nodes = (0..<nodeCount).map { node in
      """
      node {
      name: \(Site.name(of: node))
      nodeid: \(node + 1)
      ring0_addr: \(Networks.address(of: node, in: 0))
      }
      """
    }
    let quorum = ["provider: corosync_votequorum"] + quorumLines(deviceHost: Site.deviceHost)
    return """
      totem {
      version: 2
      cluster_name: \(Site.clusterName)
      config_version: 1
      crypto_cipher: aes256
      crypto_hash: sha256
      }
      quorum {
      \(quorum.joined(separator: "\n"))
      }
      nodelist {
      \(nodes.joined(separator: "\n"))
      }

      """
  }
}
