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
    for (place, start) in starts.enumerated() {
      let isOverridden = place + 1 < starts.count && order(start, starts[place + 1]) == 0
      if !isOverridden { counting.append(entries[start.index]) }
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
