import CorosyncConf

/// Answers a shell that asks for completions after the Tab key.
///
/// An error would appear in the middle of the command line. So if something can't be read, there
/// are just no completions.
enum CompletionResponder {
  /// The first argument of such a question: `---complete LINE [PART]`.
  ///
  /// LINE ends at the cursor. PART is the part of the last word that the shell replaces; a shell
  /// that sends PART gets the completions without explanations.
  static let word = "---complete"

  /// Prints the completions; returns false if the arguments are not such a question.
  static func answer(_ arguments: [String]) -> Bool {
    guard arguments.first == word, (2...3).contains(arguments.count) else { return false }
    var words = words(of: arguments[1])
    let typed = words.removeLast()
    let part = arguments.count == 3 ? Self.words(of: arguments[2]).last : nil
    let answer = CompletionFinder(words: words.dropFirst(), typed: typed).answer
    let lines = lines(of: answer, typed: typed, replacing: part)
    StandardOutput.write(lines.flatMap { Array("\($0)\n".utf8) })
    return true
  }

  /// Returns the lines for the shell; `part` is the end of the typed word that the shell replaces.
  private static func lines(of answer: CompletionAnswer, typed: String, replacing part: String?)
    -> [String]
  {
    switch answer {
    case .files: return ["\tfiles"]
    case .folders: return ["\tfolders"]
    case .choices(let choices):
      // Choices with control characters are left out, because nobody can type them.
      let matches = choices.filter { $0.text.hasPrefix(typed) && escaped($0.text) == $0.text }
      if let part {
        let kept = max(0, typed.count - part.count)
        return matches.map { String($0.text.dropFirst(kept)) }
      }
      return matches.map { choice in
        choice.summary.isEmpty ? choice.text : "\(choice.text)\t\(escaped(choice.summary))"
      }
    }
  }

  /// The words of a command line, split as a shell does; at least one.
  ///
  /// The last word is empty after a blank.
  private static func words(of line: String) -> [String] {
    var finished: [String] = []
    var word = ""
    var openQuote: Character?
    var rest = line[...]
    while let character = rest.popFirst() {
      switch character {
      case "\\" where openQuote != "'":
        if let literal = rest.popFirst() { word.append(literal) }
      case openQuote:
        openQuote = nil
      case "'" where openQuote == nil, "\"" where openQuote == nil:
        openQuote = character
      case " " where openQuote == nil, "\t" where openQuote == nil:
        if !word.isEmpty { finished.append(word) }
        word = ""
      default:
        word.append(character)
      }
    }
    return finished + [word]
  }
}
