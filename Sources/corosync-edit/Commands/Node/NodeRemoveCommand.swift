import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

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

  func validate() throws {
    if stop { try change.refuseForJob() }
    if withFiles { try change.refuseConfirmation(besides: "--with-files") }
  }

  func run() throws {
    if stop, withFiles, ClusterJob.separatesNodes(path: files.file) { return try separate() }
    let target = try TargetFile(files, console, for: change)
    let live = try target.configuration()
    let present = ifNeeded.isGiven ? node.filter { !live.lacksNode($0) } : node
    let labels = present.map(live.label(of:))
    guard stop, !present.isEmpty else { return try removeFromFile(labels, from: target) }
    try JobReporter(change, target).perform(
      .removeNodes(present, puttingFilesAside: withFiles),
      asking: "Stop and remove \(list(labels.map { redacted($0) }))?")
  }

  /// Changes the file, and with `--with-files` puts the files of the removed machines aside.
  private func removeFromFile(_ labels: [String], from target: TargetFile) throws {
    var frontEnd = ChangeFrontEnd(target, change)
    frontEnd.action = "Remove \(list(labels.map { redacted($0) }))"
    frontEnd.adviceWithoutQuorum = try advice(target, besides: labels)
    let removals = LazyEditOperation.removeNodes(node, ifNeeded: ifNeeded.isGiven)
    let areAllRemovedAlready = labels.isEmpty
    guard !areAllRemovedAlready, let archiver = try fileArchiver(target) else {
      try frontEnd.run(.operations(removals))
      return
    }
    let toArchive = Set(labels).subtracting(archiver.unreachable.map(\.label))
    frontEnd.work.nodesWithoutFiles = toArchive
    frontEnd.additions.changes = labels.filter(toArchive.contains).map {
      "\(escaped($0)): rename the file and the key to *.removed"
    }
    frontEnd.printsTasks = false
    let outcome = try frontEnd.run(.operations(removals))
    if change.dryRun { return }
    frontEnd.work.nodesWithoutFiles = putFilesAside(with: archiver)
    frontEnd.note(leftToDo: frontEnd.editor.tasksLeft(after: outcome, besides: frontEnd.work))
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
    // A node without a name has the label "nodeid N", and the command takes the number alone.
    let names = (labels + others).map { $0.replacing("nodeid ", with: "") }
    return
      "if all offline nodes are permanently gone, remove them together: "
      + "\(here: "corosync-edit node remove \(names)")"
  }
}
