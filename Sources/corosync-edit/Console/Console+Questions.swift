import CorosyncConf
import Glibc

extension Console {
  /// The answer to a question that takes yes or no, and perhaps other letters.
  enum Answer: Equatable {
    case yes
    case no

    /// One of the other choices, as the caller has named it.
    case other(String)
  }

  /// The columns that are left free after a question, for the answer.
  private static let roomForAnswer = 4

  /// The error of a command that has to ask for confirmation, and can't; it says why.
  var inabilityToAsk: CommandError {
    let hasTerminalInput = Invocation.current.isTerminal(STDIN_FILENO)
    let stream = hasTerminalInput ? "standard error" : "standard input"
    var hints = ["to proceed without a prompt, add --yes"]
    if hasTerminalInput {
      hints.insert("to keep a record of the session, use script(1) in place of tee or 2>", at: 0)
    }
    return CommandError(
      .refused, "not confirmed: can't ask, because the \(stream) is not a terminal", hints: hints)
  }

  /// Asks the user; returns the answer in lower case without extra blanks, or nil at the end of the
  /// input.
  func ask(_ question: String) -> String? {
    let text = printable(question)
    let columns = Self.size(of: STDERR_FILENO)?.columns
    let lines = columns.map { WrappedLine(text, width: max(1, $0 - Self.roomForAnswer)).lines }
    Invocation.current.write(message: Array("\((lines ?? [text]).joined(separator: "\n")) ".utf8))
    guard let line = readLine() else { return nil }
    return line.split(whereSeparator: \.isWhitespace).joined(separator: " ").lowercased()
  }

  /// Asks until the answer is yes, no, or one of the `others`; a word's first letter stands for it.
  ///
  /// Enter gives the `usual` answer, and the end of the input counts as no.
  func answer(to question: String, usual: Answer = .no, others: [String] = []) -> Answer {
    let choices = [("yes", Answer.yes), ("no", .no)] + others.map { ($0, .other($0)) }
    while true {
      guard let typed = ask("\(question) \(usual == .yes ? "[Y/n]" : "[y/N]")") else { return .no }
      if typed.isEmpty { return usual }
      for (word, answer) in choices where typed == word || typed == word.prefix(1) { return answer }
      complain("please answer \(list(choices.map { word, _ in String(word.prefix(1)) }, "or"))")
    }
  }

  /// Asks the user; no answer counts as no.
  func agrees(to question: String) -> Bool { answer(to: question) == .yes }
}
