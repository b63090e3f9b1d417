extension Projection {
  /// The file that a key or problem comes from.
  public enum Source: Sendable, Hashable {
    /// The main configuration file.
    case main
    /// A file of `uidgid.d`, by its index in the list given to ``Projection``.
    case uidgidFile(Int)
  }

  /// The line that a value comes from.
  public struct Origin: Sendable, Hashable {
    /// The index in ``Document/lines``.
    public let line: Int

    /// The byte range of the value; empty for an empty value.
    public let range: Range<Int>

    /// The file that contains the line.
    public let source: Source
  }

  /// A key of the configuration map with its value.
  public struct Entry: Sendable, Hashable {
    /// The name of the key in the daemon's map.
    public let key: CmapKey
    /// The value, with the type that the daemon stores.
    public let value: CmapValue
    /// The line that the value comes from.
    public let origin: Origin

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

  private init?(ofNode name: Span<UInt8>) {
    let start = Self.nodePrefix.utf8CodeUnitCount
    var index = start
    guard let position = Int(exactly: name.number(at: &index)), index > start else { return nil }
    guard index < name.count, name[index] == UInt8(ascii: ".") else { return nil }
    self = .node(position, Projection.NodeKeyKind(name, from: index + 1))
  }

  /// The link number in the name of a key, read like atoi(3); nil if the name has no such number.
  private static func linkNumber(_ name: Span<UInt8>) -> UInt32? {
    let start = linkPrefix.utf8CodeUnitCount
    var end = start
    while end < name.count, name[end] != UInt8(ascii: ".") { end += 1 }
    guard end > start, end + 1 < name.count else { return nil }
    let isNegative = name[start] == UInt8(ascii: "-")
    var index = isNegative ? start + 1 : start
    guard let number = Int64(exactly: name.number(at: &index)) else { return 0 }
    return UInt32(truncatingIfNeeded: isNegative ? 0 &- number : number)
  }
}

extension Projection.NodeKeyKind {
  fileprivate init(_ name: Span<UInt8>, from start: Int) {
    let length = name.count - start
    if length == 4, name.has("name", at: start) {
      self = .name
    } else if length == 6, name.has("nodeid", at: start) {
      self = .id
    } else if let ring = RingNumber(name, from: start) {
      let link = UInt32(truncatingIfNeeded: ring.isNegative ? 0 &- ring.magnitude : ring.magnitude)
      self = .address(link, isPlain: length == 10 && !ring.isNegative && link <= 7)
    } else if length == 12, name.has("quorum_votes", at: start) {
      self = .votes
    } else {
      self = .other
    }
  }
}

extension Projection.Entry: CustomStringConvertible {
  /// The entry as corosync-cmapctl(8) prints it, such as `totem.token (u32) = 1000`.
  ///
  /// The bytes of a string are not escaped.
  public var cmapctlLine: [UInt8] {
    Array("\(key.description) (\(value.type.label)) = ".utf8)
      + (value.stringBytes ?? Array(value.description.utf8))
  }

  /// The entry as corosync-cmapctl(8) prints it, escaped for a terminal.
  public var description: String { escaped(cmapctlLine) }
}
