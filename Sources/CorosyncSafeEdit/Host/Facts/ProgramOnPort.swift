import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import Glibc
import SystemPackage

/// A program that uses a UDP port of corosync.
package struct ProgramOnPort: Codable, Sendable, Hashable {
  let port: Int

  /// The process id; nil if only root can read it.
  var process: Int32?

  /// The name of the program; nil if it is not known.
  var program: String?

  /// Returns the programs other than corosync that use one of the ports on one of the addresses.
  static func others(at ports: [Int], on addresses: [IPAddress]) -> [ProgramOnPort] {
    let sockets = ["udp", "udp6"].flatMap { name in
      let bytes = (try? FileContent.read("/proc/net/\(name)", limit: 1 << 24)) ?? []
      return Self.sockets(in: String(decoding: bytes, as: UTF8.self), at: ports, on: addresses)
    }
    // The sockets of corosync are quick to find; a search of all processes takes long.
    let own = DaemonProcess.running().map { Self.sockets(of: $0.processID) } ?? []
    // If corosync has a port, the other sockets there have not kept it out.
    let bound = Set(sockets.filter { own.contains($0.inode) }.map(\.port))
    let foreign = sockets.filter { !bound.contains($0.port) }
    if foreign.isEmpty { return [] }
    let holders = processes(with: Set(foreign.map(\.inode)))
    return foreign.compactMap { socket in
      let holder = holders[socket.inode]
      if holder?.program == "corosync" { return nil }
      return ProgramOnPort(port: socket.port, process: holder?.process, program: holder?.program)
    }
  }

  /// Returns the sockets in a table of proc(5) that block the ports.
  static func sockets(
    in table: String, at ports: [Int], on addresses: [IPAddress]
  ) -> [(port: Int, inode: UInt64)] {
    table.split(separator: "\n").dropFirst().compactMap { line in
      let fields = line.split(separator: " ")
      guard fields.count > 9, let colon = fields[1].lastIndex(of: ":"),
        let port = Int(fields[1][fields[1].index(after: colon)...], radix: 16),
        ports.contains(port),
        let address = address(fields[1][..<colon]),
        address.isUnspecified || addresses.contains(address), let inode = UInt64(fields[9])
      else { return nil }
      return (port, inode)
    }
  }

  /// Parses an address of the table: 32-bit numbers in the byte order of this machine.
  private static func address(_ digits: Substring) -> IPAddress? {
    var words: [UInt32] = []
    var rest = digits
    while !rest.isEmpty {
      guard let word = UInt32(rest.prefix(8), radix: 16) else { return nil }
      words.append(UInt32(bigEndian: word))
      rest = rest.dropFirst(8)
    }
    if words.count == 1 { return .v4(words[0]) }
    return words.count == 4 ? .v6(words.reduce(0) { $0 << 32 | UInt128($1) }) : nil
  }

  private static func processes(
    with inodes: Set<UInt64>
  ) -> [UInt64: (process: Int32, program: String?)] {
    var found: [UInt64: (process: Int32, program: String?)] = [:]
    for name in (try? LocalFileSystem().names(in: "/proc")) ?? [] {
      guard let id = Int32(name.string) else { continue }
      for inode in sockets(of: id) where inodes.contains(inode) {
        let program = try? FileContent.read("/proc/\(id)/comm", limit: 64)
        found[inode] = (
          id, program.map { String(decoding: $0.filter { $0 != 0x0A }, as: UTF8.self) }
        )
      }
    }
    return found
  }

  /// Returns the inodes of a process's open sockets; empty if they can't be read.
  private static func sockets(of process: Int32) -> Set<UInt64> {
    guard let folder = opendir("/proc/\(process)/fd") else { return [] }
    defer { closedir(folder) }
    var inodes: Set<UInt64> = []
    while let entry = readdir(folder) {
      let inode = withUnsafeTemporaryAllocation(of: CChar.self, capacity: 64) { buffer -> UInt64? in
        guard let text = buffer.baseAddress else { return nil }
        let count = withUnsafePointer(to: &entry.pointee.d_name) { name in
          name.withMemoryRebound(to: CChar.self, capacity: 256) {
            readlinkat(dirfd(folder), $0, text, 63)
          }
        }
        // The text has the form `socket:[4711]`.
        guard count > 8, strncmp(text, "socket:[", 8) == 0 else { return nil }
        text[count] = 0
        return UInt64(strtoull(text + 8, nil, 10))
      }
      if let inode { inodes.insert(inode) }
    }
    return inodes
  }
}

extension IPAddress {
  /// True if the address means all addresses of a machine.
  fileprivate var isUnspecified: Bool { self == .v4(0) || self == .v6(0) }
}
