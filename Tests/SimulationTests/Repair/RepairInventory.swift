import MemoryFiles
import SystemPackage

/// The parts of all machines that a repair can change, at one moment.
struct RepairInventory {
  struct Machine: Equatable {
    let file: [UInt8]?
    let key: [UInt8]?
    let sharedFile: [UInt8]?
  }

  /// The services of a machine; a daemon that starts and exits again leaves them as they were.
  private struct Services: Equatable {
    /// The number of the running daemon's start; nil if none runs.
    let start: Int?
    let reloads: Int
    let isEnabled: Bool
    let device: Device
    let pacemaker: SimulatedPacemaker?
  }

  let machines: [Machine]
  private let services: [Services]

  init(_ state: World.State) {
    machines = state.nodes.map { node in
      Machine(
        file: node.files.bytes(at: Node.file), key: node.files.bytes(at: Node.key),
        sharedFile: node.pmxcfs?.content)
    }
    services = state.nodes.map { node in
      Services(
        start: node.corosync.isRunning ? node.corosync.start : nil,
        reloads: node.corosync.isRunning ? node.corosync.reloads : 0,
        isEnabled: node.isEnabled, device: node.device, pacemaker: node.pacemaker)
    }
  }

  /// Names the first machine that differs from an earlier moment; nil if none does.
  func change(since earlier: RepairInventory) -> String? {
    machines.indices.first {
      machines[$0] != earlier.machines[$0] || services[$0] != earlier.services[$0]
    }.map(Site.name)
  }
}

extension Node {
  /// True if some file on the machine has exactly these bytes.
  func has(_ bytes: [UInt8]) -> Bool {
    func isIn(_ path: FilePath, of disk: MemoryFileSystem) -> Bool {
      disk.bytes(at: path) == bytes
        || disk.list(path).contains { isIn(path.appending($0), of: disk) }
    }
    return isIn("/", of: files) || pmxcfs.map { isIn("/", of: $0.files) } == true
  }
}
