import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct QuorumCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "quorum",
    abstract: "Show and change votes and quorum options, and simulate failures.",
    subcommands: [
      QuorumShowCommand.self, QuorumSetCommand.self, QuorumExpectedCommand.self,
      QuorumSimulateCommand.self,
    ])
}

struct QuorumShowCommand: CommandWithOutputOptions, ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Show the configured and running votes, options and device.",
    discussion: """
      Shows the nodes of the file with their votes, the expected and the needed votes when all \
      nodes are present, the options in effect, and likely mistakes. If corosync runs with this \
      file, the state of this node's votequorum is shown too.

        corosync-edit quorum show
      """)

  @OptionGroup var input: InputFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let target = try TargetFile(input.filesForReading, console)
    let configuration = try target.configurationToShow()
    try configuration.checkNodeCount(at: target.path)
    let report = QuorumShowReport(
      configuration, running: try target.cluster?.runningQuorum(),
      reason: target.reasonForNoCluster ?? "corosync runs without a quorum provider",
      file: target.path)
    try console.print(report.json, console.fitted(report.lines))
  }
}

extension Configuration {
  /// Refuses a file with more nodes than corosync accepts.
  ///
  /// Each node is simulated separately, and the time for that grows with the third power of the
  /// number of nodes.
  func checkNodeCount(at path: String) throws {
    guard nodes.count <= Node.highestCount else {
      throw CommandError(
        .refused,
        "\(path) has \(counted(nodes.count, "node")), and corosync takes \(Node.highestCount)")
    }
  }
}
