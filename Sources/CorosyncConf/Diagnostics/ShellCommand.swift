/// A command for a shell, which the user can type as it is printed.
///
/// In a literal, the fixed text is the shell's own syntax, and each interpolated value is one word,
/// whatever characters it has:
///
/// ```swift
/// let command: ShellCommand = "mv \(path) \(path + ".old")"  // mv '/a b' '/a b.old'
/// ```
///
/// An array of strings becomes a word for each element. Another command is inserted as it is.
package struct ShellCommand: Hashable, Sendable, CustomStringConvertible {
  /// The command line; no character of a word can control a terminal or begin a new line.
  package private(set) var description: String

  /// Creates the command that consists of these words.
  package init(words: some Sequence<String>) {
    description = words.map(Self.quoted).joined(separator: " ")
  }

  /// Creates a command that runs commands in order until one of them fails.
  package init(inOrder commands: [ShellCommand]) {
    description = commands.map(\.description).joined(separator: " && ")
  }

  /// True if the command is a list of words that need no quotes.
  ///
  /// Such a command means the same after a second shell has read it, as it does with ssh.
  package var isPlain: Bool {
    description.split(separator: " ").allSatisfy(Self.needsNoQuotes)
  }

  /// Returns the command with more words at its end.
  package func appending(_ words: [String]) -> ShellCommand {
    words.isEmpty ? self : "\(self) \(words)"
  }

  /// Returns the command with a `--force` option for each of the checks.
  package func forcing(_ checks: some Sequence<some CustomStringConvertible>) -> ShellCommand {
    appending(checks.flatMap { ["--force", $0.description] })
  }

  private static func needsNoQuotes(_ word: some StringProtocol) -> Bool {
    // zsh replaces "=name" with the path of a program.
    if word.isEmpty || word.hasPrefix("=") { return false }
    return word.utf8.allSatisfy { $0.isAlphanumeric || "/._-:=,+@".utf8.contains($0) }
  }

  private static func quoted(_ word: String) -> String {
    if needsNoQuotes(word) { return word }
    return "'" + word.unicodeScalars.map(withinQuotes).joined() + "'"
  }

  /// Returns the text that stands for a character between single quotes.
  private static func withinQuotes(_ scalar: Unicode.Scalar) -> String {
    // Each special case closes the single quotes, writes the character, and opens them again.
    if scalar == "'" { return #"'\''"# }  // \'
    if TerminalEscaper.isPrintable(scalar) { return String(scalar) }
    // printf can't be used for a line feed, because "$(...)" removes it from the end of the output.
    if scalar == "\n" { return #"'$'\n''"# }  // $'\n'
    let octalBytes = scalar.utf8.map { "\\" + String($0, radix: 8) }
    return #"'"$(printf '\#(octalBytes.joined())')"'"#  // "$(printf '\33')"
  }
}

extension ShellCommand: ExpressibleByStringInterpolation {
  package struct StringInterpolation: StringInterpolationProtocol {
    fileprivate var text = ""

    package init(literalCapacity: Int, interpolationCount: Int) {}

    package mutating func appendLiteral(_ syntax: String) { text += syntax }

    package mutating func appendInterpolation(_ word: some CustomStringConvertible) {
      text += ShellCommand.quoted(word.description)
    }

    /// Inserts a path so that it can't be taken for an option; `-` remains the standard input.
    package mutating func appendInterpolation(path: String) {
      appendInterpolation(path.hasPrefix("-") && path != "-" ? "./" + path : path)
    }

    package mutating func appendInterpolation(_ words: [String]) {
      appendInterpolation(ShellCommand(words: words))
    }

    package mutating func appendInterpolation(_ command: ShellCommand) {
      text += command.description
    }
  }

  package init(stringLiteral syntax: String) { description = syntax }

  package init(stringInterpolation: StringInterpolation) { description = stringInterpolation.text }
}

extension ShellCommand: Encodable {
  package func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    try container.encode(description)
  }
}

extension DefaultStringInterpolation {
  /// Puts a command into a message: `"to see why: \(command: "corosync-edit doctor \(name)")"`.
  package mutating func appendInterpolation(command: ShellCommand) {
    appendInterpolation(command.description)
  }
}
