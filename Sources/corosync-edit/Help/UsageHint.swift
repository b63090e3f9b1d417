import ArgumentParser
import CorosyncConf

/// Says what to type in place of a command or an option that does not exist.
enum UsageHint {
  private static let check =
    "to check a file: corosync-edit lint FILE; the cluster: corosync-edit verify; a change: "
    + "add --dry-run"
  private static let plan =
    "to see what a change would do, add --dry-run: corosync-edit set totem.token 5000 --dry-run; "
    + "for a new file: corosync-edit diff OLD NEW"

  /// The names that other tools have for commands, with what to type here.
  private static let otherNames: [(names: [String], hint: String)] = [
    (["check", "validate", "test"], check),
    (["plan", "preview"], plan),
    (["init", "new"], "for a new cluster: corosync-edit create NAME --node NAME=ADDRESS"),
    (["undo", "revert"], "to undo the last change: corosync-edit restore last"),
    (["log"], "to list the changes: corosync-edit history"),
    (["version"], "to print the version: corosync-edit --version"),
  ]

  /// The message for wrong arguments; nil if that of ArgumentParser is as good.
  static func message(for arguments: [String]) -> String? {
    var command: any ParsableCommand.Type = CorosyncEditCommand.self
    var path = ""
    for word in arguments.prefix(while: { !$0.hasPrefix("-") && $0 != "help" }) {
      let commands = command.configuration.subcommands
      if commands.isEmpty { break }
      guard let next = commands.first(where: { $0._commandName == word }) else {
        return "there is no command \"\(path)\(redacted(word))\"; \(hint(for: word, command, path))"
      }
      command = next
      path += "\(word) "
    }
    let own = arguments.prefix { $0 != "--" }
    guard let option = own.first(where: ["--json", "--check"].contains) else {
      let later = own.first(where: names(in: command).contains)
      return later.map { "write options after the command: corosync-edit \(path)\($0) OPTIONS" }
    }
    return hint(forOption: option, of: command).map { "there is no option \(option) here; \($0)" }
  }

  private static func hint(forOption option: String, of command: any ParsableCommand.Type)
    -> String?
  {
    guard command.configuration.subcommands.isEmpty else {
      if option == "--check" { return check }
      return "write --format json after a command: corosync-edit status --format json"
    }
    let names = CommandArgument.all(of: command).filter(\.shouldDisplay).map(\.name)
    if option == "--json" { return names.contains("format") ? "write --format json" : nil }
    if names.contains("check") { return nil }
    return names.contains("dry-run") ? "to check it and change nothing, write --dry-run" : check
  }

  /// Names the commands that the user may have meant by an unknown name, the best one first.
  ///
  /// In a group such as `node`, these are all of its commands if none is similar. At the top level,
  /// a name such as `add` gives the commands with that name in the groups.
  private static func hint(for word: String, _ group: any ParsableCommand.Type, _ path: String)
    -> String
  {
    if path.isEmpty, let other = otherNames.first(where: { $0.names.contains(word) }) {
      return other.hint
    }
    let inGroups = group.configuration.subcommands.filter { names(in: $0).contains(word) }
    var meant = inGroups.map { "\($0._commandName) \(word)" }
    if meant.isEmpty { meant = Catalogue.nearest(to: word, in: names(in: group)) }
    if meant.isEmpty, !path.isEmpty { meant = names(in: group) }
    if meant.isEmpty { return "to list all: corosync-edit --help" }
    return "did you mean \(list(meant.map { "\"\(path)\($0)\"" }, "or"))?"
  }

  private static func names(in group: any ParsableCommand.Type) -> [String] {
    group.configuration.subcommands.filter { $0.configuration.shouldDisplay }.map {
      $0._commandName
    }
  }
}
