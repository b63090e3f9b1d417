import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct NodeReplaceCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "replace", abstract: "Replace a node's machine with a new or reinstalled one.",
    discussion: """
      The new machine must have the host name of the old one. It gets the same name, nodeid and \
      votes, and the same addresses unless you give others with --addr. The file and the key are \
      copied to it, and corosync is started there. If the node does not join, \
      everything is rolled back.

        corosync-edit node replace tres
        corosync-edit node replace tres --addr 10.10.0.33
      """)

  @Argument(help: "The name or nodeid of the node.")
  var node: String

  @Option(
    name: .customLong("addr"),
    help: ArgumentHelp(
      "A new address on a link (link 0 if you give no number); can be repeated.",
      valueName: "link=address"))
  var addresses: [String] = []

  @OptionGroup var job: JobOptions
  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions
  @OptionGroup(visibility: .hidden) var former: ObsoleteJobOptions

  func validate() throws { _ = try NodeAddCommand.pairs(addresses) }

  func run() throws {
    let target = try TargetFile(files, console)
    let steps = ManualNodeStepsPrinter(target, isDryRun: job.dryRun)
    let name = steps.label(of: node)
    let places = try Dictionary(uniqueKeysWithValues: NodeAddCommand.pairs(addresses))
      .mapValues { try HostNameLookup.address(of: $0) }
    if let proxmox = ProxmoxNodeAdvice(target) {
      throw proxmox.refusalToReplace(name, addresses: places)
    }
    try JobReporter(job, target).perform(
      .replaceNode(node, addresses: places), asking: "Replace \(redacted(name))?")
    steps.printAfterJoining(name)
  }
}
