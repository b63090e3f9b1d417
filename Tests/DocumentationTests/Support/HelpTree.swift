import TestSupport

/// The commands and options of the program, as it describes them itself.
struct HelpTree: Decodable {
  let command: Command

  struct Command: Decodable {
    let commandName: String
    let abstract: String?
    let discussion: String?
    let arguments: [Argument]?
    let subcommands: [Command]?

    /// False for internal commands.
    let shouldDisplay: Bool

    /// The long options without dashes, with those of the subcommands.
    var longOptions: Set<String> { options("long") }

    /// The short options without dashes, with those of the subcommands.
    var shortOptions: Set<String> { options("short") }

    private func options(_ kind: String) -> Set<String> {
      // Hidden arguments are internal, and not for users.
      let own = (arguments ?? []).filter(\.shouldDisplay).flatMap { $0.names ?? [] }
        .filter { $0.kind == kind }.map(\.name)
      return (subcommands ?? []).filter(\.shouldDisplay).reduce(Set(own)) {
        $0.union($1.options(kind))
      }
    }
  }

  struct Argument: Decodable, Hashable {
    let kind: String
    let names: [Name]?
    let abstract: String?
    let discussion: String?
    let valueName: String?
    let defaultValue: String?
    let allValues: [String]?
    let shouldDisplay: Bool
  }

  struct Name: Decodable, Hashable {
    let kind: String
    let name: String
  }

  static func load() throws -> HelpTree { try loaded.get() }

  /// Loaded only once, because it takes a second.
  ///
  /// This also runs in a debug build, the only one in which ArgumentParser validates the commands.
  private static let loaded = Result {
    let program = "\(try CommandProcess.buildDirectory())/corosync-edit"
    let run = try CommandProcess.run([program, "--experimental-dump-help"])
    return try decode(HelpTree.self, run)
  }

  var subcommands: [Command] { (command.subcommands ?? []).filter(\.shouldDisplay) }

  /// The commands without subcommands, with the words that call them: `link add`.
  var leaves: [(words: [String], command: Command)] {
    subcommands.flatMap { command in
      let parts = (command.subcommands ?? []).filter(\.shouldDisplay)
      return parts.isEmpty
        ? [([command.commandName], command)]
        : parts.map { ([command.commandName, $0.commandName], $0) }
    }
  }
}

extension Repository {
  /// Runs the program of this package in a folder.
  static func run(_ arguments: [String], in folder: String = "/") throws -> CommandResult {
    // The shell only changes the folder.
    let shell = ["sh", "-c", "cd \"$0\" && exec \"$@\"", folder]
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    return try CommandProcess.run(
      shell + [program] + arguments,
      environment: CommandProcess.plainEnvironment.merging(["VISUAL": "true"]) { $1 })
  }
}
