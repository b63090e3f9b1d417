/// A replacement of some bytes of a document.
public struct SourceEdit: Sendable, Hashable {
  /// The bytes to replace; empty for an insertion.
  public let range: Range<Int>

  /// The new bytes; empty for a removal.
  public let replacement: [UInt8]

  /// Creates an edit that replaces the bytes in `range` with `replacement`.
  public init(range: Range<Int>, replacement: some Sequence<UInt8>) {
    self.range = range
    self.replacement = Array(replacement)
  }

  /// An edit that inserts `bytes` before the byte at `offset`.
  public static func insert(_ bytes: some Sequence<UInt8>, at offset: Int) -> SourceEdit {
    SourceEdit(range: offset..<offset, replacement: bytes)
  }

  /// An edit that removes the bytes in `range`.
  public static func remove(_ range: Range<Int>) -> SourceEdit {
    SourceEdit(range: range, replacement: [])
  }

  /// The shortest single edit that turns `old` into `new`; empty if they are equal.
  static func difference(from old: [UInt8], to new: [UInt8]) -> [SourceEdit] {
    if old == new { return [] }
    let start = zip(old, new).prefix { $0 == $1 }.count
    let end = zip(old[start...].reversed(), new[start...].reversed()).prefix { $0 == $1 }.count
    return [SourceEdit(range: start..<old.count - end, replacement: new[start..<new.count - end])]
  }
}

/// The reason why edits can't be applied.
public enum SourceEditError: Error, Hashable, CustomStringConvertible {
  /// Two edits replace the same bytes, or one inserts inside the range of the other.
  case overlap(SourceEdit, SourceEdit)
  /// The range of an edit is outside of the bytes.
  case outOfBounds(SourceEdit, count: Int)

  public var description: String {
    switch self {
    case .overlap(let first, let second):
      "edits of bytes \(first.range) and \(second.range) overlap"
    case .outOfBounds(let edit, let count):
      "edit of bytes \(edit.range) is outside \(counted(count, "byte"))"
    }
  }
}

extension Sequence<SourceEdit> {
  /// Returns `bytes` with the edits applied.
  ///
  /// The edits can be in any order; insertions at the same offset are made in the order given.
  /// Throws ``SourceEditError`` if two edits overlap or one is out of bounds.
  public func apply(to bytes: [UInt8]) throws(SourceEditError) -> [UInt8] {
    let sorted = self.enumerated().sorted {
      ($0.element.range.lowerBound, $0.element.range.upperBound, $0.offset)
        < ($1.element.range.lowerBound, $1.element.range.upperBound, $1.offset)
    }
    var result: [UInt8] = []
    var copied = 0
    var previous: SourceEdit?
    for (_, edit) in sorted {
      guard edit.range.lowerBound >= 0, edit.range.upperBound <= bytes.count else {
        throw .outOfBounds(edit, count: bytes.count)
      }
      if let previous, edit.range.lowerBound < copied { throw .overlap(previous, edit) }
      result += bytes[copied..<edit.range.lowerBound]
      result += edit.replacement
      copied = edit.range.upperBound
      previous = edit
    }
    result += bytes[copied...]
    return result
  }
}
