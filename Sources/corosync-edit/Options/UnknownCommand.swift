import ArgumentParser
import CorosyncConf

/// The message for an argument that should be the name of a command, but is not.
struct UnknownCommand: CustomStringConvertible {
  let description: String

  /// Creates the message; nil if the arguments have no unknown command name before the first
  /// option.
  init?(_ arguments: [String]) {
    var group: any ParsableCommand.Type = CorosyncEditCommand.self
    var path = ""
    for word in arguments {
      let commands = group.configuration.subcommands
      if commands.isEmpty || word.hasPrefix("-") || word == "help" { return nil }
      if let command = commands.first(where: { $0.configuration.commandName == word }) {
        group = command
        path += "\(word) "
        continue
      }
      let meant = Self.meant(by: word, in: group, path).map { "\"\($0)\"" }
      description =
        "there is no command \"\(path)\(redacted(word))\"; "
        + (meant.isEmpty
          ? "to list all: corosync-edit --help" : "did you mean \(list(meant, "or"))?")
      return
    }
    return nil
  }

  /// Returns the commands that the user may have meant by an unknown name, the best one first.
  ///
  /// In a group such as `node`, all of its commands are returned if none is similar. At the top
  /// level, a name such as `add` gives the commands with that name in the groups.
  private static func meant(
    by word: String, in group: any ParsableCommand.Type, _ path: String
  ) -> [String] {
    let names = Self.names(in: group)
    let nearest = Catalogue.nearest(to: word, in: names)
    if !path.isEmpty { return (nearest.isEmpty ? names : nearest).map { path + $0 } }
    let inGroups = group.configuration.subcommands.flatMap { group in
      Self.names(in: group).filter { $0 == word }.map {
        "\(group.configuration.commandName ?? "") \($0)"
      }
    }
    return inGroups.isEmpty ? nearest : inGroups
  }

  private static func names(in group: any ParsableCommand.Type) -> [String] {
    group.configuration.subcommands.map { $0.configuration }.filter(\.shouldDisplay)
      .compactMap(\.commandName)
  }
}
