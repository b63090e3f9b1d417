import CorosyncConf
import Glibc

/// The route that the kernel chooses for packets between two addresses, as `ip route get` shows it.
struct KernelRoute: Hashable {
  private enum Attribute: UInt16 {
    case destination = 1
    case source = 2
    case interface = 4
    case gateway = 5
    case multipath = 9
    /// A gateway of another address family.
    case via = 18
  }

  /// The size of `rtmsg`, which precedes the attributes.
  private static let headerSize = 12
  private static let unicast: UInt8 = 1

  /// `RTM_F_FIB_MATCH`, which asks for the entry of the table in place of one packet's next hop.
  private static let wholeEntry: UInt32 = 0x2000

  let interfaceIndex: UInt32

  /// True if the packets go straight to the other address, and not to a router.
  let isDirect: Bool

  /// Asks the kernel; nil if it has no route to another machine, or can't be asked.
  init?(from local: IPAddress, to remote: IPAddress) {
    let attributes = Self.attributes(of: Self.ask(from: local, to: remote, flags: 0))
    guard let index: UInt32 = attributes[.interface]?.number() else { return nil }
    interfaceIndex = index
    isDirect = attributes[.gateway] == nil && attributes[.via] == nil
  }

  /// Returns the interfaces through which packets can leave: several with ECMP, none without a route.
  static func interfaceIndices(from local: IPAddress, to remote: IPAddress) -> [UInt32] {
    interfaceIndices(in: ask(from: local, to: remote, flags: wholeEntry))
  }

  static func interfaceIndices(in reply: NetlinkMessage?) -> [UInt32] {
    let attributes = attributes(of: reply)
    if let index: UInt32 = attributes[.interface]?.number() { return [index] }
    let nextHops = attributes[.multipath]?.records(lengthType: UInt16.self, headerSize: 8) ?? []
    return nextHops.compactMap { $0.number(at: 4) }.uniqued()
  }

  /// Returns false only if the kernel has no route, whichever address the packets come from.
  static func exists(to address: IPAddress) -> Bool {
    let remote = address.unmapped
    if remote.isLinkLocal || !isUnreachable(remote, from: nil) { return true }
    // Policy routing chooses the table by the source address.
    let sources = AssignedAddress.all().compactMap(\.address).filter { source in
      source.family == remote.family && !source.isLoopback && !source.isLinkLocal
    }
    return sources.contains { !isUnreachable(remote, from: $0) }
  }

  private static func isUnreachable(_ remote: IPAddress, from local: IPAddress?) -> Bool {
    guard let reply = ask(from: local, to: remote, flags: 0), reply.kind == .error,
      let code: Int32 = reply.body.number()
    else { return false }
    return code == -ENETUNREACH || code == -EHOSTUNREACH
  }

  private static func attributes(of reply: NetlinkMessage?) -> [Attribute: NetlinkBytes] {
    guard let reply, reply.kind == .route, reply.body.number(at: 7) == unicast else { return [:] }
    return reply.body.dropFirst(headerSize).attributes(Attribute.self)
  }

  private static func ask(from local: IPAddress?, to remote: IPAddress, flags: UInt32)
    -> NetlinkMessage?
  {
    let bits: UInt8 = remote.socketFamily == AF_INET ? 32 : 128
    let sourceBits = local == nil ? 0 : bits
    var body = [UInt8(remote.socketFamily), bits, sourceBits, 0, 0, 0, 0, 0] + flags.nativeBytes
    body += NetlinkBytes.attribute(Attribute.destination, remote.networkBytes)
    if let local { body += NetlinkBytes.attribute(Attribute.source, local.networkBytes) }
    return NetlinkMessage.reply(to: .getRoute, body)
  }
}

extension IPAddress {
  fileprivate var networkBytes: [UInt8] {
    switch self {
    case .v4(let number): number.bigEndian.nativeBytes
    case .v6(let number): number.bigEndian.nativeBytes
    }
  }
}
