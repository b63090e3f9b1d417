import CorosyncConf
import CorosyncStore
import MemoryFiles
import Synchronization
import SystemPackage

@testable import CorosyncSafeEdit

/// What a program reads about its machine: files, the daemon's process, pmxcfs and Pacemaker.
extension SimulatedProgram {
  private var own: Node { world.state.withLock { $0.nodes[node] } }

  var files: any FileSystem { SimulatedFiles(program: self) }

  var liveFile: String {
    (own.pmxcfs != nil && own.corosync.isRunning ? SimulatedPmxcfs.file : Node.file).string
  }

  func read(_ path: String) throws -> [UInt8] {
    guard let bytes = try files.contentIfPresent(of: FilePath(path)) else {
      throw Errno.noSuchFileOrDirectory
    }
    return bytes
  }

  func isExecutable(_ path: String) -> Bool { own.files.bytes(at: FilePath(path)) != nil }

  // MARK: corosync

  var daemonClient: (any ClusterRuntime)? { self }
  var fileOfRunningDaemon: FilePath? { own.corosync.isRunning ? Node.file : nil }

  func hostOfDaemon() -> HostOfDaemon {
    let daemon = own.corosync
    let sockets = (daemon.loaded?.links ?? [:]).compactMap { number, link in
      let port = link.port?.unsigned.map { Int($0) } ?? 5405 + Int(number.rawValue)
      return link.addresses[daemon.place].map { (address: $0, port: port) }
    }
    return HostOfDaemon(
      name: identity.host, clusterNameInPmxcfs: proxmoxMembers()?.clusterName,
      hasUsualKey: own.files.bytes(at: Node.key) != nil, socketsOfDaemon: sockets,
      deviceStatus: { nil })
  }

  /// The log of a simulated daemon does not say that.
  func hasHadQuorum(loggedWith settings: LogSettings) -> Bool? { nil }

  // MARK: Proxmox VE

  func pmxcfsState() -> PmxcfsState? {
    if world.state.withLock({ $0.isPmxcfsHung(node) }) {
      return world.state.withLock { $0.diagnostics(of: node).proxmox }
    }
    return separationFacts().pmxcfs
  }

  func proxmoxMembers() -> ProxmoxMembers? {
    let (state, name) = (pmxcfsState(), identity.host)
    guard let state, state.isMounted, state.isDead != true else { return nil }
    let daemon = own.corosync
    var cluster = ""
    if own.pmxcfs?.mode == .clustered, daemon.isRunning, let clusterName = daemon.loaded?.name {
      let quorate = world.state.withLock { $0.hasQuorum(node) } ? 1 : 0
      cluster = #", "cluster": {"name": "\#(clusterName)", "quorate": \#(quorate)}"#
    }
    return ProxmoxMembers(Array(#"{"nodename": "\#(name)"\#(cluster)}"#.utf8))
  }

  func pmxcfsGroups() -> PmxcfsGroups {
    world.state.withLock { state in
      let joined = state.nodes[node].corosync.members.sorted().filter {
        state.nodes[$0].pmxcfs?.mode == .clustered
      }
      func lines(_ members: [Int]) -> String {
        members.map { "\t815 \(state.place(of: $0) + 1)\n" }.joined()
      }
      let working = joined.filter { !state.isPmxcfsHung($0) }
      return PmxcfsGroups(
        listing: "pve_kvstore_v1\n\(lines(joined))pve_dcdb_v1\n\(lines(working))")
    }
  }

  // MARK: Pacemaker

  func workloadFiles() -> WorkloadFileReader? {
    world.state.withLock { $0.nodes[node].workloadRoot }.map { WorkloadFileReader(root: $0.string) }
  }

  func pacemakerFacts() -> PacemakerFacts? { world.state.withLock { $0.pacemakerFacts(on: node) } }

  func putPacemakerKey(_ key: [UInt8]) throws {
    try call("write the key", writes: true) {
      $0.nodes[node].files.put(PacemakerFacts.keyPath, key)
    }
  }
}
