import CorosyncConf
import MemoryFiles
import Synchronization
import TestSupport

@testable import CorosyncSafeEdit

/// A healthy cluster and one spare machine, with all that decides what the cluster survives.
struct DrawnCluster: CustomStringConvertible {
  enum Fencing: String, CaseIterable {
    case none = "no resource manager"
    case enabled = "Pacemaker with fencing"
    case disabled = "Pacemaker without fencing"
    case proxmox = "Proxmox VE"

    /// True if nothing stops one of two quorate partitions.
    var reliesOnQuorum: Bool { self == .disabled || self == .proxmox }
  }

  /// The state of the machine that a command may add.
  enum Spare: String {
    case ready
    case absent = "does not exist"
    case withoutAddresses = "lacks its addresses"
    case withoutSSH = "answers, but not to ssh"
  }

  struct Machine {
    /// The NIC of each of the ``Networks``.
    var nics = Networks.all

    /// The origin of its address in each network.
    var origins = Networks.all.map { _ in AddressOrigin.configured }
  }

  static let unconfigured = AddressOrigin.notConfigured(file: "/etc/network/interfaces")

  var file: DrawnFile
  var fencing = Fencing.none
  var spare = Spare.ready

  /// The nodes, and then the spare machine.
  var machines: [Machine]

  /// True if the machines have certificates for a quorum device.
  var hasCertificates = true

  /// False if the machines are blank, and a command must create the cluster first.
  var exists = true

  /// The node on which commands are typed.
  var desk = 0

  /// Creates a cluster whose addresses all last, and have NICs of their own.
  init(_ file: DrawnFile) {
    self.file = file
    machines = Array(repeating: Machine(), count: file.votes.count + 1)
  }

  var spareMachine: Int { machines.count - 1 }

  var hasUnknownOrigin: Bool { machines.contains { $0.origins.contains(.unknown) } }

  var description: String {
    let rows = machines.enumerated().map { node, machine in
      let networks = Networks.all.map { network in
        "\(Networks.address(of: node, in: network)) on NIC \(machine.nics[network]), "
          + machine.origins[network].name
      }
      return "\(Site.name(of: node)): \(networks.joined(separator: "; "))"
    }
    let facts = [
      fencing.rawValue, "the spare machine \(Site.name(of: spareMachine)): \(spare.rawValue)",
      "\(hasCertificates ? "with" : "without") certificates for a device",
    ]
    return ([facts.joined(separator: "; ")] + rows + [exists ? file.text : "no cluster yet"])
      .joined(separator: "\n")
  }
}

// MARK: The draw

extension DrawnCluster {
  init(_ random: inout SplitMix64) {
    let count = random.pick([1, 2, 2, 2, 2, 2, 3, 3, 3, 3, 4, 4, 4, 4, 5])
    self.init(DrawnFile(plainWithNodes: count, links: random.number(1...2)))
    desk = random.number(0...count - 1)
    fencing = random.pick([.none, .none, .enabled, .disabled, .disabled, .proxmox])
    spare = random.pick([.ready, .ready, .ready, .absent, .absent, .withoutAddresses, .withoutSSH])
    exists = count == 1 || fencing != .none || random.chance(92)
    if exists, count > 1 { drawQuorum(&random) }
    hasCertificates = file.device != nil || random.chance(50)
    drawNetworks(&random)
  }

  private mutating func drawQuorum(_ random: inout SplitMix64) {
    let count = file.votes.count
    let isEven = count.isMultiple(of: 2)
    switch random.number(0...9) {
    case 0, 1: file.device = DrawnFile.Device(isLMS: !isEven)
    case 2, 8: file.votes[random.number(0...count - 1)] = 2
    case 3 where isEven, 4 where isEven:
      file.options["auto_tie_breaker"] = "1"
      file.options["auto_tie_breaker_node"] = random.pick([nil, "lowest", "highest", "2"])
    case 5 where count > 2: file.options["expected_votes_tracking"] = "1"
    case 6 where count > 2: file.options["expected_votes"] = "\(count)"
    case 5...7 where count == 2: file.options["two_node"] = "1"
    default: break
    }
    if random.chance(8) { file.options["wait_for_all"] = "1" }
  }

  private mutating func drawNetworks(_ random: inout SplitMix64) {
    // What a machine without ssh differs in is unknown to a command, and can't refuse it.
    let known = spare == .withoutSSH ? Array(0..<spareMachine) : Array(machines.indices)
    func someMachines() -> [Int] {
      random.pick([Array(machines.indices), [random.pick(known)], known.suffix(1)])
    }
    if random.chance(45) {
      let nics = random.pick([[0, 1, 0], [0, 1, 0], [0, 1, 1], [0, 0, 2]])
      for node in someMachines() { machines[node].nics = nics }
    }
    if spare == .ready, random.chance(25) {
      machines[spareMachine].origins = Networks.all.map { _ in Self.unconfigured }
    }
    guard random.chance(45) else { return }
    let networks = random.pick([[2], [2], [0], [1], [0, 1], [0, 1, 2]])
    let origin = random.pick([Self.unconfigured, Self.unconfigured, .temporary, .leased, .unknown])
    for node in someMachines() {
      for network in networks { machines[node].origins[network] = origin }
    }
  }
}

// MARK: The machines

extension DrawnCluster {
  static let certificates = "\(Device.authority) \(Site.clusterName) 1"

  /// Gives the machines their networks and files, and starts the daemons of the nodes.
  func setUp(_ state: inout World.State, workloads: WorkloadFolders?) {
    state.oversleep = .seconds(2)
    state.isPunctual = true
    state.networks = Networks()
    state.site = Site(machines: machines.indices.map(machineOfSite))
    state.site?.votequorums = [:]
    state.site?.isDetailed = true
    for node in machines.indices {
      let isMember = exists && node != spareMachine
      try? state.nodes[node].files.removeFile(Node.file)
      state.nodes[node].isEnabled = isMember
      state.nodes[node].workloadRoot = workloads?.root(for: isMember ? fencing : .none)
      if hasCertificates { state.nodes[node].device.certificates = Self.certificates }
      if isMember { start(node, with: file.bytes, key: BrokenCluster.rightKey, in: &state) }
    }
    if spare == .absent {
      state.nodes[spareMachine].isUp = false
      state.nodes[spareMachine].isGone = true
    }
  }

  /// Returns the machines with the cluster running, for a use without programs.
  func running(results: KnownResults) -> World.State {
    let world = World(
      seed: 0, nodes: machines.count, content: [], tellsStory: false, results: results)
    var state = world.state.withLock { $0 }
    setUp(&state, workloads: nil)
    state.settle()
    return state
  }

  /// Gives a machine a file and a key, and starts all daemons that a node of this cluster has.
  func start(_ node: Int, with bytes: [UInt8], key: [UInt8], in state: inout World.State) {
    state.nodes[node].files.put(Node.file, bytes)
    state.nodes[node].files.put(Node.key, key, permissions: 0o400)
    state.nodes[node].isEnabled = true
    if fencing == .proxmox { state.nodes[node].pmxcfs = SimulatedPmxcfs(on: state.nodes[node]) }
    state.startCorosync(node)
    if let cib = WorkloadFolders.cib(for: fencing) {
      state.nodes[node].pacemaker = SimulatedPacemaker(
        isRunning: true, configuration: Array(cib.utf8))
    }
    if state.nodes[node].corosync.loaded?.hasDevice == true, state.hasCertificates(node) {
      state.nodes[node].device.isEnabled = true
      state.nodes[node].device.isRunning = true
    }
  }

  private func machineOfSite(_ node: Int) -> Site.Machine {
    let state = node == spareMachine ? spare : .ready
    var machine = Site.Machine(
      managementAddress: state == .absent ? nil : IPAddress("192.168.0.\(node + 1)"),
      nics: Networks.all.map { _ in Site.NIC(addresses: [], hasCable: state != .absent) })
    for network in Networks.all where state != .withoutAddresses {
      guard let address = IPAddress(Networks.address(of: node, in: network)) else { continue }
      machine.nics[machines[node].nics[network]].addresses.append(address)
      machine.origins[address] = machines[node].origins[network]
    }
    // A site routes only through NICs that have an address.
    for nic in machine.nics.indices where machine.nics[nic].addresses.isEmpty {
      machine.nics[nic].addresses = [IPAddress("172.16.\(nic).\(node + 1)")].compactMap(\.self)
    }
    machine.hasSSH = state != .withoutSSH
    machine.isDead = state == .absent
    machine.hasCertificates = hasCertificates
    return machine
  }
}
