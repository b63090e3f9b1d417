/// The difference between two contents of a file in the format of `diff -u`, without secrets.
package struct UnifiedDiff {
  /// The number of unchanged lines around a change.
  private static let context = 3

  private let difference: LineDifference
  private let header: String

  /// Compares the contents; `remark` follows the path of the new one.
  package init(from old: [UInt8], to new: [UInt8], path: String = "", remark: String = "") {
    difference = LineDifference(from: old, to: new, keepingLineFeeds: true)
    let name = Self.quoted(path)
    header = "--- \(name)\n+++ \(name)\(remark)\n"
  }

  /// Returns the diff; empty for equal contents.
  ///
  /// A terminal needs `escaping`, while `patch` needs every byte as it is.
  package func bytes(escaping: Bool) -> [UInt8] {
    let body = hunks.flatMap { bytes(of: $0, escaping: escaping) }
    return body.isEmpty ? [] : Array(header.utf8) + body
  }

  /// The hunks for a terminal, without the names of the files; empty for equal contents.
  package var lines: [String] {
    hunks.flatMap { bytes(of: $0, escaping: true) }.split(separator: .lineFeed)
      .map { String(decoding: $0, as: UTF8.self) }
  }

  private var hunks: [ArraySlice<LineDifference.Row>] {
    let rows = difference.rows
    var ranges: [Range<Int>] = []
    for index in rows.indices where rows[index].kind != .kept {
      var start = index - Self.context
      if let last = ranges.last, start < last.upperBound { start = ranges.removeLast().lowerBound }
      ranges.append(start..<index + Self.context + 1)
    }
    return ranges.map { rows[$0.clamped(to: rows.indices)] }
  }

  private func bytes(of rows: ArraySlice<LineDifference.Row>, escaping: Bool) -> [UInt8] {
    let old = rows.count { $0.kind != .added }
    let new = rows.count { $0.kind != .removed }
    let oldStart = old == 0 ? 0 : rows[rows.startIndex].old
    let newStart = new == 0 ? 0 : rows[rows.startIndex].new
    var bytes = Array("@@ -\(oldStart),\(old) +\(newStart),\(new) @@\n".utf8)
    for row in rows {
      bytes += row.kind.rawValue.utf8
      if escaping {
        bytes += difference.text(of: row).utf8
      } else {
        bytes += difference.content(of: row)
      }
      bytes.append(.lineFeed)
      if row.line.last != .lineFeed { bytes += "\\ No newline at end of file\n".utf8 }
    }
    return bytes
  }

  /// Returns a path as `patch` reads it: as a string of C if it has blanks or special characters.
  private static func quoted(_ path: String) -> String {
    func isPlain(_ scalar: Unicode.Scalar) -> Bool {
      TerminalEscaper.isPrintable(scalar) && scalar != "\"" && scalar != "\\"
    }
    func octal(_ byte: UInt8) -> String { "\\\(byte >> 6)\((byte >> 3) & 7)\(byte & 7)" }

    if path.unicodeScalars.allSatisfy({ isPlain($0) && $0 != " " }) { return path }
    let parts = path.unicodeScalars.map { isPlain($0) ? String($0) : $0.utf8.map(octal).joined() }
    return "\"\(parts.joined())\""
  }
}
