import MemoryFiles
import SystemPackage

/// The parts of all machines that a repair can change, at one moment.
struct RepairInventory {
  struct Machine: Equatable {
    let file: [UInt8]?
    let key: [UInt8]?
    let sharedFile: [UInt8]?
    let serviceCalls: Int
    let reloads: Int
  }

  let machines: [Machine]

  init(_ state: World.State) {
    machines = state.nodes.map { node in
      Machine(
        file: node.files.bytes(at: Node.file), key: node.files.bytes(at: Node.key),
        sharedFile: node.pmxcfs?.content,
        serviceCalls: state.site?.witness.serviceCalls[node.number] ?? 0,
        reloads: node.corosync.reloads)
    }
  }

  /// Names the first machine that differs from an earlier moment; nil if none does.
  func change(since earlier: RepairInventory) -> String? {
    machines.indices.first { machines[$0] != earlier.machines[$0] }.map(Site.name)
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
