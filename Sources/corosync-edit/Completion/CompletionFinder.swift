import ArgumentParser
import CorosyncConf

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
    // With `--cluster` the command runs on another machine; `rest` is the line without that option.
    let relayed = CommandRelayToMember.taken(from: Array(words))
    var rest = relayed?.rest[...] ?? words
    var command: any ParsableCommand.Type = CorosyncEditCommand.self
    // Follow the words down to a command that has no subcommands.
    while !command.configuration.subcommands.isEmpty {
      let subcommands = command.configuration.subcommands
      guard let name = rest.popFirst() else { return .choices(Self.choices(of: subcommands)) }
      if name == "help" { continue }
      guard let named = subcommands.first(where: { $0.configuration.commandName == name }) else {
        return .choices([])
      }
      command = named
    }
    return answer(of: CommandArgument.all(of: command), rest, isElsewhere: relayed != nil)
  }

  private static func choices(of subcommands: [any ParsableCommand.Type]) -> [CompletionChoice] {
    let visible = subcommands.map { $0.configuration }.filter(\.shouldDisplay)
    return visible.map { CompletionChoice(text: $0.commandName ?? "", summary: $0.abstract) }
      + [CompletionChoice(text: "--help"), CompletionChoice(text: "--version")]
  }

  /// Completes an argument of a command that has no subcommands.
  private func answer(
    of arguments: [CommandArgument], _ words: ArraySlice<String>, isElsewhere: Bool
  ) -> CompletionAnswer {
    let given = GivenArguments(words, of: arguments)
    let values = CompletionValues(
      before: given.positionals, file: given.options["file"], state: given.options["state-dir"],
      isElsewhere: isElsewhere)
    if let option = given.optionAwaitingValue { return values.answer(for: option, typed) }

    let isOption = given.acceptsOptions && typed.hasPrefix("-")
    guard isOption else {
      let positionals = arguments.filter { $0.kind == .positional }
      let next = positionals.dropFirst(given.positionals.count).first
      // After the last positional argument, only a repeating one takes more words.
      guard let argument = next ?? positionals.last(where: \.isRepeating) else {
        return .choices([])
      }
      return values.answer(for: argument, typed)
    }

    // The value in `--option=value`.
    if let sign = typed.firstIndex(of: "="), let option = arguments.option(typed[..<sign]) {
      let answer = values.answer(for: option, String(typed[typed.index(after: sign)...]))
      guard case .choices(let choices) = answer else { return answer }
      return .choices(
        choices.map { CompletionChoice(text: typed[...sign] + $0.text, summary: $0.summary) })
    }

    // Only options and flags have names.
    let options = arguments.filter { $0.shouldDisplay && $0.names != nil }
    let stillPossible = options.filter { $0.isRepeating || given.options[$0.name] == nil }
    return .choices(
      stillPossible.map { CompletionChoice(text: "--\($0.name)", summary: $0.abstract ?? "") })
  }
}

/// The complete words of a command line after the command's name.
private struct GivenArguments {
  /// The values by the names of their options; empty for a flag.
  private(set) var options: [String: String] = [:]
  private(set) var positionals: [String] = []

  /// The option in the last word, if its value is still missing.
  private(set) var optionAwaitingValue: CommandArgument?

  /// False after `--`.
  private(set) var acceptsOptions = true

  init(_ words: ArraySlice<String>, of arguments: [CommandArgument]) {
    for word in words {
      if let option = optionAwaitingValue {
        options[option.name] = word
        optionAwaitingValue = nil
      } else if acceptsOptions, word.hasPrefix("-"), word != "-" {
        readOption(word, of: arguments)
      } else {
        positionals.append(word)
      }
    }
  }

  private mutating func readOption(_ word: String, of arguments: [CommandArgument]) {
    // The word is `--name`, `--name=value`, or the `--` that ends the options.
    let parts = word.split(separator: "=", maxSplits: 1)
    guard let option = arguments.option(parts[0]) else {
      if word == "--" { acceptsOptions = false }
      return
    }
    let value = parts.dropFirst().first
    options[option.name] = String(value ?? "")
    if option.kind == .option, value == nil { optionAwaitingValue = option }
  }
}

extension [CommandArgument] {
  /// Returns the option that a word such as `--file` or `-f` names.
  fileprivate func option(_ word: Substring) -> CommandArgument? {
    let name = word.drop { $0 == "-" }
    return first { argument in
      (argument.names ?? []).contains { $0.name == name }
    }
  }
}
