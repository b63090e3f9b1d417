import CorosyncConf

/// An address of this machine, as `ip address` shows it.
struct AssignedAddress: Codable, Hashable, Sendable {
  enum Lifetime: String, Codable, Sendable {
    /// The kernel keeps the address until it is removed, which says nothing about the next boot.
    case unlimited
    /// The address comes from DHCP or from a router advertisement.
    case limited
    /// An IPv6 privacy address, which is replaced regularly.
    case temporary
  }

  let text: String
  let prefixLength: Int
  let interfaceIndex: UInt32
  let lifetime: Lifetime

  var address: IPAddress? { IPAddress(text) }

  /// False for a /32, or a /128 of IPv6, as keepalived adds them.
  var hasSubnet: Bool { prefixLength < (address?.family == .v4 ? 32 : 128) }

  /// Returns true if the subnet of this address contains another address.
  func isInSubnet(_ other: IPAddress) -> Bool {
    let subnet = address.flatMap { IPNetwork(containing: $0, prefixLength: prefixLength) }
    return subnet?.contains(other) ?? false
  }
}

extension AssignedAddress {
  private enum Attribute: UInt16 {
    /// On a point-to-point interface, this is the address of the other end.
    case address = 1
    case local = 2
  }

  /// The size of `ifaddrmsg`, which precedes the attributes.
  private static let headerSize = 8

  /// With IPv4, the same flag marks a secondary address.
  private static let isTemporary: UInt8 = 0x01
  private static let isPermanent: UInt8 = 0x80

  /// Asks the kernel; empty if it can't be asked.
  static func all() -> [AssignedAddress] {
    NetlinkMessage.dump(.getAddress, Array(repeating: 0, count: headerSize)).compactMap(Self.init)
  }

  init?(_ message: NetlinkMessage) {
    let attributes = message.body.dropFirst(Self.headerSize).attributes(Attribute.self)
    guard message.kind == .address else { return nil }
    // The fields ifa_prefixlen, ifa_flags and ifa_index of the header.
    guard let length: UInt8 = message.body.number(at: 1),
      let flags: UInt8 = message.body.number(at: 2),
      let index: UInt32 = message.body.number(at: 4)
    else { return nil }
    guard let address = (attributes[.local] ?? attributes[.address])?.address else { return nil }
    let lifetime: Lifetime =
      if address.family == .v6, flags & Self.isTemporary != 0 {
        .temporary
      } else if flags & Self.isPermanent != 0 {
        .unlimited
      } else {
        .limited
      }
    self.init(
      text: "\(address)", prefixLength: Int(length), interfaceIndex: index, lifetime: lifetime)
  }
}
