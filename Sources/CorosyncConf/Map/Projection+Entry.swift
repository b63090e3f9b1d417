extension Projection {
  /// The file that a key or problem comes from.
  package enum Source: Sendable, Hashable {
    /// The main configuration file.
    case main
    /// A file of `uidgid.d`, by its index in the list given to ``Projection``.
    case uidgidFile(Int)
  }

  /// The line that a value comes from.
  package struct Origin: Sendable, Hashable {
    /// The index in ``Document/lines``.
    package let line: Int

    /// The byte range of the value; empty for an empty value.
    package let range: Range<Int>

    /// The file that contains the line.
    package let source: Source
  }

  /// A key of the configuration map with its value.
  package struct Entry: Sendable, Hashable {
    /// The name of the key in the daemon's map.
    package let key: CmapKey
    /// The value, with the type that the daemon stores.
    package let value: CmapValue
    /// The line that the value comes from.
    package let origin: Origin

    /// The node, link or key of the catalogue that the name stands for.
    let place: ParsedKeyName
  }

  /// The meaning of a key's name, kept with the entry so that names are parsed only once.
  enum ParsedKeyName: Sendable, Hashable {
    /// `nodelist.node.POSITION.NAME`.
    case node(Int, NodeKeyKind)
    /// `totem.interface.LINK.NAME`, with the link number as the daemon reads it.
    case link(UInt32)
    /// A key of the catalogue without a variable part in its name, by its ``CatalogueKey/number``.
    case single(Int)
    case other
  }

  enum NodeKeyKind: Sendable, Hashable {
    case name, id, votes, other
    /// An address, with the link number as the daemon reads it.
    ///
    /// `isPlain` is true for `ring0_addr` to `ring7_addr`, but not for other spellings such as
    /// `ring00_addr`.
    case address(UInt32, isPlain: Bool)
  }
}

extension Projection.ParsedKeyName {
  private static var nodePrefix: StaticString { "nodelist.node." }
  private static var linkPrefix: StaticString { "totem.interface." }

  init(_ key: CmapKey) {
    let text = key.description.utf8
    let name = text.span
    if name.has(Self.nodePrefix), let place = Self(ofNode: name) {
      self = place
    } else if name.has(Self.linkPrefix), let link = Self.linkNumber(name) {
      self = .link(link)
    } else {
      self = Catalogue.mapNames.number(of: name).map { .single($0) } ?? .other
    }
  }

  /// Parses `nodelist.node.POSITION.NAME`; nil if the name has another form.
  private init?(ofNode name: Span<UInt8>) {
    let start = Self.nodePrefix.utf8CodeUnitCount
    var index = start
    // `number(at:)` moves `index` behind the digits.
    guard let position = Int(exactly: name.number(at: &index)), index > start else { return nil }
    guard index < name.count, name[index] == UInt8(ascii: ".") else { return nil }
    self = .node(position, Projection.NodeKeyKind(name, from: index + 1))
  }

  /// The link number in the name of a key, read like atoi(3); nil if the name has no such number.
  private static func linkNumber(_ name: Span<UInt8>) -> UInt32? {
    let start = linkPrefix.utf8CodeUnitCount
    var end = start
    while end < name.count, name[end] != UInt8(ascii: ".") { end += 1 }
    let hasLinkPart = end > start
    let hasKeyBehindDot = end + 1 < name.count
    guard hasLinkPart, hasKeyBehindDot else { return nil }
    let isNegative = name[start] == UInt8(ascii: "-")
    var index = isNegative ? start + 1 : start
    // A number that overflows counts as link 0; any other is cut to 32 bits.
    guard let number = Int64(exactly: name.number(at: &index)) else { return 0 }
    return UInt32(truncatingIfNeeded: isNegative ? 0 &- number : number)
  }
}

extension Projection.NodeKeyKind {
  /// Classifies the last part of a node's key, which begins at `start`.
  fileprivate init(_ name: Span<UInt8>, from start: Int) {
    if name.ends(with: "name", from: start) {
      self = .name
    } else if name.ends(with: "nodeid", from: start) {
      self = .id
    } else if let ring = RingNumber(name, from: start) {
      // The daemon stores the number in 32 bits without a sign, so a negative one wraps around.
      let link = UInt32(truncatingIfNeeded: ring.isNegative ? 0 &- ring.magnitude : ring.magnitude)
      let hasOneDigit = name.count - start == Self.plainAddressKey.utf8CodeUnitCount
      self = .address(link, isPlain: hasOneDigit && !ring.isNegative && link <= 7)
    } else if name.ends(with: "quorum_votes", from: start) {
      self = .votes
    } else {
      self = .other
    }
  }

  private static var plainAddressKey: StaticString { "ring0_addr" }
}

extension Span<UInt8> {
  /// True if the bytes from `start` to the end are exactly `text`.
  @inline(__always)
  fileprivate func ends(with text: StaticString, from start: Int) -> Bool {
    count - start == text.utf8CodeUnitCount && has(text, at: start)
  }
}

extension Projection.Entry: CustomStringConvertible {
  /// The entry as corosync-cmapctl(8) prints it, such as `totem.token (u32) = 1000`.
  ///
  /// The bytes of a string are not escaped.
  package var cmapctlLine: [UInt8] {
    Array("\(key.description) (\(value.type.label)) = ".utf8)
      + (value.stringBytes ?? Array(value.description.utf8))
  }

  /// The entry as corosync-cmapctl(8) prints it, escaped for a terminal.
  package var description: String { escaped(cmapctlLine) }
}
