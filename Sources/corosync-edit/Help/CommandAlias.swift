/// Other words for commands; unlike those of a ``CommandGuess``, each can mean only one command.
enum CommandAlias {
  private static let show = "status|show|list|ls|info"

  /// The commands, each with its other spellings in the notation of ``CommandGuess``.
  private static let table: KeyValuePairs = [
    "status": "status|info|health|state",
    "node list": "nodes|members, node|nodes \(show), list nodes",
    "link list": "links|rings, link|links|ring|network \(show), list links",
    "quorum show": "votes, quorum config|\(show)",
    "qdevice show": "qdevice|device \(show), quorum device \(show)",
    "key renew": "rekey|rotate-key|renew-key, key rotate, rotate key",
  ]

  /// Returns a command line with our name for its command; other lines stay as they are.
  static func resolving(_ arguments: [String]) -> [String] {
    if arguments.first == "help" { return ["help"] + resolving(Array(arguments.dropFirst())) }
    let line = arguments.drop(while: CommandGuess.otherPrograms.contains)
    let words = Array(line.prefix { !$0.hasPrefix("-") })
    let entry = table.first { CommandGuess.spellings(in: $0.value).contains(words) }
    guard let command = entry?.key else { return arguments }
    return command.split(separator: " ").map(String.init) + line.dropFirst(words.count)
  }
}
