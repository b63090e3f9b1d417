import CorosyncConf
import Glibc

/// Asks who has IPv6 addresses on the network of one interface, as ``ARPListener`` does for IPv4.
///
/// Source: RFC 4861, sections 4.3 and 4.4.
final class NeighborSolicitor {
  private static let solicitation: UInt8 = 135
  private static let advertisement: UInt8 = 136

  /// The prefix `ff02::1:ff00:0/104`, which the last 24 bits of an address complete to its group.
  private static let solicitedNodes: UInt128 = 0xFF02_0000_0000_0000_0000_0001_FF00_0000

  private let socket: Int32
  private let hardwareAddress: [UInt8]

  /// The addresses for which a device has answered.
  private(set) var neighbors: Set<IPAddress> = []

  /// Prepares the questions; nil if the interface is not Ethernet, or if this process may not ask.
  init?(on interface: NetworkInterface, own address: IPAddress) {
    let parts = interface.hardwareAddress?.split(separator: ":") ?? []
    let bytes = parts.compactMap { UInt8($0, radix: 16) }
    guard case .v6 = address, bytes.contains(where: { $0 != 0 }) else { return nil }
    hardwareAddress = bytes
    let type = Int32(SOCK_RAW.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue)
    socket = Glibc.socket(AF_INET6, type, Int32(IPPROTO_ICMPV6))
    // Receivers drop a solicitation with any other hop limit.
    guard address.withSocketAddress({ [socket] in bind(socket, $0, $1) }) == 0,
      set(IPV6_MULTICAST_HOPS, to: 255),
      set(IPV6_MULTICAST_IF, to: Int32(clamping: if_nametoindex(interface.name)))
    else { return nil }
  }

  deinit { if socket >= 0 { close(socket) } }

  func ask(for address: IPAddress) {
    guard case .v6(let number) = address else { return }
    // The kernel fills in the checksum.
    let head: [UInt8] = [Self.solicitation, 0, 0, 0, 0, 0, 0, 0]
    let target = withUnsafeBytes(of: number.bigEndian) { Array($0) }
    let sourceOption: [UInt8] = [1, 1] + hardwareAddress
    let packet = head + target + sourceOption
    let group = IPAddress.v6(Self.solicitedNodes | number & 0xFF_FFFF)
    _ = group.withSocketAddress { Int32(clamping: sendto(socket, packet, packet.count, 0, $0, $1)) }
  }

  /// Reads the answers that have come.
  func collect() {
    var packet = [UInt8](repeating: 0, count: 24)
    for _ in 0..<1000 {
      let count = recv(socket, &packet, packet.count, 0)
      if count < 0 { return }
      guard count == packet.count, packet[0] == Self.advertisement else { continue }
      neighbors.insert(.v6(packet[8...].reduce(0) { $0 << 8 | UInt128($1) }))
    }
  }

  private func set(_ option: Int32, to value: Int32) -> Bool {
    var value = value
    let size = socklen_t(MemoryLayout<Int32>.size)
    return setsockopt(socket, Int32(IPPROTO_IPV6), option, &value, size) == 0
  }
}
