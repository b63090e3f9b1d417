import CorosyncConf
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncStore

/// The steps that bring the simulated machines into the state of a ``BrokenCluster``.
extension World {
  /// Lets the mishaps happen, and waits until the daemons have formed their memberships.
  func suffer(_ cluster: BrokenCluster, director: Int) {
    let files = BrokenFiles(cluster)
    state.withLock { $0.startHealthy(cluster, files) }
    wait(director, for: .time(now + .seconds(10)))
    state.withLock { $0.damageNetworkAndStop(cluster) }
    wait(director, for: .time(now + .seconds(10)))
    state.withLock { $0.restart(cluster, files) }
    wait(director, for: .time(now + .seconds(20)))
    state.withLock { $0.damageFiles(cluster, files) }
  }
}

/// The bytes of the files and keys of a broken cluster.
private struct BrokenFiles {
  private let texts: BrokenCluster.Texts

  init(_ cluster: BrokenCluster) {
    var base = Simulation.content(nodes: cluster.machines.count)
      .replacing("  token: 3000\n", with: "")
      .replacing("cipher: none", with: "cipher: aes256")
      .replacing("hash: none", with: "hash: sha256")
    for node in cluster.machines.indices where cluster.linkCount > 1 {
      let first = "ring0_addr: \(Networks.address(of: node, in: 0))\n"
      base.replace(first, with: "\(first)    ring1_addr: \(Networks.address(of: node, in: 1))\n")
    }
    texts = cluster.texts(from: base, deviceHost: Site.deviceHost)
  }

  func bytes(of content: BrokenCluster.Content?, on node: Int) -> [UInt8]? {
    content.map { Array(texts.text(of: $0, on: node).utf8) }
  }

  /// The bytes are chosen so that their Base64 has no slash, which JSON would escape.
  func bytes(of key: BrokenCluster.Key, on node: Int) -> [UInt8]? {
    switch key {
    case .right: BrokenCluster.rightKey
    case .other: Array(repeating: 0x41 + UInt8(node), count: 256)
    case .missing: nil
    }
  }
}

extension World.State {
  fileprivate mutating func startHealthy(_ cluster: BrokenCluster, _ files: BrokenFiles) {
    networks = Networks()
    site = Site(
      machines: nodes.indices.map { node in
        Site.Machine(
          managementAddress: IPAddress("192.168.0.\(node + 1)"),
          nics: (0..<cluster.linkCount).map { Site.NIC(addresses: .of(node, on: $0, .old)) })
      })
    for (node, machine) in cluster.machines.enumerated() {
      put(files.bytes(of: machine.reloadedContent, on: node), at: Node.file, on: node)
      put(files.bytes(of: .right, on: node), at: Node.key, on: node)
      startCorosync(node)
      // The versions have come apart in a reload, after the nodes had met.
      nodes[node].corosync.hasMet = true
      nodes[node].device.isEnabled = cluster.hasDevice
      nodes[node].device.isRunning = cluster.hasDevice
      if cluster.hasPacemaker { nodes[node].pacemaker = SimulatedPacemaker(isRunning: true) }
    }
  }

  fileprivate mutating func damageNetworkAndStop(_ cluster: BrokenCluster) {
    for (node, machine) in cluster.machines.enumerated() {
      site?.machines[node].hasSSH = machine.hasSSH
      site?.machines[node].nics = machine.links.enumerated().map { link, state in
        Site.NIC(
          addresses: state == .addressLost ? [] : .of(node, on: link, cluster.addresses),
          hasCable: state != .cableCut)
      }
      if !machine.keepsRunning { stopCorosync(node, "a mishap") }
    }
    schedule(.gather, after: .seconds(8))
  }

  fileprivate mutating func restart(_ cluster: BrokenCluster, _ files: BrokenFiles) {
    for (node, machine) in cluster.machines.enumerated() where !machine.keepsRunning {
      guard let content = files.bytes(of: machine.runs, on: node) else { continue }
      put(content, at: Node.file, on: node)
      put(files.bytes(of: machine.runningKey, on: node), at: Node.key, on: node)
      startCorosync(node)
      nodes[node].device.isRunning = cluster.hasDevice && runsCluster(node)
    }
  }

  fileprivate mutating func damageFiles(_ cluster: BrokenCluster, _ files: BrokenFiles) {
    for (node, machine) in cluster.machines.enumerated() {
      put(files.bytes(of: machine.file, on: node), at: Node.file, on: node)
      put(files.bytes(of: machine.key, on: node), at: Node.key, on: node)
      if machine.isDeviceStopped { nodes[node].device.isRunning = false }
      let shared = allegiance(of: node) == .stranger ? .foreign : cluster.sharedFile
      if cluster.isOnPmxcfs, let shared = files.bytes(of: shared, on: node) {
        nodes[node].pmxcfs = SimulatedPmxcfs(on: nodes[node])
        nodes[node].pmxcfs?.files.put(SimulatedPmxcfs.file, shared)
      }
    }
    observeQuorum()
  }

  /// Writes or removes a file for good, and leaves it untouched if it has these bytes.
  private func put(_ bytes: [UInt8]?, at path: FilePath, on node: Int) {
    let files = nodes[node].files
    guard files.bytes(at: path) != bytes else { return }
    if let bytes { return files.put(path, bytes, permissions: path == Node.key ? 0o400 : 0o644) }
    try? files.removeFile(path)
    try? files.synchronizeDirectory(path.removingLastComponent())
  }
}

extension [IPAddress] {
  fileprivate static func of(_ node: Int, on link: Int, _ kind: BrokenCluster.Addresses) -> Self {
    let old = Networks.address(of: node, in: link)
    let new = BrokenCluster.Texts.newAddress(for: old)
    let texts =
      switch kind {
      case .old: [old]
      case .oldAndNew: [old, new]
      case .new: [new]
      }
    return texts.compactMap { IPAddress($0) }
  }
}

extension BrokenCluster {
  static let rightKey = [UInt8](repeating: 0xAA, count: 256)
}
