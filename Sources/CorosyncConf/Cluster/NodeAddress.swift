/// An address of a node on a link, with its meaning to the daemon.
final class NodeAddress: Sendable {
  /// The number of the link, as the daemon reads it.
  let link: UInt32

  let text: Sourced<String>
  let meaning: IPOrHostName

  /// True if the address is easily misread: see ``IPOrHostName/read(_:)``.
  let isOdd: Bool

  var range: Range<Int> { text.range }
  var value: String { text.value }
  var linkNumber: LinkNumber { LinkNumber(rawValue: UInt8(truncatingIfNeeded: link)) }

  /// A hash that all spellings of an address share; nil for a text that is not all ASCII.
  var code: UInt64? {
    guard case .address(let address) = meaning else { return value.caselessCode }
    let number = address.unmapped.number
    return UInt64(number >> 64).mixed(with: UInt64(truncatingIfNeeded: number))
  }

  init(_ link: UInt32, _ text: Sourced<String>) {
    self.link = link
    self.text = text
    (meaning, isOdd) = IPOrHostName.read(text.value)
  }
}

/// The addresses of a node as written, the lowest link first.
public struct NodeAddresses: Sendable, Sequence {
  let all: [NodeAddress]

  /// The address on a link, as written in the file; nil if there is none.
  public subscript(link: LinkNumber) -> Sourced<String>? {
    all.first { $0.link == link.rawValue }?.text
  }

  /// The links on which the node has an address, lowest first.
  public var keys: [LinkNumber] { all.map(\.linkNumber) }

  /// The addresses as written in the file, the lowest link first.
  public var values: [Sourced<String>] { all.map(\.text) }

  /// The same as ``values``, without their places in the file.
  package var texts: [String] { all.map(\.value) }

  public func makeIterator() -> [(key: LinkNumber, value: Sourced<String>)].Iterator {
    all.map { ($0.linkNumber, $0.text) }.makeIterator()
  }

  /// Returns the result of `transform` for each address, by link.
  public func mapValues<Value>(
    _ transform: (Sourced<String>) throws -> Value
  ) rethrows -> [LinkNumber: Value] {
    Dictionary(uniqueKeysWithValues: try all.map { ($0.linkNumber, try transform($0.text)) })
  }
}
