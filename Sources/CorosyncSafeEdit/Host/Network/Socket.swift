import CorosyncConf
import Glibc
import SystemPackage

/// A datagram socket that never blocks, and closes with its last reference.
final class Socket: Sendable {
  struct Datagram {
    let bytes: [UInt8]

    /// The size as it was sent, which can be more than that of ``bytes``.
    let size: Int

    /// Nil unless the socket is one of IP.
    let sender: (address: IPAddress, port: UInt16)?
  }

  /// The request of ioctl(2) for the time at which the kernel received the last packet.
  private static let receiptTime: UInt = 0x8906

  let descriptor: Int32
  private let isIPv6: Bool

  init?(family: Int32, type: __socket_type, protocol number: Int32 = 0) {
    let flags = SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue
    let descriptor = socket(family, Int32(type.rawValue | flags), number)
    guard descriptor >= 0 else { return nil }
    self.descriptor = descriptor
    isIPv6 = family == AF_INET6
  }

  deinit { close(descriptor) }

  func bind(to address: IPAddress, port: UInt16 = 0) throws(Errno) {
    let code = address.withSocketAddress(port: port) {
      Glibc.bind(descriptor, $0, $1) == 0 ? 0 : errno
    }
    if code != 0 { throw Errno(rawValue: code) }
  }

  /// Sets the receiver, which sends nothing; returns false if there is no route to it.
  func connect(to address: IPAddress) -> Bool {
    address.withSocketAddress { Glibc.connect(descriptor, $0, $1) } == 0
  }

  /// Returns false, with the reason in `errno`, if the datagram was not sent.
  func send(_ bytes: [UInt8]) -> Bool { Glibc.send(descriptor, bytes, bytes.count, 0) >= 0 }

  /// Sends a datagram; returns false if the socket has no room for it.
  ///
  /// A datagram that a firewall or a missing route stops is lost like any other.
  @discardableResult
  func send(_ bytes: [UInt8], to address: IPAddress, port: UInt16) -> Bool {
    let code = address.withSocketAddress(port: port) {
      sendto(descriptor, bytes, bytes.count, 0, $0, $1) >= 0 ? 0 : errno
    }
    return ![EAGAIN, ENOBUFS, ENOMEM].contains(code)
  }

  /// Returns the next datagram; nil if none has arrived.
  func receive(upTo limit: Int) -> Datagram? {
    var bytes = [UInt8](repeating: 0, count: limit)
    // An IPv4 address fits in here too, and has its port at the same offset.
    var sender = sockaddr_in6()
    var length = socklen_t(MemoryLayout<sockaddr_in6>.size)
    let (size, address) = withUnsafeMutablePointer(to: &sender) { pointer in
      pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { socketAddress in
        // With MSG_TRUNC, the result is the full size, even if only `limit` bytes are read.
        let size = recvfrom(descriptor, &bytes, limit, Int32(MSG_TRUNC), socketAddress, &length)
        return (size, IPAddress(socket: socketAddress))
      }
    }
    guard size >= 0 else { return nil }
    return Datagram(
      bytes: Array(bytes.prefix(size)), size: size,
      sender: address.map { ($0, UInt16(bigEndian: sender.sin6_port)) })
  }
}

// MARK: Measuring a path

extension Socket {
  func prepareForMeasuring() {
    // Fragments would hide that large packets get lost.
    set(level, isIPv6 ? IPV6_MTU_DISCOVER : IP_MTU_DISCOVER, to: IP_PMTUDISC_DO)
    let bufferSize: Int32 = 2 * 1024 * 1024
    set(SOL_SOCKET, SO_RCVBUFFORCE, to: bufferSize)
    // Packets for a dead neighbor stay in this buffer, and must not hold up those for others.
    set(SOL_SOCKET, SO_SNDBUFFORCE, to: bufferSize)
    // The kernel notes the arrival of packets only after it has been asked for that time once.
    _ = timeOfLastPacket
  }

  /// The arrival of the packet that was read last, in seconds since 1970.
  ///
  /// The kernel notes this time, so a busy CPU does not distort it.
  var timeOfLastPacket: Double {
    var time = timeval()
    guard ioctl(descriptor, Self.receiptTime, &time) == 0 else { return LocalDateTime.now.seconds }
    return Double(time.tv_sec) + Double(time.tv_usec) / 1e6
  }

  /// The size of the largest packet of a connected socket; it shrinks if a router asks for that.
  var routeMTU: Int {
    var mtu: Int32 = 0
    var size = socklen_t(MemoryLayout<Int32>.size)
    getsockopt(descriptor, level, isIPv6 ? IPV6_MTU : IP_MTU, &mtu, &size)
    return min(max(Int(mtu), PacketSize.small + 1), PacketSize.largest)
  }

  /// The number of datagrams that arrived while the buffer was full; nil if it can't be read.
  var droppedDatagrams: UInt32? {
    // This is SO_MEMINFO, whose ninth counter is SK_MEMINFO_DROPS; Glibc has neither name.
    let option: Int32 = 55
    var counters = [UInt32](repeating: 0, count: 9)
    var size = socklen_t(counters.count * MemoryLayout<UInt32>.size)
    return getsockopt(descriptor, SOL_SOCKET, option, &counters, &size) == 0 ? counters.last : nil
  }

  private var level: Int32 { Int32(isIPv6 ? IPPROTO_IPV6 : IPPROTO_IP) }

  private func set(_ level: Int32, _ option: Int32, to value: Int32) {
    var value = value
    setsockopt(descriptor, level, option, &value, socklen_t(MemoryLayout<Int32>.size))
  }
}

/// The sizes of the packets with which paths are measured, in bytes with the IP header.
enum PacketSize {
  static let small = 84
  static let largest = 65000

  /// The sizes that are tried if the largest one of a route gets lost.
  static let usual = [8000, 4000, 1500, 1492, 1450, 1400, 1280, 1000, 576]
}
