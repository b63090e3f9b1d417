import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials
import MemoryFiles
import Synchronization
import SystemPackage

@testable import CorosyncSafeEdit

/// What a program finds on a machine of a broken cluster.
extension SimulatedProgram {
  var daemon: (any ClusterRuntime)? {
    world.state.withLock { $0.nodes[node].corosync.isRunning } ? self : nil
  }

  func hasChangedSinceDaemonStart(_ path: String) -> Bool {
    let own = world.state.withLock { $0.nodes[node] }
    guard let status = try? own.files.status(at: FilePath(path)) else { return true }
    return status.modified > .seconds(own.corosync.diskTimeAtStart)
  }

  func changeTime(of path: String) -> Duration? {
    try? world.state.withLock { $0.nodes[node].files }.status(at: FilePath(path)).modified
  }

  func hasRoute(to address: IPAddress) -> Bool {
    world.state.withLock { $0.site?.machines[node].hasRoute(to: address) } ?? true
  }

  /// Returns the machine that ssh reaches, or this one without a target; nil if none answers.
  func machine(at target: SSHTarget?) -> Int? {
    guard let target else { return node }
    return world.state.withLock { $0.site?.machine(at: target.host, from: node) }
  }

  /// Returns the basic facts; `state` is nil if no daemon answers.
  func reportOfSite(_ state: ClusterState?) -> MachineState {
    let folder = JobFolder(in: stateDirectory(at: nil), clock: self)
    let job = try? folder.unfinishedJob(besides: nil)
    let addresses = addresses
    let hostName = identity.host
    return world.state.withLock { world in
      let own = world.nodes[node]
      let unplugged = world.site?.machines[node].nics.filter { !$0.hasCable || !$0.isUp }
        .flatMap(\.addresses)
      return MachineState(
        hostName: hostName,
        addresses: addresses.map(\.description),
        unplugged: (unplugged ?? []).map(\.description), path: Node.file.string,
        file: own.files.bytes(at: Node.file).map { Data($0) }, keyFile: world.keyReport(of: own),
        hasCorosync: true, isRunning: own.corosync.isRunning,
        cluster: state.map {
          MachineState.CurrentCluster(name: own.corosync.loaded?.name, state: $0)
        },
        diskFault: own.diskFault.map { "/etc/corosync: \($0)" }, needsSudo: false, job: job,
        pacemaker: world.pacemakerFacts(on: node),
        daemonStart: own.corosync.isRunning ? "\(own.corosync.start)" : nil)
    }
  }
}

extension World.State {
  /// The key file that a node's file names, even if it is missing; otherwise the usual one.
  fileprivate func keyReport(of node: Node) -> KeyFileReport? {
    let content = node.content
    let named = results.value(for: content) { Configuration(Document(content)).keyPath }
    if let key = node.files.bytes(at: named.map { FilePath($0) } ?? Node.key) {
      return KeyFileReport(named ?? Node.key.string, bytes: key)
    }
    let fault = "\(Errno.noSuchFileOrDirectory)"
    return named.map {
      KeyFileReport(path: $0, checksum: nil, size: 0, permissions: 0, fault: fault)
    }
  }
}
