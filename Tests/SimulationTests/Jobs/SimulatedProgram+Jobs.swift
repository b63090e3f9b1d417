import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncSafeEdit

/// The corosync-qdevice of a node, with its certificates.
struct Device: Equatable {
  static let authority = "authority"

  var isRunning = false
  var isEnabled = false

  /// The certificates: nil for none, and only ``authority`` while they are being made.
  var certificates: String?

  /// The certificates that were put aside, and true while they may be needed again.
  var former: String?
  var isUnverified = false

  /// True if a firewall blocks the port of corosync-qnetd.
  var isPortClosed = false
}

extension World.State {
  /// True if a node's device runs with valid certificates, in the part that has most nodes.
  func hasVotingDevice(_ node: Int) -> Bool {
    if let site { return nodes[node].device.isRunning && site.deviceChoice.contains(node) }
    let device = nodes[node].device
    let corosync = nodes[node].corosync
    return device.isRunning && corosync.isRunning && corosync.loaded?.deviceVotes ?? 0 > 0
      && device.certificates?.hasPrefix("\(Device.authority) demo") == true
      && corosync.members.count * 2 > nodes.count
  }
}

extension SimulatedProgram {
  var identity: (host: String, process: Int32) {
    (world.state.withLock { $0.site?.hostName(of: node) } ?? Site.name(of: node), process)
  }

  var isRoot: Bool { true }

  func stateDirectory(at path: FilePath?) -> StateDirectory {
    StateDirectory(path: Node.state, user: 0, fileSystem: SimulatedFiles(program: self))
  }

  func live(path: String?, state: FilePath?, command: String) throws(StoreError)
    -> StoreAndDaemon
  {
    try live(command: command, needsCluster: true)
  }

  var daemonFile: String { Node.file.string }

  func report() -> MachineState {
    let addresses = addresses
    let hostName = identity.host
    let state = try? self.state(within: .seconds(10))
    if world.state.withLock({ $0.site != nil }) { return reportOfSite(state) }
    return world.state.withLock { world in
      let own = world.nodes[node]
      let path = world.load(own.content)?.keyPath ?? Node.key
      let cluster = state.map {
        MachineState.CurrentCluster(name: own.corosync.loaded?.name, state: $0)
      }
      return MachineState(
        hostName: hostName, addresses: addresses.map(\.description), unplugged: [],
        path: Node.file.string, file: own.files.bytes(at: Node.file).map { Data($0) },
        keyFile: own.files.bytes(at: path).map { KeyFileReport(path.string, bytes: $0) },
        hasCorosync: true, isRunning: own.corosync.isRunning, cluster: cluster, diskFault: nil,
        needsSudo: false, daemonStart: own.corosync.isRunning ? "\(own.corosync.start)" : nil)
    }
  }

  /// Returns bytes that no earlier call of the run has returned, and that repeat in other runs.
  func randomBytes(_ count: Int) -> [UInt8] {
    let value = world.state.withLock { state in
      state.randomValues += 1
      return state.randomValues
    }
    return (0..<count).map { UInt8(truncatingIfNeeded: value >> ($0 % 4 * 8)) }
  }

  /// Makes a call that takes a while, unless the program is dead or a needed disk does not work.
  func call<Value>(
    _ name: String, writes: Bool, _ body: (inout World.State) throws -> Value
  ) throws -> Value {
    guard world.step(number, name) else { throw Errno.noSuchProcess }
    let end = world.state.withLock { $0.now + $0.random.number(1000...200_000) }
    world.wait(number, for: .time(end))
    return try world.state.withLock { state in
      if state.programs[number].isDead { throw Errno.noSuchProcess }
      if writes, let fault = state.nodes[node].diskFault { throw fault }
      state.noteChange()
      return try body(&state)
    }
  }

  func state(of service: SystemService) -> SystemService.State {
    let own = world.state.withLock { $0.nodes[node] }
    return switch service {
    case .corosync:
      .init(
        isInstalled: true, isRunning: own.corosync.isRunning, isEnabled: own.isEnabled,
        starters: own.isNotifierEnabled.map { _ in [Node.notifier] })
    case Node.notifier:
      own.isNotifierEnabled.map { .init(isInstalled: true, isEnabled: $0) } ?? .init()
    case .device:
      .init(isInstalled: true, isRunning: own.device.isRunning, isEnabled: own.device.isEnabled)
    case .pveCluster:
      .init(
        isInstalled: own.pmxcfs != nil,
        isRunning: [.clustered, .standalone].contains(own.pmxcfs?.mode), isEnabled: true)
    case .pacemaker:
      own.pacemaker.map {
        .init(isInstalled: true, isRunning: $0.isRunning, isEnabled: $0.isEnabled)
      } ?? .init()
    default: .init()
    }
  }

  func perform(_ action: SystemService.Action, _ service: SystemService) throws {
    try call("systemctl", writes: action == .enable || action == .disable) { state in
      state.tell("\(action) \(service) on \(node + 1)")
      if action == .stop || action == .restart { state.judgeStop(of: service, on: node) }
      guard state.site == nil else { return try state.perform(action, service, on: node) }
      switch (service, action) {
      case (.pveCluster, _): try state.performOnPveCluster(action, on: node)
      case (.corosync, .enable), (.corosync, .disable):
        state.nodes[node].isEnabled = action == .enable
        state.nodes[node].wasDisabled = action == .disable
      case (.corosync, .stop): state.stopCorosync(node, "stopped")
      case (.corosync, _):
        state.startCorosync(node)
        guard state.nodes[node].corosync.isRunning else { throw NodeRefusal("it did not start") }
      case (_, .enable), (_, .disable): state.nodes[node].device.isEnabled = action == .enable
      default: state.nodes[node].device.isRunning = action != .stop
      }
    }
  }

  func perform(_ task: DeviceTask) throws -> [UInt8] {
    let reads =
      switch task {
      case .checkNode, .readCertificates, .readTrustedAuthority, .readUnverified, .readVote,
        .readStatus:
        true
      default: false
      }
    return try call("certutil", writes: !reads) { state in
      if case .readVote = task { return state.hasVotingDevice(node) ? [] : Array("no vote".utf8) }
      if case .readStatus = task, let text = state.deviceStatus(on: node) {
        return Array(text.utf8)
      }
      return Array(try state.nodes[node].device.perform(task).utf8)
    }
  }

  func deviceStatus() throws(Objection) -> DeviceStatus {
    let output = world.state.withLock { $0.deviceStatus(on: node) }
    if let status = output.flatMap(DeviceStatus.init(output:)) { return status }
    throw Objection(message: "the status of corosync-qdevice is not simulated")
  }

  func deviceHost(_ name: String, by reach: NodeReach) -> any DeviceHost {
    SimulatedHost(program: self)
  }

  func workloads() -> Workloads {
    Workloads(pacemaker: world.state.withLock { $0.pacemakerStatus(on: node) })
  }

  func perform(_ task: PacemakerTask) throws -> [UInt8] {
    guard world.state.withLock({ $0.nodes[node].pacemaker?.isRunning == true }) else {
      throw NodeRefusal("there is no Pacemaker")
    }
    return try call("crm", writes: false) { try $0.perform(task, on: node) }
  }

  func putPacemakerAside() -> String? { nil }
  func restorePacemaker(from folder: String) {}
}

extension Device {
  /// Does what the script of a request does.
  fileprivate mutating func perform(_ task: DeviceTask) throws -> String {
    switch task {
    case .readCertificates(let cluster):
      return certificates.flatMap { $0.contains(" \(cluster) ") ? $0 : nil } ?? ""
    case .begin(let authority):
      if certificates != nil, !isUnverified { former = certificates }
      certificates = String(decoding: authority, as: UTF8.self)
      isUnverified = true
    case .takeCertificate(let data), .takePair(let data):
      guard certificates == Self.authority else { throw NodeRefusal("no new certificates") }
      certificates = String(decoding: data, as: UTF8.self)
      return certificates ?? ""
    case .readTrustedAuthority: return Self.authority
    case .readPair: return certificates ?? ""
    case .checkNode: return isPortClosed ? "closed" : ""
    case .readUnverified: return isUnverified || former != nil ? "unverified" : ""
    case .restore: if isUnverified { (certificates, former, isUnverified) = (former, nil, false) }
    case .keep: (former, isUnverified) = (nil, false)
    default: break
    }
    return ""
  }
}

/// The host of corosync-qnetd, which a node reaches while its ssh works.
private struct SimulatedHost: DeviceHost {
  let program: SimulatedProgram

  func line(_ command: ShellCommand) -> ShellCommand { command }

  func perform(_ task: DeviceTask) throws(Objection) -> [UInt8] {
    guard program.world.step(program.number, "ssh"),
      program.world.state.withLock({ $0.nodes[program.node].hasSSH })
    else { throw Objection(node: "qnetd", message: "it can't be reached") }
    switch task {
    case .readAuthority: return Array(Device.authority.utf8)
    case .sign(let cluster, _):
      return Array("\(Device.authority) \(cluster) \(program.randomBytes(1)[0])".utf8)
    default: return []
    }
  }
}
