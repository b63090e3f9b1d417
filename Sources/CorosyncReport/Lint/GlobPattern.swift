/// A pattern for paths: `*` stands for any characters except a slash, `?` for a single one, and
/// `**` for any directories.
///
/// A pattern without a slash matches the name of a file in any directory. Matching takes time in
/// proportion to the pattern's length times the path's length, at most.
public struct GlobPattern: Sendable, Hashable {
  private let parts: [[UInt8]]

  /// The pattern as it was written.
  let text: String

  /// Creates a pattern; any text is valid.
  public init(_ text: String) {
    self.text = text
    let parts = text.utf8.split(separator: UInt8(ascii: "/")).map { Array($0) }
      .filter { $0 != [UInt8(ascii: ".")] }
    let isPath = text.isEmpty || text.utf8.contains(UInt8(ascii: "/"))
    self.parts = isPath ? parts : [Self.anyFolders] + parts
  }

  /// Returns true if two patterns are the same, apart from redundant dots and slashes.
  public static func == (left: Self, right: Self) -> Bool { left.parts == right.parts }

  /// Hashes what `==` compares.
  public func hash(into hasher: inout Hasher) { hasher.combine(parts) }

  private static let anyFolders = Array("**".utf8)

  /// Returns true if the pattern matches a relative path such as `clusters/a/corosync.conf`.
  public func matches(_ path: String) -> Bool {
    let names = path.utf8.split(separator: UInt8(ascii: "/")).map { Array($0) }
    return Self.matches(
      names, parts, isStar: { $0 == Self.anyFolders },
      fits: { Self.matches($0, $1, isStar: { $0 == UInt8(ascii: "*") }) { $1 == $0 || $1 == 0x3F } }
    )
  }

  /// Returns true if items match a pattern, in which a star stands for any number of items.
  ///
  /// After a mismatch only the latest star has to be tried again, so the time is not exponential.
  private static func matches<Item>(
    _ items: [Item], _ pattern: [Item], isStar: (Item) -> Bool, fits: (Item, Item) -> Bool
  ) -> Bool {
    var item = 0
    var part = 0
    var lastStar: (part: Int, item: Int)?
    while item < items.count {
      if part < pattern.count, isStar(pattern[part]) {
        lastStar = (part, item)
        part += 1
      } else if part < pattern.count, fits(items[item], pattern[part]) {
        item += 1
        part += 1
      } else if let (star, start) = lastStar {
        lastStar = (star, start + 1)
        item = start + 1
        part = star + 1
      } else {
        return false
      }
    }
    return pattern[part...].allSatisfy(isStar)
  }
}
