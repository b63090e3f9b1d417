import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct QuorumSetCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "set", abstract: "Set votequorum options and the votes of nodes.",
    discussion: """
      KEY is one of two_node, wait_for_all, auto_tie_breaker, last_man_standing (VALUE 0 or 1), \
      auto_tie_breaker_node (lowest, highest, or nodes by name or nodeid, separated by commas), \
      last_man_standing_window (milliseconds) and expected_votes. The VALUE "default" removes the \
      key.

        corosync-edit quorum set two_node=1
        corosync-edit quorum set wait_for_all=1 auto_tie_breaker=1 \\
          auto_tie_breaker_node=uno,dos --restart
        corosync-edit quorum set --votes uno=2 --votes dos=1
      """)

  @Argument(help: ArgumentHelp("The options to set, each as KEY=VALUE.", valueName: "key=value"))
  var arguments: [String] = []

  @Option(
    help: ArgumentHelp(
      "The votes of a node, given by name or nodeid; can be repeated.",
      valueName: "node=votes"))
  var votes: [String] = []

  @OptionGroup var options: AllChangeOptions

  func validate() throws {
    if arguments.isEmpty && votes.isEmpty { throw ValidationError("there is nothing to set") }
  }

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    let parser = QuorumSetArgumentParser(try target.configuration())
    let operation = try SetQuorum(parser.assignments(arguments), votes: parser.votes(votes))
    try ChangeFrontEnd(target, change).run(.operations([operation]))
  }
}
