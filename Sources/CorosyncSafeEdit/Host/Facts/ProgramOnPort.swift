import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// A program that uses a UDP port of corosync.
package struct ProgramOnPort: Codable, Sendable, Hashable {
  let port: Int

  /// The process id; nil if only root can read it.
  var process: Int32?

  /// The name of the program; nil if it is not known.
  var program: String?

  /// Returns the programs other than corosync that use one of the ports on one of the addresses.
  static func others(at ports: [Int], on addresses: [IPAddress]) -> [ProgramOnPort] {
    // A rehearsal is this program's own test of the ports. Its process is known by its lock socket.
    let rehearsalLock = RehearsalLock.inode
    let sockets = tables.flatMap { Self.sockets(in: $0, at: ports, on: addresses) }
    // The sockets of corosync are quick to find; a search of all processes takes long.
    let ofCorosync = socketsOfCorosync
    // On a port that corosync has bound, other sockets evidently are not in its way.
    let boundPorts = Set(sockets.filter { ofCorosync.contains($0.inode) }.map(\.port))
    let foreign = sockets.filter { !boundPorts.contains($0.port) }
    if foreign.isEmpty { return [] }

    let table = ProcessTable()
    var inodes = Set(foreign.map(\.inode))
    if let rehearsalLock { inodes.insert(rehearsalLock) }
    let holders = holders(of: inodes, in: table)
    let rehearser = rehearsalLock.flatMap { holders[$0] }
    // Sockets may have been closed during the search, so the tables are read again.
    let stillOpen = Set(tables.flatMap(Self.sockets(in:)).map(\.inode))
    var programs: [ProgramOnPort] = []
    for socket in foreign where stillOpen.contains(socket.inode) {
      let holder = holders[socket.inode]
      // A rehearsal frees the ports within seconds.
      if holder != nil, holder == rehearser { continue }
      let program = holder.flatMap(table.name)
      if program == "corosync" { continue }
      programs.append(ProgramOnPort(port: socket.port, process: holder, program: program))
    }
    return programs
  }

  /// Searches all processes for those that have some sockets open; returns their ids by inode.
  private static func holders(of inodes: Set<UInt64>, in table: ProcessTable) -> [UInt64: Int32] {
    var holders: [UInt64: Int32] = [:]
    for process in table.processIDs() {
      for inode in table.sockets(of: process) where inodes.contains(inode) {
        holders[inode] = process
      }
    }
    return holders
  }

  /// The UDP ports that the running corosync has bound.
  static var portsOfCorosync: Set<Int> { Set(boundByCorosync.map(\.port)) }

  /// The addresses and ports of the running corosync's UDP sockets.
  static var boundByCorosync: [(address: IPAddress, port: Int)] {
    let own = socketsOfCorosync
    return tables.flatMap(sockets(in:)).filter { own.contains($0.inode) }
      .map { ($0.address, $0.port) }
  }

  private static var socketsOfCorosync: Set<UInt64> {
    Set(DaemonProcess.running().map { ProcessTable().sockets(of: $0.processID) } ?? [])
  }

  /// The tables of proc(5) with the UDP sockets of this machine.
  private static var tables: [String] {
    ["udp", "udp6"].map { name in
      let bytes = (try? FileReader.read("/proc/net/\(name)", limit: 1 << 24)) ?? []
      return String(decoding: bytes, as: UTF8.self)
    }
  }

  /// Returns the sockets in a table that block the ports.
  static func sockets(
    in table: String, at ports: [Int], on addresses: [IPAddress]
  ) -> [(port: Int, inode: UInt64)] {
    let blocking = sockets(in: table).filter { socket in
      let coversAddress = socket.address.isUnspecified || addresses.contains(socket.address)
      return coversAddress && ports.contains(socket.port)
    }
    return blocking.map { ($0.port, $0.inode) }
  }

  private static func sockets(in table: String) -> [(address: IPAddress, port: Int, inode: UInt64)]
  {
    table.split(separator: "\n").dropFirst().compactMap { line in
      let fields = line.split(separator: " ")
      // Field 1 is the local `ADDRESS:PORT` in hexadecimal, and field 9 is the inode.
      guard fields.count > 9, let colon = fields[1].lastIndex(of: ":"),
        let port = Int(fields[1][fields[1].index(after: colon)...], radix: 16),
        let address = address(fields[1][..<colon]), let inode = UInt64(fields[9])
      else { return nil }
      return (address, port, inode)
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
    guard words.count == 4 else { return nil }
    return .v6(words.reduce(0) { higherBits, word in higherBits << 32 | UInt128(word) })
  }
}

extension IPAddress {
  /// True if the address means all addresses of a machine.
  fileprivate var isUnspecified: Bool { self == .v4(0) || self == .v6(0) }
}
