import CorosyncConf

/// A range in a file, in lines and columns.
public struct SourceSpan: Sendable, Hashable {
  /// One end of a span.
  public struct Point: Sendable, Hashable, Comparable {
    /// The number of the physical line, from 1.
    public let line: Int

    /// The column in bytes, from 1.
    public let column: Int

    /// The column in Unicode scalars, from 1; a byte that is not valid UTF-8 counts as one.
    public let character: Int

    public static func < (left: Point, right: Point) -> Bool {
      (left.line, left.column) < (right.line, right.column)
    }
  }

  /// The position of the first byte.
  public let start: Point

  /// The position after the last byte; equal to ``start`` if the span marks the place of something
  /// that is missing.
  public let end: Point
}

extension SourceSpan {
  init(_ range: Range<Int>, in document: Document) {
    start = Point(range.lowerBound, in: document)
    end = range.isEmpty ? start : Point(range.upperBound, in: document)
  }
}

extension SourceSpan.Point {
  fileprivate init(_ offset: Int, in document: Document) {
    let position = document.position(of: offset)
    line = position.line
    column = position.column
    let before = document[offset - (position.column - 1)..<offset]
    character = String(decoding: before, as: UTF8.self).unicodeScalars.count + 1
  }
}
