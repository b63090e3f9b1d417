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
    guard displayWidth(line) > width, !isOfFile else {
      lines = [line]
      return
    }
    let start = line.prefix { $0 == " " }
    // If a label comes before the text, as in `note:      text`, the next lines begin below the
    // text.
    let column = line.prefix(width / 2).matches(of: /[^ ] {2,}(?=[^ ])/).last
    let indentation = String(
      repeating: " ",
      count: column.map { displayWidth(String(line[..<$0.range.upperBound])) } ?? start.count + 2)
    var wrap = WrappedLinesBuilder(width: width, start: String(start))
    for part in UnbreakableParts(line.dropFirst(start.count)).all {
      // A command that does not fit below the text gets the whole width of the terminal.
      let hasRoom = indentation.count + displayWidth(part) <= width
      wrap.add(part, indentation: hasRoom ? indentation : "\(start)  ")
    }
    lines = wrap.lines
  }
}
