import CorosyncStore
import FoundationEssentials
import MemoryFiles
import Synchronization
import SystemPackage

@testable import CorosyncSafeEdit

extension SimulatedProgram {
  func separationFacts() -> SeparationFacts {
    guard let pmxcfs = world.state.withLock({ $0.nodes[node].pmxcfs }) else {
      return SeparationFacts()
    }
    var facts = pmxcfs.facts
    facts.clusterID = pmxcfs.clusterID
    facts.pmxcfs = PmxcfsState(
      isMounted: pmxcfs.mode != .stopped, localProcess: pmxcfs.mode == .forcedLocal ? 815 : nil,
      file: pmxcfs.files.bytes(at: SimulatedPmxcfs.file).map { Data($0) },
      isStandalone: pmxcfs.mode == .standalone)
    return facts
  }

  func perform(_ task: PmxcfsTask) throws {
    try call("pmxcfs", writes: false) { state in
      let mode = try state.beginOperationOfPmxcfs(on: node)
      switch task {
      case .copyDatabase(let path): state.nodes[node].files.put(path, Array("database".utf8))
      case .startLocal:
        guard mode == .stopped else { throw NodeRefusal("unable to acquire pmxcfs lock") }
        try state.requireEmptyMountPoint(on: node)
        state.nodes[node].pmxcfs?.mode = .forcedLocal
      case .stopLocal: if mode == .forcedLocal { state.nodes[node].pmxcfs?.mode = .stopped }
      }
    }
  }
}

extension World.State {
  /// Returns the mode of a node's pmxcfs; throws if the machine loses its power at this operation.
  fileprivate mutating func beginOperationOfPmxcfs(on node: Int) throws -> SimulatedPmxcfs.Mode? {
    nodes[node].pmxcfs?.operationsUntilCrash -= 1
    guard nodes[node].pmxcfs?.operationsUntilCrash == 0 else { return nodes[node].pmxcfs?.mode }
    losePower(node)
    schedule(.mend(.powerLoss, node: node), after: .seconds(30))
    throw Errno.noSuchProcess
  }

  fileprivate func requireEmptyMountPoint(on node: Int) throws {
    let strayFiles = nodes[node].pmxcfs?.facts.strayFiles ?? []
    guard strayFiles.isEmpty else { throw NodeRefusal("fuse: mountpoint is not empty") }
  }

  /// Starts or stops the service pve-cluster, which knows nothing of a `pmxcfs -l`.
  mutating func performOnPveCluster(_ action: SystemService.Action, on node: Int) throws {
    switch (action, try beginOperationOfPmxcfs(on: node)) {
    case (.start, .forcedLocal): throw NodeRefusal("unable to acquire pmxcfs lock")
    case (.start, .stopped):
      try requireEmptyMountPoint(on: node)
      startPmxcfs(on: node)
    case (.stop, .clustered), (.stop, .standalone): nodes[node].pmxcfs?.mode = .stopped
    default: break
    }
  }

  /// Starts pmxcfs, which joins a cluster only if its database has a corosync.conf.
  mutating func startPmxcfs(on node: Int) {
    guard let pmxcfs = nodes[node].pmxcfs else { return }
    nodes[node].pmxcfs?.mode = pmxcfs.content.isEmpty ? .standalone : .clustered
    if pmxcfs.content.isEmpty, pmxcfs.clusterID == nil {
      pmxcfs.files.put(SimulatedPmxcfs.clusterID, Array("node\(node + 1)".utf8))
    }
    updateCopy(node)
  }
}
