import CorosyncConf
import Glibc

/// The route that the kernel chooses for packets between two addresses, as `ip route get` shows it.
///
/// Source: rtnetlink(7).
struct KernelRoute: Hashable {
  // The constants of `linux/rtnetlink.h`, which Glibc does not have.
  private static let newRoute: UInt16 = 24
  private static let getRoute: UInt16 = 26
  private static let unicast: UInt8 = 1

  private enum Attribute: UInt16 {
    case destination = 1
    case source = 2
    case interface = 4
    case gateway = 5
    /// A gateway of another address family.
    case via = 18
  }

  /// The size of `nlmsghdr` and `rtmsg`, which precede the attributes.
  private static let headerSize = 28

  let interfaceIndex: UInt32

  /// True if the packets go straight to the other address, and not to a router.
  let isDirect: Bool

  /// Asks the kernel; nil if it has no route to another machine, or can't be asked.
  init?(from local: IPAddress, to remote: IPAddress) {
    let type = Int32(SOCK_RAW.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue)
    let socket = Glibc.socket(AF_NETLINK, type, 0)
    guard socket >= 0 else { return nil }
    defer { close(socket) }
    // The kernel answers before `send` returns.
    let request = Self.request(from: local, to: remote)
    guard send(socket, request, request.count, 0) == request.count else { return nil }
    var reply = [UInt8](repeating: 0, count: 4096)
    let count = recv(socket, &reply, reply.count, 0)
    self.init(reply: Array(reply.prefix(max(0, count))))
  }

  private init?(reply: [UInt8]) {
    func number<Number: FixedWidthInteger & BitwiseCopyable>(at place: Int) -> Number {
      reply.withUnsafeBytes { $0.loadUnaligned(fromByteOffset: place, as: Number.self) }
    }
    guard reply.count >= Self.headerSize, number(at: 4) == Self.newRoute, reply[23] == Self.unicast
    else { return nil }
    var interface: UInt32?
    var hasGateway = false
    var place = Self.headerSize
    while place + 8 <= reply.count {
      switch Attribute(rawValue: number(at: place + 2)) {
      case .interface: interface = number(at: place + 4) as UInt32
      case .gateway, .via: hasGateway = true
      case .destination, .source, nil: break
      }
      // Each attribute begins with its length, and is padded to four bytes.
      place += max(4, (Int(number(at: place) as UInt16) + 3) & ~3)
    }
    guard let interface else { return nil }
    interfaceIndex = interface
    isDirect = !hasGateway
  }

  private static func request(from local: IPAddress, to remote: IPAddress) -> [UInt8] {
    let attributes = attribute(.destination, remote) + attribute(.source, local)
    let isRequest: UInt16 = 1
    let bits: UInt8 = remote.socketFamily == AF_INET ? 32 : 128
    var message = bytes(of: UInt32(headerSize + attributes.count))
    message += bytes(of: getRoute) + bytes(of: isRequest)
    // The sequence number and the port are not needed.
    message += repeatElement(0, count: 8)
    message += [UInt8(remote.socketFamily), bits, bits]
    message += repeatElement(0, count: headerSize - message.count)
    return message + attributes
  }

  private static func attribute(_ kind: Attribute, _ address: IPAddress) -> [UInt8] {
    let value =
      switch address {
      case .v4(let number): bytes(of: number.bigEndian)
      case .v6(let number): bytes(of: number.bigEndian)
      }
    return bytes(of: UInt16(4 + value.count)) + bytes(of: kind.rawValue) + value
  }

  private static func bytes(of number: some FixedWidthInteger) -> [UInt8] {
    withUnsafeBytes(of: number) { Array($0) }
  }
}

extension [NetworkInterface] {
  /// Returns the interface through which a route leaves; nil if it has gone meanwhile.
  func first(for route: KernelRoute) -> NetworkInterface? {
    first { if_nametoindex($0.name) == route.interfaceIndex }
  }
}
