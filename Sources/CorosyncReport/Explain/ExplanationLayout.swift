import CorosyncConf

/// Fits the lines of explanations into 80 columns.
package enum ExplanationLayout {
  private static let width = 80

  /// Returns a line as it is, or broken between words; the text after a label such as `do:` stays
  /// in its column.
  package static func lines(of line: String) -> [String] {
    let line = printable(line, asOneLine: true)
    if displayWidth(line) <= width { return [line] }
    let blanks = line.prefix { $0 == " " }.count
    let label = line.dropFirst(blanks).prefix { $0 != " " }
    let behindLabel = line.dropFirst(blanks + label.count).drop { $0 == " " }
    let column = blanks > 0 && label.hasSuffix(":") ? line.count - behindLabel.count : blanks
    let start = String(line.prefix(min(column, width / 2)))
    // Paragraphs go on at the margin, and headings are indented.
    let indentation = String(
      repeating: " ", count: start.isEmpty && !line.hasSuffix(".") ? 2 : start.count)
    var wrap = WrappedLinesBuilder(width: width, start: start)
    let room = width - indentation.count
    for part in UnbreakableParts(line.dropFirst(start.count)).fitting(room) where !part.isEmpty {
      for piece in LineWrapping.pieces(part, width: room) {
        wrap.add(piece, indentation: indentation)
      }
    }
    return wrap.lines
  }
}
