import CorosyncConf
import CorosyncStore

/// What a program that has failed said about that, as one line.
///
/// The last line alone is often only a farewell or a pointer to a log, after the reason.
struct ProgramComplaint: CustomStringConvertible {
  /// The number of lines that are kept at the start and at the end of a long output.
  private static let linesAtEachEnd = 5

  /// The most characters that are kept of a line.
  private static let lineLimit = 300

  /// The lines, separated by semicolons; not escaped.
  let text: String

  /// Returns nil if the output is blank.
  init?(_ output: String) {
    let lines = output.split(whereSeparator: \.isNewline).map(Self.shortened)
      .filter { !$0.isEmpty }.uniqued()
    if lines.isEmpty { return nil }
    let isLong = lines.count > 2 * Self.linesAtEachEnd
    let start = Array(lines.prefix(Self.linesAtEachEnd))
    let end = Array(lines.suffix(Self.linesAtEachEnd))
    text = (isLong ? start + ["..."] + end : lines).joined(separator: "; ")
  }

  /// The text in a form that is safe to print.
  var description: String { escaped(text) }

  private static func shortened(_ line: Substring) -> String {
    let words = line.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    return words.count > lineLimit ? "\(words.prefix(lineLimit))..." : words
  }
}

extension ExternalProgram.Result {
  /// Returns a clause about the program's failure, followed by its error output if there is any.
  func explaining(_ failure: String) -> String {
    ProgramComplaint(errors).map { "\(failure): \($0)" } ?? failure
  }
}
