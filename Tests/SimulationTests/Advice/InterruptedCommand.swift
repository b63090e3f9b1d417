import CorosyncConf
import MemoryFiles
import Synchronization
import TestSupport

@testable import CorosyncStore

/// A change or a job on a healthy cluster, which one fault strikes.
struct InterruptedCommand: Trouble {
  enum Work: CaseIterable {
    case set, setVotes, setCipher, addLink, moveLink, moveRenumberedNode
    case renewKey, restart, restartAll, setUpDevice, addNode, removeNode
  }

  /// The faults; those after which the command still prints advice are listed twice.
  private static let faults: [Fault] = [
    .interruption, .interruption, .refusingDaemon, .refusingDaemon, .deadDaemon, .deadDaemon,
    .killedProgram, .powerLoss, .blackout, .brokenConnection, .lostSSH, .fullDisk,
  ]

  let seed: UInt64
  let machineCount: Int
  let work: Work
  let fault: Fault
  let isOnPmxcfs: Bool
  let desk: Int

  init(seed: UInt64, among works: [Work] = Work.allCases) {
    var random = SplitMix64(seed: seed)
    self.seed = seed
    work = random.pick(works)
    fault = random.pick(Self.faults)
    let changesNodes = [.addNode, .removeNode].contains(work)
    machineCount = random.pick(changesNodes ? [3, 3, 4] : [2, 3, 3, 4])
    // On Proxmox VE, pvecm adds nodes.
    isOnPmxcfs = !changesNodes && random.chance(30)
    desk = random.number(0...machineCount - (changesNodes ? 2 : 1))
  }

  var description: String { "\(setting); \(fault.rawValue)" }

  /// The work and its cluster in words.
  var setting: String { "\(work) on \(machineCount) machines\(isOnPmxcfs ? " with pmxcfs" : "")" }

  /// The change that was begun counts too, if the machines already need it.
  var faultCount: Int { work == .moveRenumberedNode ? 2 : 1 }

  private var lastName: String { Site.name(of: machineCount - 1) }

  /// The arguments, and roughly the calls that they lead to on each machine.
  private var command: (arguments: String, calls: Int) {
    let network = "10.0.\(Networks.new).0/24"
    return switch work {
    case .set: ("set totem.token 5000", 400)
    case .setVotes:
      ("set nodelist.node[name=\(lastName)].quorum_votes 3 --force no-node-can-fail", 800)
    case .setCipher: ("set totem.crypto_cipher aes128", 1000)
    case .addLink: ("link add 1 --network \(network)", 400)
    case .moveLink: ("link move 0 --network \(network)", 1600)
    case .moveRenumberedNode: ("link move 0 --addr \(lastName)=10.0.0.33", 1600)
    case .renewKey: ("key renew", 1100)
    case .restart: ("restart", 300)
    case .restartAll: ("restart --all", 300)
    case .setUpDevice: ("qdevice setup \(Site.deviceHost)", 800)
    case .addNode: ("node add \(lastName) --addr 10.0.0.\(machineCount) --start", 700)
    case .removeNode: ("node remove \(lastName) --stop", 400)
    }
  }

  var typed: TypedCommand {
    TypedCommand("corosync-edit \(command.arguments)", on: Site.name(of: desk))
  }

  /// Starts the cluster on which the command is typed.
  func setUp(in simulation: AdviceSimulation) {
    let world = simulation.world
    world.state.withLock { startCluster(&$0) }
    simulation.pause(seconds: 10)
    if work == .moveRenumberedNode {
      world.state.withLock { state in
        state.site?.machines[machineCount - 1].nics[0] = Self.nic("10.0.0.33")
        state.schedule(.gather, after: .seconds(8))
      }
      simulation.pause(seconds: 15)
    }
  }

  func begin(in simulation: AdviceSimulation) -> AdviceFollower.Reply? {
    let world = simulation.world
    setUp(in: simulation)
    world.state.withLock { $0.plan(1, within: command.calls * machineCount, among: [fault]) }
    var reply = simulation.runProgram(typed)

    // The user mends the cause, except for a dead daemon, and the guards finish their work.
    reply.isCauseFixed = fault != .deadDaemon
    let members = world.state.withLock { $0.quoratePartitions }
    world.state.withLock { state in
      state.faults = []
      if reply.isCauseFixed { state.endFaults() }
    }
    simulation.pause(seconds: 20)
    world.wait(0, for: .quiet(until: world.now + .seconds(200)))
    reply.isOutdated = world.state.withLock { $0.quoratePartitions } != members
    return reply
  }

  private func startCluster(_ state: inout World.State) {
    let members = 0..<machineCount - (work == .addNode ? 1 : 0)
    let file = Simulation.content(nodes: members.count)
      .replacing("cipher: none", with: "cipher: aes256")
      .replacing("hash: none", with: "hash: sha256")
    state.oversleep = .seconds(2)
    state.isPunctual = true
    state.networks = Networks()
    state.site = Site(onAllNetworks: machineCount)
    for node in state.nodes[members] {
      node.files.put(Node.file, Array(file.utf8))
      node.files.put(Node.key, BrokenCluster.rightKey, permissions: 0o400)
    }
    for node in state.nodes.dropFirst(members.count) { try? node.files.removeFile(Node.file) }
    if isOnPmxcfs { state.installProxmox() }
    for node in members { state.startCorosync(node) }
  }

  private static func nic(_ address: String) -> Site.NIC {
    Site.NIC(addresses: [IPAddress(address)].compactMap(\.self))
  }
}
