import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncStore
import Glibc

/// Prints results and messages; the caller leaves out secrets.
struct Console {
  var isQuiet = false
  var color = ColorChoice.auto

  /// True if each stage of a change is printed on a line of its own.
  var isVerbose = false

  /// The format of results; with JSON, the standard output is for one value alone.
  var format = OutputOptions.Format.text

  var colorsOutput: Bool { color.colors(STDOUT_FILENO) }

  var isInteractive: Bool {
    Invocation.current.isTerminal(STDIN_FILENO) && Invocation.current.isTerminal(STDERR_FILENO)
  }

  /// True if results go to a terminal; control characters in them must then be escaped.
  var isTerminal: Bool { Invocation.current.isTerminal(STDOUT_FILENO) }

  /// The width of the terminal in columns; nil if results go elsewhere.
  var columns: Int? { Self.size(of: STDOUT_FILENO)?.columns }

  static func size(of file: Int32) -> (columns: Int, rows: Int)? {
    guard Invocation.current.isTerminal(file) else { return nil }
    var size = winsize()
    guard ioctl(file, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0, size.ws_row > 0 else {
      return nil
    }
    return (Int(size.ws_col), Int(size.ws_row))
  }

  /// The lowest number of elements of one kind to which a list is shortened.
  private static let leastListed = 3

  /// The lines of a report, whose long lists are shortened if it does not fit the terminal.
  ///
  /// `lines` makes the report with at most `limit` elements of one kind in each list. A limit of
  /// nil means all elements; it is always used if the output is no terminal.
  func fitted(_ lines: (_ limit: Int?) -> [String]) -> [String] { fitted(lines, text: { $0 }) }

  /// Returns ``fitted(_:)`` for lines of another type; `text` returns the text of a line.
  func fitted<Line>(_ lines: (_ limit: Int?) -> [Line], text: (Line) -> String) -> [Line] {
    let all = lines(nil)
    guard let size = Self.size(of: STDOUT_FILENO) else { return all }
    // The last row is for the prompt.
    func fits(_ lines: [Line]) -> Bool {
      let rowCount = lines.reduce(0) { sum, line in sum + wrapped(text(line)).count }
      return rowCount < size.rows
    }
    if fits(all) { return all }
    // No list can show more elements than the terminal has rows; go down from there.
    var limit = size.rows
    while limit > Self.leastListed, !fits(lines(limit)) { limit -= 1 }
    return lines(limit)
  }

  /// Breaks a line of a result to the width of the terminal; unchanged if the output is no
  /// terminal.
  func wrapped(_ line: String, for file: Int32 = STDOUT_FILENO) -> [String] {
    Self.size(of: file).map { WrappedLine(line, width: $0.columns).lines } ?? [line]
  }

  func output(_ text: String) {
    output(colored: [ColoredLine(text)])
  }

  func output(_ lines: some Sequence<String>) {
    for line in lines { output(line) }
  }

  func output(colored lines: [ColoredLine]) {
    for line in lines {
      Invocation.current.write(result: bytes(of: line, for: STDOUT_FILENO))
    }
  }

  func output(json value: some Encodable) throws { output(bytes: try JSONWriter.bytes(of: value)) }

  /// Prints a line with a value, without colors and line breaks, so that it can be copied.
  func output(value: String) {
    Invocation.current.write(result: Array("\(printable(value))\n".utf8))
  }

  func output(bytes: [UInt8]) { Invocation.current.write(result: bytes) }

  /// Prints a result in the chosen format: the value as JSON, or the lines as text.
  func print<Value: Encodable>(
    _ value: @autoclosure () throws -> Value, _ lines: @autoclosure () throws -> [String]
  ) throws {
    if format == .json { try output(json: value()) } else { output(try lines()) }
  }

  /// Prints a result if the format is JSON; the caller prints the text.
  func printIfJSON(_ value: some Encodable) throws { try print(value, []) }

  /// Prints a message about the work that is not a result; silent with `--quiet`.
  func note(_ text: String) {
    if !isQuiet { complain(text) }
  }

  func note(_ lines: [String]) {
    for line in lines { note(line) }
  }

  /// Prints an error or a warning, even with `--quiet`.
  func complain(_ text: String) { complain(colored: [ColoredLine(text)]) }

  func complain(colored lines: [ColoredLine]) {
    for line in lines { Invocation.current.write(message: bytes(of: line, for: STDERR_FILENO)) }
  }

  func complain(_ lines: [String]) {
    for line in lines { complain(line) }
  }

  /// Prints an error, and below it what to do about it.
  func complain(error: String, hints: [String] = []) {
    complain(["error: \(error)"] + hints.map(hintLine))
  }

  func complain(_ error: CommandError) { complain(error: error.message, hints: error.hints) }

  /// The bytes of a line for a terminal, without characters that control it.
  private func bytes(of line: ColoredLine, for file: Int32) -> [UInt8] {
    let text = printable(line.text)
    let shownColor = color.colors(file) ? line.color : nil
    let rows = line.isVerbatim ? [text] : wrapped(text, for: file)
    return rows.flatMap { row -> [UInt8] in
      guard let shownColor else { return Array("\(row)\n".utf8) }
      // The ANSI sequences that set the color and reset it.
      return Array("\u{1B}[\(shownColor.rawValue)m\(row)\u{1B}[0m\n".utf8)
    }
  }
}

extension Console {
  var showsProgress: Bool { !isQuiet && ColorChoice.canSteer(STDERR_FILENO) }

  /// Shows the progress of long work on a terminal, until something else is printed.
  func progress(_ text: String) {
    guard showsProgress else { return }
    ProgressLine.show(String(printable(text).prefix(progressWidth)))
  }

  /// Replaces the text of the progress, unless something else was printed since it was shown.
  func refreshProgress(_ text: String) {
    ProgressLine.refresh(String(printable(text).prefix(progressWidth)))
  }

  /// The columns that the progress may take: a line that is broken can't be overwritten.
  var progressWidth: Int { max(1, Self.size(of: STDERR_FILENO)?.columns ?? 80) - 1 }

  /// Returns the progress for things or machines that take long.
  static func waitText(for names: [String]) -> String {
    "waiting for \(list(names.map { escaped($0) }))"
  }
}

/// The line below an error or a warning that says what to do.
func hintLine(_ advice: String) -> String { "  hint: \(advice)" }

enum ColorChoice: String, ExpressibleByArgument, CaseIterable {
  /// Colors on a terminal that supports them, unless `NO_COLOR` is set: see no-color.org.
  case auto
  case always
  case never

  func colors(_ file: Int32) -> Bool {
    switch self {
    case .always: true
    case .never: false
    case .auto: Self.canSteer(file) && (variable("NO_COLOR") ?? "").isEmpty
    }
  }

  /// True if a file is a terminal that interprets escape sequences.
  static func canSteer(_ file: Int32) -> Bool {
    Invocation.current.isTerminal(file) && !["dumb", "", nil].contains(variable("TERM"))
  }
}
