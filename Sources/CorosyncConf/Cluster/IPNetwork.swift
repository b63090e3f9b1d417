/// A network of addresses, such as `10.20.20.0/24` or `fd00:1::/64`.
public struct IPNetwork: Sendable, Hashable, CustomStringConvertible {
  /// The address of the network itself, with 0 in the host part.
  public let address: IPAddress

  /// The number of bits at the start that all addresses of the network share.
  public let prefixLength: Int

  /// Creates the network that contains an address; nil if the address has fewer bits than the
  /// prefix.
  public init?(containing address: IPAddress, prefixLength: Int) {
    guard (0...address.width).contains(prefixLength) else { return nil }
    self.prefixLength = prefixLength
    self.address = address.withNumber(address.number & (.max << (address.width - prefixLength)))
  }

  /// Parses an address with a prefix length; nil if either is invalid.
  ///
  /// `10.20.20.5/24` is the network `10.20.20.0/24`.
  public init?(_ text: some StringProtocol) {
    let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2 else { return nil }
    let (addressText, lengthText) = (parts[0], parts[1])
    guard let address = IPAddress(addressText), !addressText.contains("%") else { return nil }
    guard lengthText.utf8.allSatisfy(\.isDigit), let length = Int(lengthText) else { return nil }
    self.init(containing: address, prefixLength: length)
  }

  /// Parses an address with a prefix length; throws ``EditError`` with the text if it is not a
  /// network.
  public init(parsing text: String) throws(EditError) {
    guard let network = IPNetwork(text) else {
      throw .refused("\"\(redacted(text))\" is not a network such as 10.20.20.0/24")
    }
    self = network
  }

  public var description: String { "\(address)/\(prefixLength)" }

  /// True if the network contains an address.
  public func contains(_ other: IPAddress) -> Bool {
    other.family == address.family && other.number & ~hostMask == address.number
  }

  /// The host part of an address.
  public func hostPart(of other: IPAddress) -> UInt128 { other.number & hostMask }

  /// The address with this host part; nil if the part needs more bits than the network has.
  public func address(withHostPart part: UInt128) -> IPAddress? {
    part & ~hostMask == 0 ? address.withNumber(address.number | part) : nil
  }

  /// Words such as "the network's broadcast" for an address that no host of this network can have;
  /// otherwise nil.
  package func specialKind(of other: IPAddress) -> String? {
    // A network with one or two addresses has no network address and no broadcast address.
    guard contains(other), address.width - prefixLength > 1 else { return nil }
    let part = hostPart(of: other)
    if part == 0 { return "the network's own" }
    return part == hostMask && address.family == .v4 ? "the network's broadcast" : nil
  }

  private var hostMask: UInt128 { ~(UInt128.max << (address.width - prefixLength)) }
}

extension IPAddress {
  fileprivate var width: Int { family == .v4 ? 32 : 128 }

  fileprivate func withNumber(_ number: UInt128) -> IPAddress {
    family == .v4 ? .v4(UInt32(truncatingIfNeeded: number)) : .v6(number)
  }
}
