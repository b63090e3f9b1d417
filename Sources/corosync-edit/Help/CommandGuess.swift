import CorosyncConf

/// The names that people and other tools have for one of our commands.
struct CommandGuess: Sendable {
  /// Each spelling is the first words of a command line.
  let spellings: [[String]]
  private let hints: @Sendable (GuessedArguments) -> [String]

  /// `spellings` are separated by commas; `a|b c` stands for `a c` and `b c`.
  init(_ spellings: String, hints: @escaping @Sendable (GuessedArguments) -> [String]) {
    self.spellings = Self.spellings(in: spellings)
    self.hints = hints
  }

  init(
    _ spellings: String, to purpose: String,
    run command: @escaping @Sendable (GuessedArguments) -> ShellCommand
  ) {
    self.init(spellings) { [Self.hint(to: purpose, run: command($0), $0)] }
  }

  static func hint(to purpose: String, run command: ShellCommand, _ given: GuessedArguments)
    -> String
  {
    "to \(purpose): corosync-edit \(command.appending(given.keptOptions))"
  }

  /// The words with which people begin the command lines of other programs.
  static let otherPrograms = ["pvecm", "pcs", "crm", "cluster"]

  static func spellings(in patterns: String) -> [[String]] {
    patterns.split(separator: ",").flatMap(expanded)
  }

  private static func expanded(_ pattern: Substring) -> [[String]] {
    var spellings: [[String]] = [[]]
    for choices in pattern.split(separator: " ") {
      spellings = spellings.flatMap { start in
        choices.split(separator: "|").map { start + [String($0)] }
      }
    }
    return spellings
  }

  /// Returns what to run in place of a command with wrong arguments; nil if that is unknown.
  ///
  /// `mistake` is an option that the command lacks, or the message of the parser.
  static func hints(for mistake: String, of command: String, in arguments: [String]) -> [String]? {
    let words = command.split(separator: " ").map(String.init)
    // The parser's message may begin with a count, as in "2 unexpected arguments".
    let line = words + mistake.drop(while: \.isNumber).split { " ':".contains($0) }.map(String.init)
    let guess = ofArguments.first { $0.spellings.contains { line.starts(with: $0) } }
    return guess?.hints(GuessedArguments(Array(arguments.dropFirst(words.count))))
  }

  /// Returns what to run in place of a command line; nil if the table does not have its words.
  static func hints(for arguments: [String]) -> [String]? {
    let words = Array(arguments.drop(while: otherPrograms.contains))
    // People also put the verb first, as in "delete node".
    let verbLast = Array(words.prefix(2).reversed()) + words.dropFirst(2)
    let readings = [
      (words, 3), (words, 2), (verbLast, 2), (words, 1),
      (arguments, 3), (arguments, 2), (arguments, 1),
    ]
    for (line, length) in readings where line.count >= length {
      let start = Array(line.prefix(length))
      guard let guess = all.first(where: { $0.spellings.contains(start) }) else { continue }
      return guess.hints(GuessedArguments(Array(line.dropFirst(length))))
    }
    return nil
  }
}
