import CorosyncConf
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncSafeEdit
@testable import CorosyncStore

/// The steps that bring the simulated machines into the state of a ``BrokenCluster``.
extension World {
  /// Lets the mishaps happen, and waits until the daemons have formed their memberships.
  func suffer(_ cluster: BrokenCluster, isReversed: Bool = false, director: Int) {
    var files = BrokenFiles(cluster, isReversed: isReversed)
    state.withLock { $0.startHealthy(cluster, files) }
    if let past = cluster.past {
      wait(director, for: .time(now + .seconds(10)))
      live(through: past, cluster, files, director: director)
      files.rightKey = state.withLock { $0.nodes[0].files.bytes(at: Node.key) ?? [] }
      state.withLock { $0.loadLastChange(cluster, files) }
    }
    wait(director, for: .time(now + .seconds(10)))
    state.withLock { $0.damageNetworkAndStop(cluster) }
    wait(director, for: .time(now + .seconds(10)))
    state.withLock { $0.restart(cluster, files) }
    wait(director, for: .time(now + .seconds(20)))
    state.withLock { state in
      state.damageFiles(cluster, files)
      state.restartLossJudge()
    }
  }

  /// Runs the real command of a past; without `config_version`, the next reload makes the change.
  private func live(
    through past: BrokenCluster.Past, _ cluster: BrokenCluster, _ files: BrokenFiles, director: Int
  ) {
    state.withLock { state in
      state.isPunctual = true
      state.oversleep = .seconds(2)
      if past == .nodeRemoved { state.stopCorosync(state.nodes.count - 1, "it is removed") }
    }
    wait(director, for: .time(now + .seconds(10)))
    guard cluster.hasVersions else { return }
    start("\(past)", on: 0) { [self] number in
      let program = SimulatedProgram(world: self, number: number, node: 0)
      let isDone = Result {
        if past == .keyRenewed { return try program.renewKey() }
        return try program.change(to: files.texts.afterPast)
      }
      precondition((try? isDone.get()) == true, "\(isDone) in \(cluster)")
    }
    wait(director, for: .quiet(until: now + .seconds(900)))
  }
}

/// The changes of a cluster's past; they return true for success.
extension SimulatedProgram {
  fileprivate func renewKey() throws -> Bool {
    let request = EditRequest(.operations([]), command: "corosync-edit key renew", user: 0)
    let options = EditOptions(reachingFrom: self)
    let job = try JobRunner(on: self, for: request, options, SilentObserver()).prepare(.renewKey)
    return try job.run().result == .done
  }

  fileprivate func change(to text: String) throws -> Bool {
    let editor = try live(command: "corosync-edit", needsCluster: true)
      .editor(EditOptions(reachingFrom: self), observer: Person(world: world))
    let base = try editor.store.read().bytes
    let request = EditRequest(.candidate(Array(text.utf8), base: base), command: "edit", user: 0)
    return try editor.apply(request, allowing: .steps).file?.isSuccess == true
  }
}

/// The bytes of the files and keys of a broken cluster.
private struct BrokenFiles {
  let texts: BrokenCluster.Texts
  let isReversed: Bool
  var rightKey = BrokenCluster.rightKey

  init(_ cluster: BrokenCluster, isReversed: Bool) {
    self.isReversed = isReversed
    let nodes = cluster.machines.indices.map { node in
      let keys =
        ["name: \(Site.name(of: node, isReversed: isReversed))", "nodeid: \(node + 1)"]
        + (0..<cluster.linkCount).map { "ring\($0)_addr: \(Networks.address(of: node, in: $0))" }
      return "  node {\n\(keys.map { "    \($0)\n" }.joined())  }\n"
    }
    let base = """
      totem {
        version: 2
        cluster_name: \(Site.clusterName)
        transport: knet
        config_version: 1
        crypto_cipher: aes256
        crypto_hash: sha256
      }
      quorum {
        provider: corosync_votequorum
      }
      nodelist {
      \((isReversed ? nodes.reversed() : nodes).joined())}

      """
    texts = cluster.texts(
      from: base, deviceHost: Site.deviceHost, formerNetwork: "10.0.\(Networks.new).")
  }

  func bytes(of content: BrokenCluster.Content?, on node: Int) -> [UInt8]? {
    content.map { Array(texts.text(of: $0, on: node).utf8) }
  }

  /// The bytes are chosen so that their Base64 has no slash, which JSON would escape.
  func bytes(of key: BrokenCluster.Key, on node: Int) -> [UInt8]? {
    switch key {
    case .right: rightKey
    case .other: BrokenCluster.otherKey(of: node)
    case .retired: BrokenCluster.rightKey
    case .new: Array(repeating: 0x61, count: 256)
    case .missing: nil
    }
  }
}

extension World.State {
  fileprivate mutating func startHealthy(_ cluster: BrokenCluster, _ files: BrokenFiles) {
    networks = Networks()
    let used = Array(0..<cluster.linkCount) + (cluster.past == .linkMoved ? [Networks.new] : [])
    site = Site(
      machines: nodes.indices.map { node in
        Site.Machine(
          managementAddress: IPAddress("192.168.0.\(node + 1)"),
          nics: used.map { Site.NIC(addresses: .of(node, on: $0, .old)) },
          hosts: files.texts.hosts, isRemoved: cluster.machines[node].isRemoved)
      }, freezesResources: cluster.freezesResources, isReversed: files.isReversed)
    for (node, machine) in cluster.machines.enumerated() {
      put(
        files.bytes(of: cluster.past == nil ? machine.reloadedContent : .ancestor, on: node),
        at: Node.file, on: node)
      put(files.bytes(of: .right, on: node), at: Node.key, on: node)
      startCorosync(node)
      // The versions have come apart in a reload, after the nodes had met.
      nodes[node].corosync.hasMet = true
      nodes[node].device.isEnabled = cluster.hasDevice
      nodes[node].device.isRunning = cluster.hasDevice
      if cluster.hasPacemaker { nodes[node].pacemaker = SimulatedPacemaker(isRunning: true) }
    }
  }

  fileprivate mutating func loadLastChange(_ cluster: BrokenCluster, _ files: BrokenFiles) {
    // What follows must not depend on the number of calls in the past.
    random = SplitMix64(seed: cluster.seed)
    for (node, machine) in cluster.machines.enumerated() where !machine.isRemoved {
      put(files.bytes(of: machine.reloadedContent, on: node), at: Node.file, on: node)
    }
    reload(from: 0)
  }

  fileprivate mutating func damageNetworkAndStop(_ cluster: BrokenCluster) {
    site?.filters = cluster.filters
    site?.isDeviceHostDown = cluster.isDeviceHostDown
    if cluster.isDeviceHostDown { site?.deviceChoice = [] }
    for (node, machine) in cluster.machines.enumerated() {
      site?.machines[node].hasSSH = machine.hasSSH
      site?.machines[node].cloneOf = machine.cloneOf
      site?.machines[node].isDead = machine.isDead
      site?.machines[node].hasCertificates = machine.hasCertificates
      if machine.disabledService == .corosync || machine.cloneOf != nil || machine.isRemoved {
        nodes[node].isEnabled = false
      }
      if !nodes[node].isEnabled || machine.disabledService == .pacemaker {
        nodes[node].pacemaker?.isEnabled = false
      }
      for (link, state) in machine.links.enumerated() {
        let addresses: [IPAddress] = .of(node, on: link, state == .moved ? .new : cluster.addresses)
        site?.machines[node].nics[link] = Site.NIC(
          addresses: state == .addressLost ? [] : addresses, hasCable: state != .cableCut,
          isUp: state != .interfaceDown, hasRoute: state != .routeLost,
          lostAddresses: state == .addressLost ? addresses : [])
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
      if cluster.areKeysTouched, let key = nodes[node].files.bytes(at: Node.key) {
        nodes[node].files.put(Node.key, key, permissions: 0o400)
      }
      if machine.isDeviceStopped || !machine.hasCertificates {
        nodes[node].device.isRunning = false
      }
      if cluster.isNameServerDead {
        site?.machines[node].namesInDNS = Set(files.texts.hosts.keys)
        site?.machines[node].nameServer = .dead
      }
      var shared = machine.isRemoved ? .ancestor : cluster.sharedFile
      if allegiance(of: node) == .stranger { shared = .foreign }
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

  static func otherKey(of node: Int) -> [UInt8] { Array(repeating: 0x41 + UInt8(node), count: 256) }
}
