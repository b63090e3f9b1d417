import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

struct NodeReplaceCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "replace", abstract: "Replace a node's machine with a new or reinstalled one.",
    discussion: """
      The new machine must have the host name of the old one. It gets the same name, nodeid and \
      votes, and the same addresses unless you give others with --addr. The file and the key are \
      copied to it, and corosync is started there, now and at every boot. If the machine does not \
      join, everything is undone.

        corosync-edit node replace tres
        corosync-edit node replace tres --addr 10.10.0.33
      """)

  @Argument(help: "The name or nodeid of the node.")
  var node: String

  @Option(
    name: .customLong("addr"),
    help: ArgumentHelp(
      "A new address on a link (link 0 if you give no number); may be given several times.",
      valueName: "link=address"))
  var addresses: [String] = []

  @OptionGroup var options: ChangingOptions

  func validate() throws {
    try NodeAdmission.check(change)
    _ = try NodeAddCommand.pairs(addresses)
  }

  func run() throws {
    let workspace = try Workspace(files)
    let live = try workspace.configuration()
    let old = try formerNode(live, workspace)
    if let proxmox = ProxmoxNodes(workspace) { throw proxmox.refusalToReplace(old.label) }
    try NodeAdmission.requireCluster(workspace)
    guard let name = old.name?.value, let id = old.id?.value else {
      throw Failure(.refused, "\(escaped(old.label)) has no name or no nodeid in the file")
    }
    var places = old.addresses.mapValues(\.value)
    for (link, address) in try NodeAddCommand.pairs(addresses) {
      places[link] = try HostNames.address(of: address)
    }
    let isListed = live.hasNode(name, at: places)
    if let state = try workspace.clusterState(), state.joinedIDs.contains(id),
      !(isListed && NodeAdmission.isUnfinished(old, workspace, change, output.console))
    {
      throw Failure(
        .refused, "\(escaped(name)) is a member; first stop corosync on the old machine")
    }
    let addition = AddNode(
      name: name, id: id, addresses: places, votes: old.votes?.value, allowsHostNames: true)
    let machine = try NodeAdmission.reach(addition, workspace, change, output)
    let isMoved = !isListed && live.node(id) != nil
    let words = "\(escaped(name)) is a reinstalled or new machine"
    if change.dryRun {
      return try Job(workspace, output).finish(
        "dry-run",
        [words + (isMoved ? ", with other addresses" : ""), "dry run: nothing was written"])
    }
    // Corosync can't change the address of a node that it has loaded, so the old node is removed
    // first.
    let removal = isMoved ? try remove(id, name, workspace) : nil
    var change = change
    if removal != nil { change.yes = true }
    try NodeAdmission(machine, as: name, workspace, change, output).run(
      isListed ? nil : [addition], beforehand: [words], undoing: removal)
    NodeSteps(workspace, change, output).printAfterJoining(name)
  }

  /// Returns the node from the file, or from the journal if an interrupted run has removed the
  /// node.
  private func formerNode(_ live: Configuration, _ workspace: Workspace) throws -> Node {
    if let id = try? live.nodeID(of: node), let found = live.node(id) { return found }
    let journal = workspace.store.journal
    let own = try journal.list().entries.filter { $0.file == workspace.store.file.realPath }
      .prefix { $0.change.command == Person.command }
    for entry in own {
      guard let bytes = try? journal.oldBytes(of: entry.id) else { continue }
      let before = Configuration(Document(bytes, release: workspace.release))
      if let id = try? before.nodeID(of: node), let found = before.node(id) { return found }
    }
    let names = live.nodes.map { escaped($0.label) }
    throw Failure(
      .refused,
      "the file has no node \(escaped(node))\(names.isEmpty ? "" : ", only \(list(names))"); "
        + "\"corosync-edit node add\" adds a new one")
  }

  /// Removes the old node from the file; returns the journal entry of the change.
  private func remove(_ id: NodeID, _ name: String, _ workspace: Workspace) throws -> EntryID? {
    try Job(workspace, output).ask(
      "Replace \(escaped(name))?",
      after: ["\(escaped(name)) has other addresses: its node is removed and added again"],
      isConfirmed: change.yes)
    var change = change
    change.yes = true
    let runner = ChangeRunner(workspace, change, output)
    let request = EditRequest(.operations([RemoveNode(id, settingTwoNode: false)]))
    let outcome: EditOutcome
    do throws(SafeEditError) {
      outcome = try runner.editor.run(request)
    } catch {
      try? runner.show(error, workspace.path)
      throw error.exitStatus.code
    }
    let (_, reasons) = outcome.result.nameAndReasons
    if reasons.isEmpty { return outcome.entry }
    let summary = OutcomeText(outcome: outcome, path: workspace.path).summary
    try Job(workspace, output).fail(summary, reasons, outcome.result.exitStatus)
  }
}
