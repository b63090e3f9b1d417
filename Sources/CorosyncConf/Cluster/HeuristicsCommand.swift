/// A command of the heuristics, split into words as corosync-qdevice does it.
///
/// Blanks separate words, `"` keeps words together, and `\` makes the next byte an ordinary one.
/// `'` has no special meaning. Source: dynar-simple-lex.c and process-list.c
/// `process_list_parse_command` of corosync-qdevice.
package struct HeuristicsCommand: Sendable, Hashable {
  /// A mistake that makes the command different from what was meant; corosync-qdevice accepts it.
  package enum Flaw: Sendable, Hashable, CustomStringConvertible {
    /// The program has no full path.
    ///
    /// PATH is not searched, so the program is not found and the heuristics always fail.
    case noPath
    case openQuotation
    case singleQuotation
    /// An empty argument; everything behind it is lost.
    case emptyArgument
    /// A `#`, which starts no comment because no shell reads the line.
    case comment

    package var description: String {
      switch self {
      case .noPath: "it does not start with the path of a program, such as /bin/ping"
      case .openQuotation: "a quote is not closed"
      case .singleQuotation:
        "corosync-qdevice treats ' as an ordinary character, and only \" groups words into one "
          + "argument"
      case .emptyArgument: "corosync-qdevice truncates it at the empty argument"
      case .comment: "\"#\" does not start a comment here, so the rest is passed as arguments"
      }
    }
  }

  /// The program and its arguments.
  package private(set) var words: [[UInt8]] = []

  /// The first mistake in the command; nil if there is none.
  package private(set) var flaw: Flaw?

  private enum ScannerState {
    case betweenWords, inWord, afterBackslash, quoted, quotedAfterBackslash
  }

  package init(_ line: some Sequence<UInt8>) {
    var state = ScannerState.betweenWords
    var word: [UInt8] = []
    for byte in line {
      switch state {
      case .betweenWords where byte.isWhitespace:
        continue
      case .betweenWords:
        if byte == UInt8(ascii: "#") { note(.comment) }
        state = readUnquoted(byte, into: &word)
      case .inWord where byte.isWhitespace:
        let continues = finishWord(&word)
        guard continues else { return }
        state = .betweenWords
      case .inWord:
        state = readUnquoted(byte, into: &word)
      case .afterBackslash:
        word.append(byte)
        state = .inWord
      case .quoted:
        state = Self.readQuoted(byte, into: &word)
      case .quotedAfterBackslash:
        // Between quotes, a backslash escapes only a quote or another backslash.
        let isEscaped = byte == UInt8(ascii: "\\") || byte == UInt8(ascii: "\"")
        if !isEscaped { word.append(UInt8(ascii: "\\")) }
        word.append(byte)
        state = .quoted
      }
    }
    if state == .quoted || state == .quotedAfterBackslash { note(.openQuotation) }
    if state != .betweenWords { finishWord(&word) }
    let program = words.first ?? []
    if program.first != UInt8(ascii: "/") { note(.noPath) }
  }

  /// Reads a byte of a word outside of quotes, and returns the next state.
  private mutating func readUnquoted(_ byte: UInt8, into word: inout [UInt8]) -> ScannerState {
    if byte == UInt8(ascii: "\\") { return .afterBackslash }
    if byte == UInt8(ascii: "\"") { return .quoted }
    if byte == UInt8(ascii: "'") { note(.singleQuotation) }
    word.append(byte)
    return .inWord
  }

  /// Reads a byte between quotes, and returns the next state.
  private static func readQuoted(_ byte: UInt8, into word: inout [UInt8]) -> ScannerState {
    if byte == UInt8(ascii: "\\") { return .quotedAfterBackslash }
    if byte == UInt8(ascii: "\"") { return .inWord }
    word.append(byte)
    return .quoted
  }

  /// Adds a finished word; returns false if it is empty, which ends the command.
  @discardableResult
  private mutating func finishWord(_ word: inout [UInt8]) -> Bool {
    guard !word.isEmpty else {
      note(.emptyArgument)
      return false
    }
    words.append(word)
    word = []
    return true
  }

  /// Records a flaw, unless an earlier one is recorded.
  private mutating func note(_ flaw: Flaw) { self.flaw = self.flaw ?? flaw }
}
