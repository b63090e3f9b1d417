import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

struct NodeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "node", abstract: "List, add, replace, remove or rename the nodes.",
    discussion: """
      With --start and --stop, the commands also manage the services and files on the node itself.

        corosync-edit node list
        corosync-edit node add cuatro --addr 10.10.0.4 --start
        corosync-edit node remove cuatro --stop
        corosync-edit node rename tres tre

      To change the address of a node, move its link:

        corosync-edit link move 0 --addr tres=10.10.0.33
      """,
    subcommands: [
      NodeListCommand.self, NodeAddCommand.self, NodeReplaceCommand.self, NodeRemoveCommand.self,
      NodeRenameCommand.self,
    ])
}

struct NodeListCommand: CommandWithOutputOptions, ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List the nodes with their addresses, votes and states.",
    discussion: """
        corosync-edit node list
      """)

  @OptionGroup var input: InputFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let report = NodeListReport(try TargetFile(reading: input, console).view())
    try console.print(report.json, console.fitted(report.lines))
  }
}
