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
    guard let position = Int(exactly: name.number(at: &index)), index > start, index < name.count,
      name[index] == UInt8(ascii: ".")
    else { return nil }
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
    } else {
      self = length == 12 && name.has("quorum_votes", at: start) ? .votes : .other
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

/// The keys and problems that a reader has found so far.
struct ProjectionInProgress {
  /// The most bytes in a name that the daemon builds itself; it cuts off the rest.
  static let builtNameLimit = 254

  /// The values in the order in which they were set; the last one of each key counts.
  private var entries: [Projection.Entry] = []
  private(set) var problems: [ValueProblem] = []
  private(set) var unresolvedAccess: [Projection.Entry] = []

  /// Makes an empty store with room for the keys of a file with this many lines.
  init(lines: Int) { entries.reserveCapacity(lines * 2 / 3) }

  /// Sets the key `start` + `end`; returns false if the map can't store this name.
  mutating func set(
    _ start: [UInt8], _ end: ArraySlice<UInt8>, _ value: CmapValue, _ origin: Projection.Origin
  ) -> Bool {
    guard let key = CmapKey(start, end) else { return false }
    entries.append(
      Projection.Entry(key: key, value: value, origin: origin, place: Projection.ParsedKeyName(key))
    )
    return true
  }

  /// Notes a user or group whose id is unknown: see ``Projection/unresolvedAccess``.
  mutating func addUnresolved(
    _ start: [UInt8], name: ArraySlice<UInt8>, _ origin: Projection.Origin
  ) {
    let storable = name.prefix(Self.builtNameLimit - start.count).map { byte in
      CmapKey(start, [byte]) == nil ? UInt8(ascii: "_") : byte
    }
    guard let key = CmapKey(start, storable[...]) else { return }
    unresolvedAccess.append(
      Projection.Entry(
        key: key, value: .uint8(1), origin: origin, place: Projection.ParsedKeyName(key)))
  }

  mutating func report(_ problem: ValueProblem) { problems.append(problem) }

  /// The last entry of each key, sorted by key.
  func sortedEntries() -> [Projection.Entry] {
    var starts = entries.indices.map { KeyPrefixForSorting(of: entries[$0].key, index: $0) }
    starts.sort { left, right in
      let order = order(left, right)
      return order == 0 ? left.index < right.index : order < 0
    }
    var counting: [Projection.Entry] = []
    counting.reserveCapacity(starts.count)
    for (place, start) in starts.enumerated()
    where place + 1 == starts.count || order(start, starts[place + 1]) != 0 {
      counting.append(entries[start.index])
    }
    return counting
  }

  /// The first 24 bytes of an entry's key as numbers; nearly all keys differ in them.
  private struct KeyPrefixForSorting {
    let numbers: (UInt64, UInt64, UInt64)
    let index: Int

    init(of key: CmapKey, index: Int) {
      let name = key.description.utf8
      let bytes = name.span
      numbers = (bytes.eight(at: 0), bytes.eight(at: 8), bytes.eight(at: 16))
      self.index = index
    }
  }

  /// Compares two keys: negative if `left` sorts first, 0 if they are equal.
  @inline(__always)
  private func order(_ left: KeyPrefixForSorting, _ right: KeyPrefixForSorting) -> Int {
    if left.numbers != right.numbers { return left.numbers < right.numbers ? -1 : 1 }
    let name = entries[right.index].key.description.utf8
    return entries[left.index].key.order(to: name.span)
  }
}
