import Glibc

/// The meaning of an address in the file, as the daemon gets it from getaddrinfo(3).
enum IPOrHostName: Hashable, Sendable {
  /// An IP address in any notation.
  case address(IPAddress)
  /// Text that can be the name of a host.
  case name(String)
  /// Text that is neither.
  case invalid

  init(_ text: String) { self = Self.read(text).meaning }

  /// Reads a text, and tells if it is an IPv4 address in an easily misread notation.
  ///
  /// In such an address a leading zero makes a part octal, or there are fewer than four parts.
  static func read(_ text: String) -> (meaning: IPOrHostName, isOdd: Bool) {
    if let address = IPAddress(text) { return (.address(address), false) }
    if let number = looseV4(text) { return (.address(.v4(number)), true) }
    return (canBeName(text) ? .name(text) : .invalid, false)
  }

  /// A value that is equal for all texts that mean the same host.
  ///
  /// Names are compared without case, and an IPv4 address can be written as an IPv6 one.
  var identity: IPOrHostName {
    switch self {
    case .address(let address): .address(address.unmapped)
    case .name(let name): .name(name.lowercased())
    case .invalid: .invalid
    }
  }

  /// Reads an IPv4 address like inet_aton(3).
  ///
  /// There are one to four parts, each decimal, octal (`010`) or hexadecimal (`0x8`). The last part
  /// fills the remaining bytes.
  private static func looseV4(_ text: String) -> UInt32? {
    // inet_aton(3) accepts anything behind a blank.
    guard looseV4Bytes.containsAll(text) else { return nil }
    var address = in_addr()
    return inet_aton(text, &address) == 1 ? UInt32(bigEndian: address.s_addr) : nil
  }

  private static let looseV4Bytes = ByteSet { $0.isAlphanumeric || $0 == UInt8(ascii: ".") }

  /// True if a text can be the name of a host.
  ///
  /// Such a name has letters, digits, `-`, `_` and dots, and its last part is not all digits.
  private static func canBeName(_ text: String) -> Bool {
    let dot = UInt8(ascii: ".")
    let backwards = text.utf8.reversed().drop { $0 == dot }
    guard let lastNonDigit = backwards.first(where: { !$0.isDigit }), lastNonDigit != dot else {
      return false
    }
    return text.utf8.count <= 255 && text.utf8.first != UInt8(ascii: "-")
      && HostNameValidator.hasUsableBytes(text)
  }

  /// True if the daemon can use the address; nil if that depends on a name that is not looked up.
  func isUsable(_ families: [IPAddress.Family], _ resolver: Resolver?) -> Bool? {
    if case .name = self, resolver == nil { return nil }
    return address(families, resolver) != nil
  }

  /// The address that the daemon uses; nil if there is none or it is unknown.
  func address(_ families: [IPAddress.Family], _ resolver: Resolver?) -> IPAddress? {
    switch self {
    case .invalid: return nil
    case .address(let address): return address.converted(to: families)
    case .name(let name):
      let found = resolver?.addresses(of: name) ?? []
      return families.lazy.compactMap { family in found.first { $0.family == family } }.first
    }
  }
}

extension IPAddress {
  /// Converts the address to one of the families, like getaddrinfo(3); nil if that is impossible.
  ///
  /// Only an IPv4 address that is written as an IPv6 one (`::ffff:10.0.0.1`) can be converted, to
  /// IPv4.
  fileprivate func converted(to families: [Family]) -> IPAddress? {
    if families.contains(family) { return self }
    return unmapped == self ? nil : unmapped
  }
}
