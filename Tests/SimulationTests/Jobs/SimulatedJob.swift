import CorosyncConf
import MemoryFiles
import SystemPackage
import TestSupport

@testable import CorosyncSafeEdit
@testable import CorosyncStore

/// A job with the machines on which it begins, and the marks by which its result is known.
struct SimulatedJob: Sendable {
  enum Kind: String, CaseIterable {
    case renewKey = "key renew"
    case addNode = "node add"
    case addNodeBesideDevice = "node add beside a device"
    case addSecondNode = "second node"
    case replaceNode = "node replace"
    case removeNode = "node remove"
    case create
    case setUpDevice = "qdevice setup"
    case restart

    var addsNode: Bool { [.addNode, .addNodeBesideDevice, .addSecondNode].contains(self) }
  }

  private static let oldKey = [UInt8](repeating: 0xAA, count: 256)

  private static let deviceSection = """
      device {
        model: net
        votes: 1
        net {
          host: 10.0.0.254
          algorithm: ffsplit
        }
      }

    """

  /// The files of a machine whose Pacemaker is stopped, and has fencing disabled.
  private static let unfenced = FilePath(#filePath).removingLastComponent().appending("Unfenced")

  let kind: Kind
  let count: Int

  /// A second form of the job: without encryption before, with a new address, with an old device,
  /// with a new file for which all nodes stop.
  private let isVariant: Bool

  /// The machines that are members before and after the job.
  let members: Range<Int>

  var membersBefore: Range<Int> { kind == .removeNode ? 0..<count : members }
  var membersAfter: Range<Int> { kind == .removeNode ? members : 0..<count }

  init(_ kind: Kind, _ random: inout SplitMix64) {
    self.kind = kind
    count =
      switch kind {
      case .replaceNode, .removeNode: random.pick([3, 3, 4])
      case .renewKey: random.pick([1, 2, 3, 3, 4])
      case .addNodeBesideDevice: 3
      case .addSecondNode: 2
      default: random.pick([2, 3, 3, 4])
      }
    isVariant = random.chance(30)
    members =
      switch kind {
      case .create: 0..<0
      case .addNode, .addNodeBesideDevice, .addSecondNode, .replaceNode, .removeNode: 0..<count - 1
      default: 0..<count
      }
  }

  /// The approximate number of calls of the job without a fault.
  var calls: Int {
    switch kind {
    case .renewKey: 1100 * count
    case .addNode, .addNodeBesideDevice, .setUpDevice: 800 * count
    case .addSecondNode: 1100 * count
    case .replaceNode: (isVariant ? 1100 : 250) * count
    case .create, .restart, .removeNode: 400 * count
    }
  }

  private var address: String { "10.0.0.\(count + (isVariant ? 30 : 0))" }

  var request: ClusterJob {
    get throws {
      switch kind {
      case .renewKey: return .renewKey
      case .addNode, .addNodeBesideDevice, .addSecondNode:
        let id = NodeID(rawValue: UInt32(count))
        return .addNode(AddNode(name: "node\(count)", id: id, addresses: [0: address]))
      case .replaceNode: return .replaceNode("node\(count)", addresses: [0: address])
      case .removeNode: return .removeNodes(["node\(count)"])
      case .create:
        let nodes = (1...count).map { NewNode(name: "node\($0)", addresses: ["10.0.0.\($0)"]) }
        return .createCluster(try NewConfiguration(clusterName: "demo", nodes: nodes))
      case .setUpDevice: return .setUpDevice(host: "10.0.0.254")
      case .restart:
        guard isVariant else { return .restart() }
        let hold = SetKey("totem.hold", to: "170")
        return .restart(with: .operations([hold]), giving: try hold.apply(to: Document(content)))
      }
    }
  }

  /// The file of the members before the job.
  var content: [UInt8] {
    var text = Simulation.content(nodes: kind.addsNode ? count - 1 : count)
    let provider = "provider: corosync_votequorum\n"
    if kind == .addNodeBesideDevice { text.replace(provider, with: provider + Self.deviceSection) }
    if kind != .renewKey || !isVariant {
      text.replace("cipher: none", with: "cipher: aes256")
      text.replace("hash: none", with: "hash: sha256")
    }
    return Array(text.utf8)
  }

  /// Gives the machines their files and services, and starts corosync.
  func setUp(_ state: inout World.State) {
    for node in state.nodes.indices {
      let files = state.nodes[node].files
      if membersBefore.contains(node) {
        files.put(Node.key, Self.oldKey)
        if kind == .setUpDevice, isVariant { state.nodes[node].device.certificates = "another" }
        if kind == .addSecondNode { state.nodes[node].workloadRoot = Self.unfenced }
        if kind == .addNodeBesideDevice {
          state.nodes[node].device = Device(
            isRunning: true, isEnabled: true, certificates: "\(Device.authority) demo 1")
        }
        state.startCorosync(node)
        continue
      }
      if kind == .addNodeBesideDevice, isVariant {
        state.nodes[node].device.certificates = "another"
      }
      // A machine is bare, or as a package leaves it: with an example that may be running.
      state.nodes[node].isEnabled = state.random.chance(50)
      guard state.nodes[node].isEnabled || state.random.chance(50) else {
        try? files.removeFile(Node.file)
        continue
      }
      let example = Simulation.content(nodes: 1).replacing("demo", with: "debian")
        .replacing("nodeid: 1", with: "nodeid: \(node + 1)").replacing(
          "10.0.0.1", with: "127.0.0.1")
      files.put(Node.file, Array(example.utf8))
      if state.nodes[node].isEnabled { state.startCorosync(node) }
    }
    for node in state.nodes {
      try? node.files.synchronizeDirectory(Node.file.removingLastComponent())
    }
  }

  /// The parts of a machine that a job changes, without `config_version`.
  struct Marks: Equatable {
    let lines: [Substring]
    let key: [UInt8]?
    let isEnabled: Bool
    let device: Device

    /// The other key files and temporary files.
    let others: [String]

    init(_ node: Node) {
      // The second operator may set `join`.
      lines = String(decoding: node.content, as: UTF8.self).split(separator: "\n")
        .filter { !$0.contains("config_version") && !$0.contains("join:") }
      key = node.files.bytes(at: Node.key)
      isEnabled = node.isEnabled
      device = node.device
      others = node.files.list(Node.file.removingLastComponent())
        .filter { !["corosync.conf", "authkey"].contains($0) && !$0.hasPrefix(".corosync.conf") }
    }
  }

  /// Returns the reason why the job is not done on machines; nil if it is.
  func missingPart(on nodes: [Node]) -> String? {
    for node in nodes where !membersAfter.contains(node.number) {
      if node.corosync.isRunning || node.isEnabled { return "the node is not stopped for good" }
    }
    let marks = nodes.filter { membersAfter.contains($0.number) }.map { Marks($0) }
    let own = marks[0]
    func has(_ text: String) -> Bool { own.lines.contains { $0.contains(text) } }
    guard marks.allSatisfy({ $0.lines == own.lines && $0.key == own.key }), own.key != nil else {
      return "the machines have different files or keys"
    }
    if let other = marks.lazy.flatMap(\.others).first { return "\(other) is left" }
    guard marks.allSatisfy(\.isEnabled) else { return "corosync is not enabled" }
    switch kind {
    case .renewKey:
      return own.key != Self.oldKey && has("aes256") && !has("keyfile") && !has("miss_count")
        ? nil : "the key is not renewed"
    case .addNode, .replaceNode: return has(address) ? nil : "the file lacks the node"
    case .addSecondNode:
      return has(address) && !has("two_node: 1") ? nil : "the pair is not settled"
    case .removeNode: return has("node\(count)") ? "the file has the node" : nil
    case .restart:
      if isVariant, !has("hold") { return "the file is the old one" }
      return nodes.allSatisfy { $0.corosync.start > 1 } ? nil : "a node was not restarted"
    case .create: return has("demo") ? nil : "the file is of another cluster"
    case .setUpDevice, .addNodeBesideDevice:
      if kind.addsNode, !has(address) { return "the file lacks the node" }
      let wanted = Device(isRunning: true, isEnabled: true, certificates: own.device.certificates)
      let isValid = wanted.certificates?.hasPrefix("\(Device.authority) demo") == true
      return has("device") && isValid && marks.allSatisfy { $0.device == wanted }
        ? nil : "the device is not set up"
    }
  }
}
