/// Fills lines with words, up to a width.
///
/// A word is never split: one that is too wide gets a line of its own.
package struct WrappedLinesBuilder {
  private let width: Int
  private var finished: [String] = []
  private var line: String
  private var columns: Int
  private var hasWords = false

  /// Begins the first line with `start`; `width` is in columns, as ``displayWidth(_:)`` counts them.
  package init(width: Int, start: String = "") {
    self.width = width
    line = start
    columns = displayWidth(start)
  }

  /// The lines so far; there is at least one.
  package var lines: [String] { finished + [line] }

  /// Adds a word; if it does not fit, it goes on a new line that begins with `indentation`.
  package mutating func add(_ word: String, indentation: String) {
    let length = displayWidth(word)
    if hasWords, columns + 1 + length > width { beginLine(indentation: indentation) }
    line += hasWords ? " \(word)" : word
    columns += length + (hasWords ? 1 : 0)
    hasWords = true
  }

  /// Begins a new line, even if the current one has room left.
  package mutating func beginLine(indentation: String) {
    finished.append(line)
    line = indentation
    columns = displayWidth(indentation)
    hasWords = false
  }
}

extension String {
  /// Returns the text in lines of at most `width` columns; all lines but the first are indented
  /// by two more blanks.
  package func wrapped(_ width: Int = 78, indent: Int = 0) -> [String] {
    let start = String(repeating: " ", count: indent)
    var wrap = WrappedLinesBuilder(width: width, start: start)
    for part in UnbreakableParts(self[...]).fitting(width - indent - 2) {
      wrap.add(part, indentation: "\(start)  ")
    }
    return wrap.lines
  }
}
