import ArgumentParser
import CorosyncConf

/// The layout of `--help`; the texts are those of the commands and their options.
enum Help {
  /// All commands for users, by task.
  static let groups = [
    CommandGroup(
      name: "Inspect the cluster",
      subcommands: [
        StatusCommand.self, DoctorCommand.self, VerifyCommand.self, GetCommand.self,
        ShowCommand.self, CmapCommand.self, DrawCommand.self, ReportCommand.self,
      ]),
    CommandGroup(
      name: "Change settings on all nodes (--dry-run previews a change)",
      subcommands: [
        SetCommand.self, UnsetCommand.self, EditCommand.self, ApplyCommand.self,
        ReloadCommand.self, RestartCommand.self, SyncCommand.self,
      ]),
    CommandGroup(
      name: "Build and change the cluster",
      subcommands: [
        CreateCommand.self, NodeCommand.self, LinkCommand.self, KeyCommand.self,
        QuorumCommand.self, DeviceCommand.self,
      ]),
    CommandGroup(
      name: "Undo or finish a change",
      subcommands: [
        HistoryCommand.self, RestoreCommand.self, RecoverCommand.self, ConfirmCommand.self,
        RollbackCommand.self,
      ]),
    CommandGroup(
      name: "Work without a cluster",
      subcommands: [
        LintCommand.self, DiffCommand.self, FmtCommand.self, ConvertCommand.self,
        ExplainCommand.self, SchemaCommand.self, LanguageServerCommand.self,
      ]),
  ]

  /// The options that stand apart, at the end of a command's help.
  private static let rareOptions = """
    --state-dir --cluster --corosync --no-reload --one-step-at-a-time --here --ssh --timeout \
    --booleans --keep-names --host-part-of --ping-precision --pong-count --device-timeout \
    --sync-timeout --connect-timeout --keep-active --heuristics-interval --heuristics-timeout \
    --heuristics-sync-timeout --daemon-only --resolve --verbose --color --no-color --version
    """.split(separator: " ")

  /// The commands that the program lists if it has no arguments.
  private static let everydayCommands: [any ParsableCommand.Type] = [
    StatusCommand.self, DoctorCommand.self, SetCommand.self, EditCommand.self, ApplyCommand.self,
    NodeCommand.self, LinkCommand.self, DeviceCommand.self, HistoryCommand.self,
    RestoreCommand.self, LintCommand.self, ExplainCommand.self,
  ]

  /// The help of the program, which must fit two screens of 24 lines.
  private static var overview: String {
    page(
      of: groups, more: "corosync-edit COMMAND --help, corosync-edit --version, man corosync-edit")
  }

  /// The text for the program without arguments, which must fit one screen of 24 lines.
  private static var introduction: String {
    page(
      of: [CommandGroup(name: "Everyday commands", subcommands: everydayCommands)],
      more: "corosync-edit --help lists all commands; corosync-edit COMMAND --help")
  }

  private static func page(of groups: [CommandGroup], more: String) -> String {
    let commands = groups.flatMap { group in
      ["\(group.name):"]
        + group.subcommands.map { command in
          let name = command._commandName + String(repeating: " ", count: 10)
          return "  \(name.prefix(10))\(command.configuration.abstract)"
        }
    }
    return """
      \(CorosyncEditCommand.configuration.abstract)

        corosync-edit status                  # show quorum, nodes and links
        corosync-edit set totem.token 5000    # change all nodes, or none; asks first
        corosync-edit lint corosync.conf      # check a file, on any machine

      \(commands.joined(separator: "\n"))

      Supports Proxmox VE and Pacemaker. Run as root; it reaches other nodes by ssh.
      More: \(more)
      """
  }

  /// Returns a help text of ArgumentParser in this program's layout; other texts are unchanged.
  ///
  /// `--help` only names the rare options; the command `help` explains them too.
  static func arranged(_ text: String, for arguments: [String]) -> String {
    if text == CorosyncEditCommand.helpMessage() {
      return arguments.isEmpty ? introduction : overview
    }
    // One word stands for all options in the line of the usage, at the place of the last one.
    let option = #/ \[--[a-z-]+(?: <[^>]*>)?(?: \.\.\.)?\]/#
    let last = text.ranges(of: option).last
    let text = text.replacing(option) { $0.range == last ? " [<options>]" : "" }
    guard let start = text.firstRange(of: "\nOPTIONS:\n"), !text.contains("\nSUBCOMMANDS:\n")
    else { return text }
    var usual = ""
    var rare = ""
    var isRare = false
    var names = WrappedLinesBuilder(width: 79, start: "  ")
    for line in text[start.upperBound...].split(separator: "\n") {
      if line.hasPrefix("  -"), let name = line.firstMatch(of: /--[a-z-]+/)?.output {
        isRare = rareOptions.contains(name)
        if isRare { names.add(String(name), indentation: "  ") }
      }
      if isRare { rare += "\n\(line)" } else { usual += "\(line)\n" }
    }
    let brief =
      " (\"corosync-edit help COMMAND\" explains them)\n\(names.lines.joined(separator: "\n"))"
    let ending = arguments.first == "help" ? rare : brief
    return "\(text[..<start.upperBound])\(usual)\nRARELY NEEDED:\(ending)"
  }
}
