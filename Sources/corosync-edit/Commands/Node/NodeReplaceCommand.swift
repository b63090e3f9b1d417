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

  func validate() throws { _ = try NodeAddCommand.pairs(addresses) }

  func run() throws {
    let target = try TargetFile(files, console)
    let live = try target.configuration()
    let name = live.label(of: node)
    let places = try Dictionary(uniqueKeysWithValues: NodeAddCommand.pairs(addresses))
      .mapValues { try HostNameLookup.address(of: $0) }
    try refuseToReaddressMember(live.node(typedAs: node), to: places, target)
    if let proxmox = ProxmoxNodeAdvice.read(from: target) {
      try target.requireWorkingPmxcfs(by: job.ssh.reach(for: console), job.overridden)
      throw proxmox.refusalToReplace(name, addresses: places)
    }
    try JobReporter(job, target).perform(
      .replaceNode(node, addresses: places), asking: "Replace \(redacted(name))?")
  }

  /// Whoever gives a running node another address most likely wants to keep its machine.
  private func refuseToReaddressMember(
    _ member: Node?, to addresses: [LinkNumber: String], _ target: TargetFile
  ) throws {
    guard let member, let id = member.id?.value,
      try target.clusterState()?.joinedIDs.contains(id) == true
    else { return }
    let moves = member.addresses.compactMap { link, old -> ShellCommand? in
      guard let new = addresses[link], new != old.value else { return nil }
      return "corosync-edit link move \(link) --addr \(node + "=" + new)"
    }
    if moves.isEmpty { return }
    let reason = "\(escaped(member.label)) is a member, and need not be replaced for a new address"
    throw CommandError(
      .refused, reason,
      hints: moves.map { "to change its address: \(here: $0)" }.sorted()
        + ["to replace its machine, shut the old one down first, and repeat this command"])
  }
}
