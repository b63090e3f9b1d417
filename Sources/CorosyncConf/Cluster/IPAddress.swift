import Glibc

/// An IPv4 or IPv6 address; equal addresses can be written differently.
public enum IPAddress: Sendable, Hashable {
  /// The four bytes as a number, the first byte highest.
  case v4(UInt32)
  /// The sixteen bytes as a number, the first byte highest; without a zone (`%eth0`), as in
  /// corosync.
  case v6(UInt128)

  /// The version of the Internet Protocol.
  public enum Family: String, Sendable, Hashable {
    /// IPv4, with addresses of 4 bytes.
    case v4 = "IPv4"
    /// IPv6, with addresses of 16 bytes.
    case v6 = "IPv6"
  }

  /// The version of the Internet Protocol that the address belongs to.
  public var family: Family {
    switch self {
    case .v4: .v4
    case .v6: .v6
    }
  }

  /// Parses an address like inet_pton(3); nil for host names and any other text.
  public init?(_ text: some StringProtocol) {
    var v4 = in_addr()
    var v6 = in6_addr()
    let (hasNUL, hasZone) = text.withCString { characters in
      (strlen(characters) < text.utf8.count, strchr(characters, Int32(UInt8(ascii: "%"))) != nil)
    }
    // inet_pton(3) would read only the text before the NUL.
    if hasNUL { return nil }
    if text.withCString({ inet_pton(AF_INET, $0, &v4) }) == 1 {
      self = .v4(UInt32(bigEndian: v4.s_addr))
      return
    }
    let address = hasZone ? String(text.prefix { $0 != "%" }) : String(text)
    guard address.withCString({ inet_pton(AF_INET6, $0, &v6) }) == 1 else { return nil }
    self = withUnsafeBytes(of: v6) { .v6(UInt128(bigEndian: $0.loadUnaligned(as: UInt128.self))) }
  }
}

/// An address is encoded as its text.
extension IPAddress: Codable {
  public init(from decoder: any Decoder) throws {
    let value = try decoder.singleValueContainer()
    guard let address = IPAddress(try value.decode(String.self)) else {
      throw DecodingError.dataCorruptedError(in: value, debugDescription: "not an IP address")
    }
    self = address
  }

  public func encode(to encoder: any Encoder) throws { try description.encode(to: encoder) }
}

extension IPAddress: CustomStringConvertible {
  /// The address as inet_ntop(3) writes it: RFC 5952 for IPv6.
  public var description: String {
    switch self {
    case .v4(let number): Self.text(of: number.bigEndian, in: AF_INET)
    case .v6(let number): Self.text(of: number.bigEndian, in: AF_INET6)
    }
  }

  private static func text(of address: some BitwiseCopyable, in family: Int32) -> String {
    withUnsafeTemporaryAllocation(of: CChar.self, capacity: Int(INET6_ADDRSTRLEN)) { buffer in
      let text = withUnsafeBytes(of: address) { bytes in
        inet_ntop(family, bytes.baseAddress, buffer.baseAddress, socklen_t(buffer.count))
      }
      return text.map { String(cString: $0) } ?? ""
    }
  }
}

extension IPAddress {
  /// Words such as "a loopback" for an address that no host in a network can have; otherwise nil.
  package var specialKind: String? {
    switch self {
    case .v4(let number):
      switch number >> 24 {  // The first byte.
      case 127: "a loopback"
      case 0: "an unspecified"
      case 224...239: "a multicast"
      case 255: "a broadcast"
      default: nil
      }
    case .v6(0): "the unspecified"
    case .v6(1): "the loopback"
    case .v6(let number): number >> 120 == 0xFF ? "a multicast" : nil  // ff00::/8
    }
  }

  /// The IPv4 address in an IPv6 one such as `::ffff:10.0.0.1`; otherwise the address itself.
  package var unmapped: IPAddress {
    guard case .v6(let number) = self, number >> 32 == 0xFFFF else { return self }
    return .v4(UInt32(truncatingIfNeeded: number))
  }

  /// True for a loopback address, by which every machine reaches itself.
  package var isLoopback: Bool {
    switch self {
    case .v4(let number): number >> 24 == 127  // 127.0.0.0/8
    case .v6(let number): number == 1  // ::1
    }
  }

  /// True for an address that works on one network segment only and needs no configuration.
  package var isLinkLocal: Bool {
    switch self {
    case .v4(let number): number >> 16 == 0xA9FE  // 169.254.0.0/16
    case .v6(let number): number >> 118 == 0x3FA  // fe80::/10
    }
  }

  /// True for an address that is not unique worldwide, so that other networks can use it too.
  ///
  /// These are private, shared and link-local addresses, and those for documentation.
  var isPrivate: Bool {
    if isLinkLocal { return true }
    switch self {
    case .v4(let number):
      return Self.privateIPv4Networks.contains { network, length in
        let hostBits = 32 - length
        return number >> hostBits == network >> hostBits
      }
    case .v6(let number):
      let isUniqueLocal = number >> 121 == 0x7E  // fc00::/7
      let isForDocumentation = number >> 96 == 0x2001_0DB8  // 2001:db8::/32
      return isUniqueLocal || isForDocumentation
    }
  }

  private static let privateIPv4Networks: [(network: UInt32, length: UInt32)] = [
    (0x0A00_0000, 8),  // 10.0.0.0
    (0xAC10_0000, 12),  // 172.16.0.0
    (0xC0A8_0000, 16),  // 192.168.0.0
    (0x6440_0000, 10),  // 100.64.0.0
    (0xC000_0200, 24),  // 192.0.2.0
    (0xC633_6400, 24),  // 198.51.100.0
    (0xCB00_7100, 24),  // 203.0.113.0
  ]
}

extension IPAddress {
  /// The bytes of the address as a number, the first byte highest.
  package var number: UInt128 {
    switch self {
    case .v4(let number): UInt128(number)
    case .v6(let number): number
    }
  }
}
