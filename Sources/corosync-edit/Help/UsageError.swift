import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

/// A command line that can't be parsed, with what to run instead.
struct UsageError {
  /// The mistake, as one clause.
  private(set) var message: String

  /// What to run instead, one line each.
  private(set) var hints: [String]

  /// The hint for a mistake that has no better one; nil if the words name no command.
  private var generalHint: String?

  /// False if the hints only point to the help.
  var hasOwnHint: Bool { hints != [generalHint] }

  /// Explains wrong arguments; `parserMessage` is used unless a better message is known.
  init(_ parserMessage: String, in arguments: [String]) {
    var command: any ParsableCommand.Type = CorosyncEditCommand.self
    // The words that name `command`, each followed by a space.
    var path = ""
    // A guess repeats arguments, so none is made if one of them is a secret.
    let mayGuess = !Self.hasSecret(arguments)
    // Follow the first words down to the command that they name.
    for word in arguments.prefix(while: { !$0.hasPrefix("-") && $0 != "help" }) {
      let commands = command.configuration.subcommands
      if commands.isEmpty { break }
      guard let next = commands.first(where: { $0._commandName == word }) else {
        message = "unknown command \"\(path)\(redacted(word))\""
        let guessed = mayGuess ? CommandGuess.hints(for: arguments) : nil
        let explained = path.isEmpty && mayGuess ? Self.hints(toExplain: word) : nil
        hints = guessed ?? explained ?? Self.hints(forUnknownCommand: word, command, path)
        return
      }
      command = next
      path += "\(word) "
    }
    message = Self.clause(parserMessage)
    hints = ["for usage: corosync-edit \(path)--help"]
    generalHint = hints.first

    let beforeTerminator = arguments.prefix { $0 != "--" }
    if let option = beforeTerminator.first(where: ["--json", "--check"].contains),
      let better = Self.hints(forOption: option, of: command)
    {
      message = "unknown option '\(option)'"
      hints = better
    } else if let subcommand = beforeTerminator.first(where: Self.names(in: command).contains) {
      // The search for the command has stopped at an option, and a subcommand follows it.
      message = "an option precedes the command"
      hints = ["put options after the command: corosync-edit \(path)\(subcommand) OPTIONS"]
    } else if mayGuess {
      guessIntention(of: arguments, for: command, at: path)
    }
  }

  /// Returns the error for `help` with words that name no command; nil for other arguments.
  ///
  /// ArgumentParser would print the help of the whole program, or of the group.
  init?(ofHelpWith arguments: [String]) {
    guard arguments.first == "help" else { return nil }
    let topic = Array(arguments.dropFirst().prefix { !$0.hasPrefix("-") })
    let noComplaint = ""
    self.init(noComplaint, in: topic)
    if message == noComplaint { return nil }
  }

  /// Returns the hint for a word that is a key, a section, a rule or a check; nil for other words.
  private static func hints(toExplain word: String) -> [String]? {
    let isKnown =
      switch Explanation(word) {
      case .rule, .keys: true
      case .messages, nil: CheckExplanation(RuleID(rawValue: word)) != nil
      }
    return isKnown ? ["to see what it means: \(command: "corosync-edit explain \(word)")"] : nil
  }

  /// Replaces the general hint if the arguments show what the user has meant.
  ///
  /// `path` has the words that name the command, each followed by a space.
  private mutating func guessIntention(
    of arguments: [String], for command: any ParsableCommand.Type, at path: String
  ) {
    if let hint = OptionGuess(for: command).hint(forAddressesIn: arguments) {
      hints = [hint]
      return
    }
    let beforeTerminator = arguments.prefix { $0 != "--" }
    guard let option = Self.unknownOption(among: beforeTerminator, of: command) else {
      if let better = CommandGuess.hints(for: message, of: path, in: arguments) { hints = better }
      return
    }
    // ArgumentParser takes the value of an unknown option for another argument, and complains about
    // that first.
    message = "unknown option '\(escaped(option))'"
    if let better = CommandGuess.hints(for: option, of: path, in: arguments) {
      hints = better
    } else if let meant = OptionGuess(for: command).option(meantBy: option) {
      hints = ["did you mean \(meant)?"]
    }
  }

  private static func hasSecret(_ arguments: [String]) -> Bool {
    let line = arguments.joined(separator: " ")
    return Secrets(inCommand: arguments).hidden(in: line) != line
  }

  /// Returns the first option that a command does not have.
  private static func unknownOption(
    among words: ArraySlice<String>, of command: any ParsableCommand.Type
  ) -> String? {
    guard command.configuration.subcommands.isEmpty else { return nil }
    var kinds: [String: CommandArgument.Kind] = ["--version": .flag]
    for argument in CommandArgument.all(of: command) {
      for name in (argument.names ?? []).map(\.option) {
        kinds[name] = argument.kind
      }
    }
    for (previous, word) in zip(words, words.dropFirst()) {
      let isValueOfOption = kinds[previous] == .option
      if isValueOfOption { continue }
      let name = String(word.prefix { $0 != "=" })
      let isOption = name.hasPrefix("-") && name.first { $0 != "-" }?.isLetter == true
      // Such as `-qy` for `-q -y`.
      let joinsShortOptions = name.dropFirst().allSatisfy { kinds["-\($0)"] != nil }
      if isOption, kinds[name] == nil, !joinsShortOptions { return name }
    }
    return nil
  }

  /// A sentence of ArgumentParser in the form of this program's messages.
  private static func clause(_ sentence: String) -> String {
    var text = sentence.replacing(/\ Did you mean '-.*/, with: "")
    // A word in capitals, such as PATH, stays as it is.
    if text.dropFirst().first?.isUppercase == false {
      text = text.prefix(1).lowercased() + text.dropFirst()
    }
    if text.hasSuffix(".") { text.removeLast() }
    return text
  }

  /// Returns the hints for a misplaced `--json` or `--check`; nil if the mistake must be another
  /// one.
  private static func hints(forOption option: String, of command: any ParsableCommand.Type)
    -> [String]?
  {
    guard command.configuration.subcommands.isEmpty else {
      if option == "--check" { return CommandGuess.waysToCheck }
      return ["use --format json after a command: corosync-edit status --format json"]
    }
    if option == "--json" { return nil }
    let names = CommandArgument.all(of: command).filter(\.shouldDisplay).map(\.name)
    if names.contains("check") { return nil }
    guard names.contains("dry-run") else { return CommandGuess.waysToCheck }
    return ["to check without changing anything, use --dry-run"]
  }

  /// Names the commands that the user may have meant by an unknown name, the best one first.
  ///
  /// In a group such as `node`, these are all of its commands if none is similar. At the top level,
  /// a name such as `add` gives the commands with that name in the groups.
  private static func hints(
    forUnknownCommand word: String, _ group: any ParsableCommand.Type, _ path: String
  ) -> [String] {
    let inGroups = group.configuration.subcommands.filter { names(in: $0).contains(word) }
    var meant = inGroups.map { "\($0._commandName) \(word)" }
    if meant.isEmpty { meant = Catalogue.nearest(to: word, in: names(in: group)) }
    if meant.isEmpty, !path.isEmpty { meant = names(in: group) }
    if meant.isEmpty { return ["to list the commands: corosync-edit --help"] }
    return ["did you mean \(list(meant.map { "\"\(path)\($0)\"" }, "or"))?"]
  }

  private static func names(in group: any ParsableCommand.Type) -> [String] {
    group.configuration.subcommands.filter { $0.configuration.shouldDisplay }.map {
      $0._commandName
    }
  }
}
