/// The name of a value in the daemon's configuration map, such as `totem.token`.
///
/// A name has 3 to 255 bytes of `A-Z a-z 0-9 . _ - / :`. Names are ordered by their bytes, as in
/// the map. Source: cmap_overview(3), the daemon's `icmap_is_valid_name_char`.
public struct CmapKey: Hashable, Sendable, Comparable, CustomStringConvertible {
  /// The name's text, ASCII only.
  public let description: String

  /// Creates a key from a name; nil if the map can't store it.
  public init?(_ name: some StringProtocol) {
    let name = String(name)
    guard CmapKey.isStorable(name.utf8) else { return nil }
    description = name
  }

  /// Creates a key from the bytes of a name; nil if the map can't store it.
  public init?(bytes: some Collection<UInt8>) {
    // Bytes that are not UTF-8 become U+FFFD, which no name can contain.
    self.init(String(decoding: bytes, as: UTF8.self))
  }

  /// Makes a key from the two parts of its name; nil if the map can't store it.
  init?(_ start: [UInt8], _ end: ArraySlice<UInt8>) {
    let count = start.count + end.count
    guard Self.lengths.contains(count), Self.nameBytes.containsAll(start.span),
      Self.nameBytes.containsAll(end.span)
    else { return nil }
    description = String(unsafeUninitializedCapacity: count) { text in
      text[text.initialize(fromContentsOf: start)...].initialize(fromContentsOf: end)
    }
  }

  private static let lengths = 3...255

  private static func isStorable(_ name: String.UTF8View) -> Bool {
    lengths.contains(name.count) && nameBytes.containsAll(name.span)
  }

  private static let nameBytes = ByteSet { $0.isAlphanumeric || "._-/:".utf8.contains($0) }

  /// Compares the first `length` bytes of the name with a text: negative if they sort first, 0 if
  /// they are equal.
  func order(to text: Span<UInt8>, length: Int = .max) -> Int {
    let name = description.utf8
    return name.span.extracting(first: length).order(to: text)
  }

  public static func < (left: CmapKey, right: CmapKey) -> Bool {
    // Names are ASCII, so the order of the strings is that of their bytes.
    left.description < right.description
  }

  /// True if the name starts with `prefix`.
  public func hasPrefix(_ prefix: String) -> Bool { description.hasPrefix(prefix) }
}

extension CmapKey: ExpressibleByStringLiteral, ExpressibleByStringInterpolation {
  /// Creates a key from a name that is written in the program.
  ///
  /// A name that the map can't store is a programmer error, which traps in debug builds. Use the
  /// failable initializers for names from outside.
  public init(stringLiteral name: String) {
    assert(CmapKey.isStorable(name.utf8), "not a valid cmap key name: \(name)")
    description = name
  }
}
