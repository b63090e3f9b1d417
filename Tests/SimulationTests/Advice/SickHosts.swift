import CorosyncConf
import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncSafeEdit

/// A broken cluster in which a disk is full, or a pmxcfs hangs; either can defeat other cures.
struct SickHosts: Trouble {
  static let name = "advice on sick hosts"

  let seed: UInt64
  private let cluster: BrokenCluster
  private let hasFullDisk: Bool
  private let hasHungPmxcfs: Bool
  private let losesMessages: Bool

  /// Even seeds have a full disk; odd ones have a hung pmxcfs, and some of them the other faults too.
  init(seed: UInt64) {
    self.seed = seed
    hasHungPmxcfs = !seed.isMultiple(of: 2)
    losesMessages = seed % 4 == 1
    hasFullDisk = !hasHungPmxcfs || seed.isMultiple(of: 3)
    var cluster = BrokenCluster(seed: seed << 8, .wide)
    while hasHungPmxcfs, !cluster.isOnPmxcfs {
      cluster = BrokenCluster(seed: cluster.seed + 1, .wide)
    }
    self.cluster = cluster
  }

  private var faults: [String] {
    var faults: [String] = []
    if hasFullDisk { faults.append("a full disk") }
    if hasHungPmxcfs { faults.append("a hung pmxcfs") }
    if losesMessages { faults.append("lost messages") }
    return faults
  }

  var description: String { "\(cluster)\nbesides: \(faults.joined(separator: ", "))" }
  var machineCount: Int { cluster.machineCount }
  var faultCount: Int { cluster.faultCount + faults.count }

  func begin(in simulation: AdviceSimulation) -> AdviceFollower.Reply? {
    let hosts = cluster.breakDown(in: simulation)
    if hosts.isEmpty { return nil }
    let desk = simulation.world.state.withLock { state in
      if hasFullDisk {
        let node = state.random.pick(hosts)
        state.site?.machines[node].hasFullDisk = true
        state.nodes[node].diskFault = .noSpace
      }
      let node = state.random.pick(hosts)
      let hasPmxcfs = state.nodes[node].pmxcfs != nil
      state.site?.machines[node].isPmxcfsHung = hasHungPmxcfs && hasPmxcfs
      state.site?.machines[node].losesMessages = losesMessages
      return state.random.pick(hosts)
    }
    return simulation.run(TypedCommand("corosync-edit doctor", on: Site.name(of: desk)))
  }
}

extension World.State {
  func isPmxcfsHung(_ node: Int) -> Bool { site?.machines[node].isPmxcfsHung == true }

  /// True if a node is in a membership with others, one of which loses messages.
  func retransmitsMessages(_ node: Int) -> Bool {
    let daemon = nodes[node].corosync
    guard daemon.isRunning, daemon.members.count > 1 else { return false }
    return daemon.members.contains { site?.machines[$0].losesMessages == true }
  }

  /// All members wait for a joining pmxcfs, and so they hang while its messages are being lost.
  mutating func restartPmxcfs(on node: Int) throws {
    if let fault = nodes[node].diskFault { throw fault }
    guard retransmitsMessages(node) else {
      site?.machines[node].isPmxcfsHung = false
      updateCopy(node)
      return
    }
    for member in nodes[node].corosync.members { site?.machines[member].isPmxcfsHung = true }
  }
}

extension SimulatedProgram {
  func pmxcfs(ofMembers members: [CorosyncConf.Node], from local: NodeID, by reach: NodeReach?)
    -> PmxcfsOfMembers
  {
    world.state.withLock { state in
      var found = PmxcfsOfMembers()
      for member in state.nodes[node].corosync.members where state.isPmxcfsHung(member) {
        found.faults[NodeID(rawValue: UInt32(state.place(of: member) + 1))] = .dead
      }
      return found
    }
  }
}
