import ArgumentParser
import CorosyncConf

/// The options that the user may have meant in a command that exists.
struct OptionGuess {
  /// Other names for options, which have the same meaning.
  private static let synonyms = [
    "address": "addr", "ip": "addr", "net": "network", "subnet": "network", "cidr": "network",
    "prio": "priority", "out": "output", "dry": "dry-run", "preview": "dry-run", "id": "nodeid",
    "assume-yes": "yes", "repair": "fix", "n": "dry-run",
  ]

  private let command: any ParsableCommand.Type
  private let options: [CommandArgument]

  init(for command: any ParsableCommand.Type) {
    self.command = command
    options = CommandArgument.all(of: command).filter { $0.kind != .positional }
  }

  /// Returns the option of which an unknown one is a misspelling or a synonym.
  ///
  /// ArgumentParser's own suggestions include any short name, such as `--in` for `--yes`.
  func option(meantBy unknown: String) -> String? {
    let typed = String(unknown.drop { $0 == "-" })
    let meant = options.filter(\.shouldDisplay).map(\.name).first { name in
      name == Self.synonyms[typed] || Catalogue.areClose(name, typed)
    }
    return meant.map { "--\($0)" }
  }

  /// Returns a hint if addresses were given without their option or link, or to `link set`.
  func hint(forAddressesIn arguments: [String]) -> String? {
    let given = GuessedArguments(Array(arguments.dropFirst(2)))
    let lacksLinkToMove = command == LinkMoveCommand.self && given.givenLink == nil
    if given.hasAddresses, lacksLinkToMove || command == LinkSetCommand.self {
      return CommandGuess.moveOfLink(given)
    }
    let flags = options.filter { $0.kind == .flag }.map { "--\($0.name)" }
    var completed: [String] = []
    for (previous, word) in zip([""] + arguments, arguments) {
      let isValueOfOption = previous.hasPrefix("--") && !flags.contains(previous)
      completed += isValueOfOption ? [word] : withOption(word)
    }
    guard completed != arguments, (try? CorosyncEditCommand.parseAsRoot(completed)) != nil else {
      return nil
    }
    return "run: corosync-edit \(ShellCommand(words: completed))"
  }

  private func withOption(_ word: String) -> [String] {
    let isPair = GuessedArguments.isNodeWithAddresses(word)
    if command == LinkAddCommand.self || command == LinkMoveCommand.self {
      if isPair { return ["--addr", word] }
      if IPNetwork(word) != nil { return ["--network", word] }
    } else if command == CreateCommand.self {
      if isPair { return ["--node", word] }
    } else if command == NodeAddCommand.self {
      if IPAddress(word) != nil { return ["--addr", word] }
      guard isPair else { return [word] }
      let parts = word.split { "=,".contains($0) }.map(String.init)
      let addresses = parts.dropFirst().flatMap { ["--addr", $0] }
      // pcs writes "NODE addr=ADDRESS".
      return parts[0] == "addr" ? addresses : [parts[0]] + addresses
    }
    return [word]
  }
}
