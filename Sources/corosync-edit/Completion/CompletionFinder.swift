import ArgumentParser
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
    let kept = part.map { max(0, typed.count - $0.count) } ?? 0
    let lines: [String]
    switch CompletionFinder(words: words.dropFirst(), typed: typed).answer {
    case .files: lines = ["\tfiles"]
    case .folders: lines = ["\tfolders"]
    case .choices(let choices):
      // Choices with control characters are left out, because nobody can type them.
      let matches = choices.filter { $0.text.hasPrefix(typed) && escaped($0.text) == $0.text }
      lines = matches.map { choice in
        if part != nil { return String(choice.text.dropFirst(kept)) }
        return choice.summary.isEmpty ? choice.text : "\(choice.text)\t\(escaped(choice.summary))"
      }
    }
    StandardOutput.write(lines.flatMap { Array("\($0)\n".utf8) })
    return true
  }

  /// The words of a command line, split as a shell does; at least one.
  ///
  /// The last word is empty after a blank.
  private static func words(of line: String) -> [String] {
    var words = [""]
    var quote: Character?
    var isEscaped = false
    for character in line {
      if isEscaped {
        isEscaped = false
      } else if character == "\\", quote != "'" {
        isEscaped = true
        continue
      } else if character == quote {
        quote = nil
        continue
      } else if quote == nil {
        if character == "'" || character == "\"" {
          quote = character
          continue
        }
        if character == " " || character == "\t" {
          if words.last != "" { words.append("") }
          continue
        }
      }
      words[words.count - 1].append(character)
    }
    return words
  }
}

/// The possible completions at one place of a command line.
enum CompletionAnswer {
  /// Names of files or folders, which the shell completes by itself.
  case files, folders
  case choices([CompletionChoice])
}

/// A possible word, and its meaning.
struct CompletionChoice {
  let text: String
  var summary = ""
}

/// Finds the completions at the end of a command line.
///
/// The source is ArgumentParser's description of the command.
struct CompletionFinder {
  /// The words after the program's name, without the one that is being typed.
  let words: ArraySlice<String>
  let typed: String

  var answer: CompletionAnswer {
    let relayed = CommandRelayToMember.taken(from: Array(words))
    var rest = relayed?.rest[...] ?? words
    var command: any ParsableCommand.Type = CorosyncEditCommand.self
    while case let commands = command.configuration.subcommands, !commands.isEmpty {
      let names = commands.map { $0.configuration }
      guard let name = rest.popFirst() else {
        return .choices(
          names.filter(\.shouldDisplay).map {
            CompletionChoice(text: $0.commandName ?? "", summary: $0.abstract)
          } + ["--help", "--version"].map { CompletionChoice(text: $0) })
      }
      if name == "help" { continue }
      guard let index = names.firstIndex(where: { $0.commandName == name }) else {
        return .choices([])
      }
      command = commands[index]
    }
    return answer(of: CommandArgument.all(of: command), rest, isElsewhere: relayed != nil)
  }

  private func answer(
    of arguments: [CommandArgument], _ words: ArraySlice<String>, isElsewhere: Bool
  ) -> CompletionAnswer {
    func option(_ word: some StringProtocol) -> CommandArgument? {
      let name = word.drop { $0 == "-" }
      return arguments.first { $0.names?.contains { $0.name == name } ?? false }
    }
    var given: [String: String] = [:]
    var positions: [String] = []
    var open: CommandArgument?
    var hasOptions = true
    for word in words {
      if let option = open {
        given[option.name] = word
        open = nil
      } else if hasOptions, word.hasPrefix("-"), word != "-" {
        let parts = word.split(separator: "=", maxSplits: 1)
        guard let option = option(parts[0]) else {
          hasOptions = word != "--"
          continue
        }
        given[option.name] = parts.count > 1 ? String(parts[1]) : ""
        if option.kind == .option, parts.count == 1 { open = option }
      } else {
        positions.append(word)
      }
    }
    let values = CompletionValues(
      before: positions, file: given["file"], state: given["state-dir"], isElsewhere: isElsewhere)
    if let open { return values.answer(for: open, typed) }
    guard hasOptions, typed.hasPrefix("-") else {
      let places = arguments.filter { $0.kind == .positional }
      let place = places.dropFirst(positions.count).first ?? places.last { $0.isRepeating }
      return place.map { values.answer(for: $0, typed) } ?? .choices([])
    }
    if let sign = typed.firstIndex(of: "="), let option = option(typed[..<sign]) {
      let answer = values.answer(for: option, String(typed[typed.index(after: sign)...]))
      guard case .choices(let choices) = answer else { return answer }
      return .choices(
        choices.map { CompletionChoice(text: typed[...sign] + $0.text, summary: $0.summary) })
    }
    let options = arguments.filter { $0.shouldDisplay && $0.names != nil }
    return .choices(
      options.filter { $0.isRepeating || given[$0.name] == nil }
        .map { CompletionChoice(text: "--\($0.name)", summary: $0.abstract ?? "") })
  }
}
