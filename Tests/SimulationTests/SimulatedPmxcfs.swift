import CorosyncConf
import CorosyncStore
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncSafeEdit

/// The cluster file system of one node of Proxmox VE, which behaves as the real one was seen to.
struct SimulatedPmxcfs {
  enum Mode {
    case clustered, stopped
    /// It was started with `-l`, and is writable whatever its database has.
    case forcedLocal
    /// It was started without a corosync.conf in its database, and is writable.
    case standalone
  }

  static let root: FilePath = "/etc/pve"
  static let file = root.appending("corosync.conf")
  static let clusterID = root.appending("cluster-id")
  static let lock = root.appending("priv/lock/file-corosync_conf")

  /// The files, which survive a power failure.
  let files = MemoryFileSystem(recordsCalls: false)

  var mode = Mode.clustered

  /// What the node shares with the others.
  var facts = SeparationFacts()

  /// The number of starts, stops and backups of pmxcfs up to the one at which the power fails.
  var operationsUntilCrash = Int.max

  /// The number of changes that the files have had; when nodes meet, the highest one wins.
  var changes = 0

  /// The time until which it synchronizes, and refuses changes.
  var busyUntil: Time = 0

  /// The time at which the lock was taken.
  var lockTime: Time = 0

  /// Mounts the file system on a node, with the node's file in it.
  init(on node: Node) {
    // A handle must not be taken for one of the node's disk.
    files.state.withLock { $0.nextHandle = 1 << 24 }
    files.put(Self.file, node.content)
    node.files.put(Pmxcfs.database, [])
    node.files.put(
      "/proc/self/mountinfo", Array("2 1 0:9 / /etc/pve rw - fuse /dev/fuse rw\n".utf8))
  }

  var content: [UInt8] { files.bytes(at: Self.file) ?? [] }

  var clusterID: String? {
    files.bytes(at: Self.clusterID).map { String(decoding: $0, as: UTF8.self) }
  }

  /// Makes a folder equal to that of another node.
  fileprivate func copy(_ folder: FilePath, from source: MemoryFileSystem) {
    let wanted = source.list(folder)
    let own = files.list(folder)
    for name in own where !wanted.contains(name) { remove(FilePath(folder.string + "/" + name)) }
    for name in wanted {
      let path = FilePath(folder.string + "/" + name)
      if (try? source.status(at: path))?.kind == .directory {
        if !own.contains(name) { files.putDirectory(path) }
        copy(path, from: source)
      } else if let bytes = source.bytes(at: path), bytes != files.bytes(at: path) {
        files.put(path, bytes)
      }
    }
  }

  private func remove(_ path: FilePath) {
    for name in files.list(path) { remove(FilePath(path.string + "/" + name)) }
    if (try? files.removeFile(path)) == nil { try? files.removeDirectory(path) }
  }
}

extension World.State {
  mutating func installProxmox() {
    watchdog = Watchdog()
    for node in nodes { nodes[node.number].pmxcfs = SimulatedPmxcfs(on: node) }
  }

  /// Returns the error with which pmxcfs refuses a change on a node; nil if it takes it.
  func pmxcfsRefusal(on node: Int) -> Errno? {
    switch nodes[node].pmxcfs?.mode {
    case .forcedLocal, .standalone: return nil
    case .stopped: return .permissionDenied
    case .clustered, nil: break
    }
    guard hasQuorum(node) else { return .permissionDenied }
    return isWhole(node) && nodes[node].pmxcfs?.busyUntil ?? 0 <= now ? nil : .resourceBusy
  }

  /// Returns the same for a change at a path; only `pmxcfs -l` gives up the cluster ID.
  func pmxcfsRefusal(on node: Int, at path: FilePath) -> Errno? {
    let isProtected = path == SimulatedPmxcfs.clusterID && nodes[node].pmxcfs?.mode != .forcedLocal
    return isProtected ? .permissionDenied : pmxcfsRefusal(on: node)
  }

  /// Gives the members a change that a node has just made at a path.
  mutating func spreadChange(of path: FilePath, from node: Int) {
    guard let source = nodes[node].pmxcfs else { return }
    guard source.mode == .clustered else {
      nodes[node].pmxcfs?.changes += 1
      return
    }
    for member in nodes[node].corosync.members.sorted() {
      nodes[member].pmxcfs?.changes = source.changes + 1
      if path == SimulatedPmxcfs.lock { nodes[member].pmxcfs?.lockTime = now }
      if member != node { nodes[member].pmxcfs?.copy(SimulatedPmxcfs.root, from: source.files) }
      guard path == SimulatedPmxcfs.file else { continue }
      if member != node {
        schedule(.updateCopy(member), after: delay(500...20_000, orUpTo: .seconds(4)))
      } else if updateCopy(node) {
        schedule(.reload(node), after: .seconds(1))
      }
    }
  }

  /// Removes the lock if it is over two minutes old.
  mutating func expireLock(on node: Int) {
    guard let pmxcfs = nodes[node].pmxcfs, now - pmxcfs.lockTime > .seconds(120),
      pmxcfsRefusal(on: node) == nil,
      (try? pmxcfs.files.removeDirectory(SimulatedPmxcfs.lock)) != nil
    else { return }
    tell("the lock expires")
    spreadChange(of: SimulatedPmxcfs.lock, from: node)
  }

  /// Gives the nodes of a new membership the newest files that one of them has.
  mutating func synchronizePmxcfs(of group: Set<Int>) {
    let members = group.sorted().filter { nodes[$0].pmxcfs?.mode == .clustered }
    guard let newest = members.compactMap({ nodes[$0].pmxcfs }).max(by: { $0.changes < $1.changes })
    else { return }
    let end = now + random.number(0...(.seconds(2)))
    for member in members {
      nodes[member].pmxcfs?.copy(SimulatedPmxcfs.root, from: newest.files)
      nodes[member].pmxcfs?.changes = newest.changes
      nodes[member].pmxcfs?.lockTime = newest.lockTime
      nodes[member].pmxcfs?.busyUntil = end
      updateCopy(member)
    }
  }

  /// The version that pmxcfs finds in a text, even in one that corosync refuses; nil for none.
  private func versionForPmxcfs(of bytes: [UInt8]) -> UInt64? {
    if let version = load(bytes)?.version { return version == 0 ? nil : version }
    guard let key = bytes.firstRange(of: "config_version: ".utf8) else { return nil }
    return UInt64(String(decoding: bytes[key.upperBound...], as: UTF8.self).prefix { $0.isNumber })
  }

  /// Replaces a node's own copy with the shared file, unless it has a higher version; returns true if
  /// it did.
  @discardableResult
  mutating func updateCopy(_ node: Int) -> Bool {
    guard nodes[node].isUp, nodes[node].pmxcfs?.mode == .clustered, !isPmxcfsHung(node),
      let shared = nodes[node].pmxcfs?.content, shared != nodes[node].content,
      let version = versionForPmxcfs(of: shared),
      version >= versionForPmxcfs(of: nodes[node].content) ?? 0
    else { return false }
    guard nodes[node].diskFault == nil else {
      schedule(.updateCopy(node), after: .seconds(3))
      return false
    }
    tell("pmxcfs writes version \(version) on \(node + 1)")
    nodes[node].files.put(Node.file, shared)
    return true
  }
}
