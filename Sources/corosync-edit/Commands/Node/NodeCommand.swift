import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import CorosyncStore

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
    commandName: "list", abstract: "List the nodes with their addresses, votes and states.")

  @OptionGroup var input: InputFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let report = NodeListReport(try TargetFile(reading: input, console).view())
    try console.print(report.json, console.fitted(report.lines))
  }
}

struct NodeRemoveCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "remove", abstract: "Remove nodes.",
    discussion: """
      corosync must be stopped and disabled on these nodes: with its old file it would form a separate cluster. --stop and --with-files take care of that.

      On Proxmox VE, these two options make the node stand alone, with its guests and a writable /etc/pve. On a node that was already removed, has lost its peers or is the last one, give its own name.

        corosync-edit node remove cuatro --stop --with-files
      """)

  @Argument(help: "The names or nodeids of the nodes.")
  var node: [String]

  @Flag(help: "Rename corosync.conf and the key file on the removed machine, to end in .removed.")
  var withFiles = false

  @Flag(help: "Stop and disable Pacemaker and corosync on these nodes first.")
  var stop = false

  @OptionGroup var ifNeeded: IfNeededOption
  @OptionGroup var options: AllChangeOptions

  func validate() throws { if stop { try change.refuseForJob() } }

  func run() throws {
    if stop, withFiles, ClusterJob.separatesNodes(path: files.file) { return try separate() }
    let target = try TargetFile(files, console, for: change)
    let steps = ManualNodeSteps(target)
    let live = try target.configuration()
    let isOptional = ifNeeded.isGiven
    let present = node.filter { !isOptional || !live.lacksNode($0) }
    let removed = live.nodes(in: Set(present.compactMap(steps.id)))
    let labels = present.map { steps.label(of: $0) }
    let names = list(labels.map { redacted($0) })
    if stop, !present.isEmpty {
      var reporter = try JobReporter(change, target)
      let reach = reporter.runner.reach
      reporter.additions.afterwards = steps.afterRemoving(removed, reachedBy: reach)
      try reporter.perform(
        .removeNodes(present, puttingFilesAside: withFiles), asking: "Stop and remove \(names)?")
      if !change.dryRun { console.note(leftToDo: steps.afterRemoving(removed, reachedBy: reach)) }
      return
    }
    var runner = ChangeRunner(target, change)
    runner.adviceWithoutQuorum = try advice(target, besides: labels)
    let removals = LazyEditOperation.removeNodes(node, ifNeeded: isOptional)
    if present.isEmpty { return try runner.run(.operations(removals)) }
    let reach = change.ssh.reach(for: console)
    func tasks(withoutFiles: Set<String>) -> [ShownPlan.Tasks] {
      labels.map { steps.afterRemoving($0, hasFiles: !withoutFiles.contains($0)) }
        + steps.afterRemoving(removed, reachedBy: reach)
    }
    let archiver = try fileArchiver(target)
    let archived = archiver.map { Set(labels).subtracting($0.unreachable.map(\.label)) } ?? []
    runner.additions.changes = labels.filter(archived.contains).map {
      "\(escaped($0)): rename the file and the key to *.removed"
    }
    runner.additions.afterwards = tasks(withoutFiles: archived)
    try runner.run(.operations(removals))
    if change.dryRun { return }
    let withoutFiles = archiver.map(putFilesAside) ?? []
    runner.note(leftToDo: tasks(withoutFiles: withoutFiles))
  }

  /// Separates a node of Proxmox VE, which may have neither a running corosync nor a file by now.
  private func separate() throws {
    let reporter = try JobReporter(
      EditOptions(change, console), files, console, isConfirmed: change.yes)
    try reporter.perform(
      .removeNodes(node, puttingFilesAside: true, separatingIfNeeded: ifNeeded.isGiven),
      asking: "Separate \(list(node.map { redacted($0) }))?")
  }

  /// Returns nil if the removed machines keep their files, or have none of their own.
  private func fileArchiver(_ target: TargetFile) throws -> RemovedNodeFileArchiver? {
    guard withFiles, let reach = change.reachOutside(target) else { return nil }
    let archiver = try RemovedNodeFileArchiver(node, target.editor(), by: reach)
    for node in archiver.unreachable {
      console.note(
        "note: \(escaped(node.label)) \(node.problem), so it keeps its files: \(escaped(node.reason))"
      )
    }
    return archiver
  }

  /// Returns the names of the nodes whose files are out of the way.
  private func putFilesAside(with archiver: RemovedNodeFileArchiver) -> Set<String> {
    var done: Set<String> = []
    for (node, result) in archiver.putFilesAside() {
      switch result {
      case .success(let paths):
        if !paths.isEmpty {
          console.note("renamed on \(escaped(node)): \(escaped(paths.joined(separator: ", ")))")
        }
        done.insert(node)
      case .failure(let error):
        console.complain("warning: a removed node keeps its files: \(error)")
      }
    }
    return done
  }

  /// Advice for several dead nodes, which can't be removed one by one without losing quorum.
  ///
  /// Nil if no other node is offline.
  private func advice(_ target: TargetFile, besides labels: [String]) throws -> String? {
    guard let state = try target.clusterState() else { return nil }
    let away = try target.configuration().nodes(awayFrom: state)
    let others = away.map(\.label).filter { !labels.contains($0) }
    guard !others.isEmpty else { return nil }
    let names = (labels + others).map { $0.replacing("nodeid ", with: "") }
    return
      "if all offline nodes are permanently gone, remove them together: "
      + "\(here: "corosync-edit node remove \(names)")"
  }
}

struct NodeRenameCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "rename", abstract: "Rename a node.",
    discussion: """
      corosync finds its own node in the list by the host name of the machine, or by its address \
      on link 0. The name is refused if a machine would no longer find its node, or would find \
      another one.

      The change is refused while Pacemaker runs on a node. The error lists the steps that keep \
      its resources running.
      """)

  @Argument(help: "The node's name or nodeid.")
  var node: String

  @Argument(help: "The new name: the machine's host name.")
  var name: String

  @OptionGroup var options: AllChangeOptions

  func run() throws {
    try StrayFileArgumentCheck.refuseConfiguration(among: [name])
    let target = try TargetFile(files, console, for: change)
    let machine = try LocalNodeIdentity(target)
    let node = node
    let name = name
    let renaming = LazyEditOperation { index throws(EditError) in
      let configuration = Configuration(index.document)
      let id = try configuration.nodeID(of: node)
      try machine?.requireFound(id, as: name, configuration.node(id)?.addresses[.lowest]?.value)
      return try RenameNode(id, to: name).edits(in: index)
    }
    let steps = ManualNodeSteps(target)
    let id = steps.id(of: node)
    let old = steps.label(of: node)
    var hostName = machine?.hostName
    if id != machine?.node {
      hostName = change.output == nil ? steps.hostName(of: id, by: change.nodes) : nil
    }
    var runner = ChangeRunner(target, change)
    runner.additions.afterwards = steps.afterRenaming(old, to: name, hostName: hostName)
    try runner.run(.operations([renaming]))
    runner.note(leftToDo: steps.afterRenaming(old, to: name, hostName: hostName))
  }
}

/// The nodes of a file and their states, as text and as JSON.
private struct NodeListReport {
  private let view: FileWithClusterState
  private let members: [NodeID: ClusterState.Member]

  init(_ view: FileWithClusterState) {
    self.view = view
    members = view.state?.members.keyed(by: \.id) ?? [:]
  }

  var json: JSONObject {
    let nodes = view.configuration.nodes.map { node -> JSONObject in
      let member = node.id.flatMap { members[$0.value] }
      return JSONObject(listing: node).adding([
        "joined": view.state.map { _ in member?.isJoined ?? false },
        "local": view.state.map { $0.localNode == node.id?.value },
        "configVersion": member?.configVersion,
      ])
    }
    return ["file": view.path, "nodes": nodes, "reason": view.reason]
  }

  /// The report as text; `limit` shortens the list: see ``Console/fitted(_:)``.
  func lines(_ limit: Int?) -> [String] {
    if view.configuration.nodes.isEmpty { return ["the file has no nodelist"] }
    let state = view.reason == nil ? ["state"] : []
    let list = ShortenedList(view.configuration.nodes, limit: limit) { self.state(of: $0) }
    return TextTable(
      rows: [["nodeid", "name", "votes"] + state + ["addresses"]] + list.shown.map { row(of: $0) },
      rightAligned: [0, 2]
    ).lines + list.rest + (view.reason.map { ["states: unknown: \($0)"] } ?? [])
  }

  /// The state of a node in words; empty if no daemon can be asked.
  private func state(of node: Node) -> String {
    guard let local = view.state?.localNode else { return "" }
    guard let id = node.id?.value, members[id]?.isJoined == true else { return "offline" }
    return id == local ? "this node" : "online"
  }

  private func row(of node: Node) -> [String] {
    let addresses = node.addresses.map { "\($0.key)=\(redacted($0.value.value))" }
    var row = [node.id?.value.description ?? "-", node.name.map { redacted($0.value) } ?? "-"]
    row.append("\(node.voteCount)")
    if view.reason == nil { row.append(state(of: node)) }
    row.append(addresses.joined(separator: " "))
    return row
  }
}
