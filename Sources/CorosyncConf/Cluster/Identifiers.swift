/// The id of a node, unique in the cluster: 1 to 65535 with knet.
public struct NodeID: RawRepresentable, Sendable, Hashable, Codable, Comparable,
  CustomStringConvertible
{
  public let rawValue: UInt32

  public init(rawValue: UInt32) { self.rawValue = rawValue }

  public var description: String { String(rawValue) }

  public static func < (left: NodeID, right: NodeID) -> Bool { left.rawValue < right.rawValue }
}

/// The number of a link, a network path between all nodes: 0 to 7 with knet, else 0.
public struct LinkNumber: RawRepresentable, Sendable, Hashable, Codable, Comparable,
  CustomStringConvertible
{
  public let rawValue: UInt8

  public init(rawValue: UInt8) { self.rawValue = rawValue }

  /// Link 0, which every transport has.
  public static let lowest = LinkNumber(rawValue: 0)

  /// The highest link number that the daemon accepts.
  public static let highest = LinkNumber(rawValue: 7)

  /// Links 0 to 7.
  static let all = (0...highest.rawValue).map(LinkNumber.init(rawValue:))

  public var description: String { String(rawValue) }

  public static func < (left: LinkNumber, right: LinkNumber) -> Bool {
    left.rawValue < right.rawValue
  }
}

extension NodeID: ExpressibleByIntegerLiteral {
  public init(integerLiteral value: UInt32) { self.init(rawValue: value) }
}

extension LinkNumber: ExpressibleByIntegerLiteral {
  public init(integerLiteral value: UInt8) { self.init(rawValue: value) }
}

/// A duration in milliseconds, as in the daemon's timers.
public struct Milliseconds: RawRepresentable, Sendable, Hashable, Comparable,
  CustomStringConvertible
{
  public let rawValue: UInt32

  public init(rawValue: UInt32) { self.rawValue = rawValue }

  public var description: String { "\(rawValue) ms" }

  public static func < (left: Milliseconds, right: Milliseconds) -> Bool {
    left.rawValue < right.rawValue
  }
}

/// The network transport between the nodes: `totem.transport`.
public enum Transport: String, Sendable, Hashable, CaseIterable {
  /// Several links with encryption, by the library libknet.
  case knet
  /// One link without encryption, with a UDP packet to each node.
  case udpu
  /// One link without encryption, with UDP multicast.
  case udp
}

extension LinkNumber {
  /// The link that a key `ringX_addr` belongs to; nil for other keys.
  package init?(ofAddressKey key: String) {
    guard key.utf8.count == 10, key.hasPrefix("ring"), key.hasSuffix("_addr") else { return nil }
    guard let digit = key.utf8.dropFirst(4).first, digit.isDigit else { return nil }
    let number = digit - UInt8(ascii: "0")
    guard number <= LinkNumber.highest.rawValue else { return nil }
    self.init(rawValue: number)
  }

  /// The key for a node's address on the link.
  package var addressKey: String { "ring\(rawValue)_addr" }
}

extension [LinkNumber] {
  /// The links in words: `no links`, `link 0`, `links 0, 1`.
  package var phrase: String {
    if isEmpty { return "no links" }
    return (count == 1 ? "link " : "links ") + map(\.description).joined(separator: ", ")
  }
}
