/// The work in a copy of a file that a merge has not carried over.
///
/// ``MergeChanges`` carries keys and new comments. It drops the order and the spacing of the other
/// lines, and the values that lose a conflict.
package struct LinesLostInMerge {
  /// The numbers of the lines in the copy at which work is lost, from 1, in order.
  package let numbers: [Int]

  /// Compares a `copy` of `base` with the result of merging it and `other`, another copy.
  package init(of copy: Document, in merged: Document, base: Document, other: Document) {
    // The result may differ from the copy only by the changes of the other side.
    var ofOtherSide: [ChangedLine: Int] = [:]
    for row in Self.changes(from: base, to: other) {
      ofOtherSide[ChangedLine(row), default: 0] += 1
    }
    // A new line counts as carried over wherever it is, and however it is indented.
    let carried = Self.texts(in: copy).subtracting(Self.texts(in: base))
      .intersection(Self.texts(in: merged))
    numbers = Self.changes(from: copy, to: merged).compactMap { row in
      if let count = ofOtherSide[ChangedLine(row)], count > 0 {
        ofOtherSide[ChangedLine(row)] = count - 1
        return nil
      }
      return carried.contains(Self.text(of: row.line)) ? nil : row.old
    }
  }

  package var isEmpty: Bool { numbers.isEmpty }

  private struct ChangedLine: Hashable {
    let kind: LineDifference.Row.Kind
    let line: ArraySlice<UInt8>

    init(_ row: LineDifference.Row) {
      kind = row.kind
      line = row.line
    }
  }

  /// Returns the lines that differ, except that of `config_version`, which is never merged.
  private static func changes(from old: Document, to new: Document) -> [LineDifference.Row] {
    LineDifference(from: old.bytes, to: new.bytes).rows.filter { row in
      row.kind != .kept && !text(of: row.line).starts(with: "config_version:".utf8)
    }
  }

  private static func texts(in document: Document) -> Set<[UInt8]> {
    Set(document.bytes.split(separator: .lineFeed).map(text))
  }

  private static func text(of line: ArraySlice<UInt8>) -> [UInt8] {
    line.filter { !$0.isWhitespace }
  }
}
