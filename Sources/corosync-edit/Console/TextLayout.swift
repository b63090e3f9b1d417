import CorosyncConf
import CorosyncReport

/// A line that is broken to the width of a terminal.
///
/// A command is never broken, because a shell would run only its first part. The lines of a file
/// stay whole for the same reason.
struct WrappedLine {
  let lines: [String]

  init(_ line: String, width: Int) {
    let isOfFile = line.hasPrefix("- ") || line.hasPrefix("+ ") || line.contains("\n")
    guard Self.width(of: line) > width, !isOfFile else {
      lines = [line]
      return
    }
    let start = line.prefix { $0 == " " }
    // If a label comes before the text, as in `note:      text`, the next lines begin below the
    // text.
    let column = line.prefix(width / 2).matches(of: /[^ ] {2,}(?=[^ ])/).last
    let indentation = String(
      repeating: " ",
      count: column.map { Self.width(of: String(line[..<$0.range.upperBound])) } ?? start.count + 2)
    var wrap = WrappedLinesBuilder(width: width, start: String(start), measure: Self.width(of:))
    for part in UnbreakableParts(line.dropFirst(start.count)).all {
      // A command that does not fit below the text gets the whole width of the terminal.
      let hasRoom = indentation.count + Self.width(of: part) <= width
      wrap.add(part, indentation: hasRoom ? indentation : "\(start)  ")
    }
    lines = wrap.lines
  }

  /// The width of a text in columns, without the codes of its colors.
  private static func width(of text: String) -> Int {
    guard text.contains("\u{1B}") else { return displayWidth(text) }
    return displayWidth(text.replacing(/\u{1B}\[[0-9;]*m/, with: ""))
  }
}

/// A table of text, with two blanks between the columns.
struct TextTable {
  /// The width in columns that every terminal is expected to have.
  static let width = 80

  let rows: [[String]]

  /// The columns that are aligned to the right.
  var rightAligned: Set<Int> = []

  /// The lines of the table; a last column that is too wide continues below.
  var lines: [String] {
    let widths = widths
    return rows.flatMap { lines(of: $0, widths) }
  }

  /// One line for each row, however wide.
  var unwrappedLines: [String] {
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
      return cells.map(\.count).max() ?? 0
    }
  }

  /// The padded cells of a row, without the last one.
  private func head(of row: [String], _ widths: [Int]) -> String {
    var head = ""
    for (column, text) in row.dropLast().enumerated() {
      let blanks = String(repeating: " ", count: widths[column] - text.count)
      head += (rightAligned.contains(column) ? blanks + text : text + blanks) + "  "
    }
    return head
  }

  private func lines(of row: [String], _ widths: [Int]) -> [String] {
    let head = head(of: row, widths)
    let indentation = String(repeating: " ", count: head.count)
    var wrap = WrappedLinesBuilder(width: Self.width, start: head) { $0.count }
    for word in (row.last ?? "").split(separator: " ") {
      wrap.add(String(word), indentation: indentation)
    }
    return wrap.lines.map { line in String(line.trimmingEnd { $0 == " " }) }
  }
}
