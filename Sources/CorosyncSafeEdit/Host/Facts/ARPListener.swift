import CorosyncConf
import Glibc

/// Notes which devices use IPv4 addresses on the network of one interface.
final class ARPListener {
  /// What the ARP packets with one sender address have shown.
  struct SenderStatistics {
    /// The hardware addresses of the devices that use the address.
    var devices: Set<String> = []

    /// The number of times that it asked for this machine's address.
    var questions = 0
  }

  private let socket: Int32
  private let own: UInt32

  /// The `sockaddr_ll` of the interface; see packet(7).
  private var place: [UInt8]
  private(set) var senders: [IPAddress: SenderStatistics] = [:]

  /// Listens on the interface with this machine's address; nil if it has no ARP, or if this process
  /// may not listen.
  init?(on interface: String, own address: IPAddress) {
    guard case .v4(let number) = address else { return nil }
    own = number
    let type = Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue)
    socket = Glibc.socket(AF_PACKET, type, 0)
    place =
      withUnsafeBytes(of: UInt16(AF_PACKET)) { Array($0) } + [0x08, 0x06]
      + withUnsafeBytes(of: if_nametoindex(interface)) { Array($0) }
      + [UInt8](repeating: 0, count: 12)
    var size = socklen_t(place.count)
    let isBound = place.withUnsafeMutableBytes { [socket] bytes in
      let address = bytes.baseAddress?.assumingMemoryBound(to: sockaddr.self)
      return bind(socket, address, size) == 0 && getsockname(socket, address, &size) == 0
    }
    guard isBound, place[11] == 6, place[12..<18].contains(where: { $0 != 0 }) else { return nil }
  }

  deinit { if socket >= 0 { close(socket) } }

  /// Asks all devices who has an address, without announcing an own one (RFC 5227).
  ///
  /// The kernel believes the answers. So ask for another node's address only if it is unreachable
  /// anyway.
  func ask(for address: IPAddress) {
    guard case .v4(let number) = address else { return }
    let head: [UInt8] = [0, 1, 8, 0, 6, 4, 0, 1]
    let packet =
      head + place[12..<18] + [UInt8](repeating: 0, count: 10)
      + withUnsafeBytes(of: number.bigEndian) { Array($0) }
    var everybody = place
    everybody.replaceSubrange(12..<18, with: repeatElement(0xFF, count: 6))
    everybody.withUnsafeBytes { bytes in
      let address = bytes.baseAddress?.assumingMemoryBound(to: sockaddr.self)
      _ = sendto(socket, packet, packet.count, 0, address, socklen_t(bytes.count))
    }
  }

  /// Reads the packets that have come, and notes those from these addresses.
  func collect(from addresses: Set<IPAddress>) {
    var packet = [UInt8](repeating: 0, count: 28)
    func number(at place: Int) -> UInt32 {
      packet[place..<place + 4].reduce(0) { $0 << 8 | UInt32($1) }
    }
    for _ in 0..<1000 {
      guard recv(socket, &packet, packet.count, 0) == packet.count else { return }
      let sender = IPAddress.v4(number(at: 14))
      guard addresses.contains(sender), (senders[sender]?.devices.count ?? 0) < 8 else { continue }
      senders[sender, default: SenderStatistics()].devices.insert(
        hardwareAddressText(packet[8..<14]))
      if packet[7] == 1, number(at: 24) == own { senders[sender]?.questions += 1 }
    }
  }
}

/// Returns a hardware address as `ip link` prints it.
func hardwareAddressText(_ bytes: some Sequence<UInt8>) -> String {
  bytes.map { hexadecimal($0) }.joined(separator: ":")
}
