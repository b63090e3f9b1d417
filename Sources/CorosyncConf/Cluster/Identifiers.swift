/// The id of a node, unique in the cluster: 1 to 65535 with knet.
public struct NodeID: RawRepresentable, Sendable, Hashable, Comparable, CustomStringConvertible {
  public let rawValue: UInt32

  public init(rawValue: UInt32) { self.rawValue = rawValue }

  public var description: String { String(rawValue) }

  public static func < (left: NodeID, right: NodeID) -> Bool { left.rawValue < right.rawValue }
}

/// The number of a link, a network path between all nodes: 0 to 7 with knet, else 0.
public struct LinkNumber: RawRepresentable, Sendable, Hashable, Comparable,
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
    let zero = UInt8(ascii: "0")
    guard key.utf8.count == 10, key.hasPrefix("ring"), key.hasSuffix("_addr"),
      let digit = key.utf8.dropFirst(4).first,
      (zero...zero + LinkNumber.highest.rawValue).contains(digit)
    else { return nil }
    self.init(rawValue: digit - zero)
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

/// A value with its place in the file.
public struct Sourced<Value> {
  /// The value, converted to its type.
  public let value: Value

  /// The bytes of the value in the document.
  public let range: Range<Int>

  /// Creates a value with the range of its bytes in the document.
  public init(_ value: Value, range: Range<Int>) {
    self.value = value
    self.range = range
  }
}

extension Sourced: Sendable where Value: Sendable {}
extension Sourced: Equatable where Value: Equatable {}
extension Sourced: Hashable where Value: Hashable {}

/// Conversions of an entry to a type; as in the daemon, an entry of another type counts as missing.
extension Projection.Entry? {
  private func read<Value>(_ convert: (CmapValue) -> Value?) -> Sourced<Value>? {
    guard let self, let value = convert(self.value) else { return nil }
    return Sourced(value, range: self.origin.range)
  }

  var uint8: Sourced<UInt8>? { read { if case .uint8(let value) = $0 { value } else { nil } } }

  var uint16: Sourced<UInt16>? { read { if case .uint16(let value) = $0 { value } else { nil } } }

  var uint32: Sourced<UInt32>? { read { if case .uint32(let value) = $0 { value } else { nil } } }

  var uint64: Sourced<UInt64>? { read { if case .uint64(let value) = $0 { value } else { nil } } }

  var milliseconds: Sourced<Milliseconds>? {
    read { if case .uint32(let value) = $0 { Milliseconds(rawValue: value) } else { nil } }
  }

  /// A string, with U+FFFD for bytes that are not UTF-8.
  var text: Sourced<String>? { read { $0.stringBytes.map { String(decoding: $0, as: UTF8.self) } } }

  /// A switch, which is on for any number except 0.
  var flag: Sourced<Bool>? { read { if case .uint8(let value) = $0 { value != 0 } else { nil } } }
}

extension Projection {
  /// The values of all keys that start with `prefix`, as text, by the rest of the key.
  func texts(prefix: String) -> [String: Sourced<String>] {
    Dictionary(
      uniqueKeysWithValues: entries(prefix: prefix).map { entry in
        let name = String(entry.key.description.dropFirst(prefix.count))
        return (name, Sourced(entry.value.text, range: entry.origin.range))
      })
  }
}

extension CmapValue {
  /// The value as text: a decimal number, or a string with U+FFFD for bytes that are not UTF-8.
  package var text: String {
    stringBytes.map { String(decoding: $0, as: UTF8.self) } ?? description
  }
}

/// The keys of a section that has a number or name in the map, such as `totem.interface.0.`.
struct CmapKeysWithPrefix {
  let entries: ArraySlice<Projection.Entry>
  private let length: Int

  /// Finds the keys that start with `prefix`, which ends with a dot.
  init(_ projection: Projection, prefix: String) {
    entries = projection.entries(prefix: prefix)
    length = prefix.utf8.count
  }

  /// The entry of the key with this name behind the prefix.
  subscript(name: StaticString) -> Projection.Entry? {
    entries.first { entry in
      let key = entry.key.description.utf8
      return key.count == length + name.utf8CodeUnitCount && key.span.has(name, at: length)
    }
  }
}
