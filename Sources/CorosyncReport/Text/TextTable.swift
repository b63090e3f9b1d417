import CorosyncConf

/// A table of text, with two blanks between the columns.
package struct TextTable {
  /// The width in columns that every terminal is expected to have.
  package static let width = 80

  let rows: [[String]]

  /// The columns that are aligned to the right.
  let rightAligned: Set<Int>

  package init(rows: [[String]], rightAligned: Set<Int> = []) {
    self.rows = rows
    self.rightAligned = rightAligned
  }

  /// The lines of the table; a last column that is too wide continues below.
  package var lines: [String] {
    let widths = widths
    return rows.flatMap { lines(of: $0, widths) }
  }

  /// One line for each row, however wide.
  package var unwrappedLines: [String] {
    let widths = widths
    return rows.map { row in
      String((head(of: row, widths) + (row.last ?? "")).trimmingEnd { $0 == " " })
    }
  }

  /// The widths of all columns but the last.
  private var widths: [Int] {
    let count = rows.map(\.count).max() ?? 0
    return (0..<max(0, count - 1)).map { column in
      let cells = rows.compactMap { row in row.dropFirst(column).first }
      return cells.map(displayWidth).max() ?? 0
    }
  }

  /// The padded cells of a row, without the last one.
  private func head(of row: [String], _ widths: [Int]) -> String {
    var head = ""
    for (column, text) in row.dropLast().enumerated() {
      let blanks = String(repeating: " ", count: widths[column] - displayWidth(text))
      head += (rightAligned.contains(column) ? blanks + text : text + blanks) + "  "
    }
    return head
  }

  private func lines(of row: [String], _ widths: [Int]) -> [String] {
    let head = head(of: row, widths)
    let indentation = String(repeating: " ", count: displayWidth(head))
    var wrap = WrappedLinesBuilder(width: Self.width, start: head)
    for word in (row.last ?? "").split(separator: " ") {
      wrap.add(String(word), indentation: indentation)
    }
    return wrap.lines.map { line in String(line.trimmingEnd { $0 == " " }) }
  }
}
