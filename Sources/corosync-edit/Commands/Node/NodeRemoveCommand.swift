import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

struct NodeRemoveCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "remove", abstract: "Remove nodes.",
    discussion: """
      corosync must be stopped and disabled on these nodes: with its old file it would form a separate cluster. --stop and --with-files take care of that.

      Remove all permanently lost nodes in one command. If the remaining nodes can't outvote a quorum device that does not vote, add --with-device.

      On Proxmox VE, --stop and --with-files make the node stand alone, with its guests and a writable /etc/pve. On a node that was already removed, has lost its peers or is the last one, give its own name.

        corosync-edit node remove cuatro --stop --with-files
      """)

  @Argument(help: "The names or nodeids of the nodes.")
  var node: [String]

  @Flag(help: "Rename corosync.conf and the key file on the removed machine, to end in .removed.")
  var withFiles = false

  @Flag(help: "Stop and disable Pacemaker and corosync on these nodes first.")
  var stop = false

  @Flag(help: "Remove the quorum device in the same change, and stop corosync-qdevice.")
  var withDevice = false

  @OptionGroup var ifNeeded: IfNeededOption
  @OptionGroup var options: AllChangeOptions

  func validate() throws {
    if stop { try change.refuseForJob() }
    if withFiles { try change.refuseConfirmation(besides: "--with-files") }
    guard withDevice else { return }
    try change.refuseConfirmation(besides: "--with-device")
    if stop || change.oneStepAtATime {
      throw ValidationError("--with-device can't be combined with --stop or --one-step-at-a-time")
    }
  }

  func run() throws {
    if stop, withFiles, Invocation.machine.separatesNodes(path: files.file) {
      return try separate()
    }
    let target = try TargetFile(files, console, for: change)
    let live = try target.configuration()
    let present = ifNeeded.isGiven ? node.filter { !live.lacksNode($0) } : node
    let labels = present.map(live.label(of:))
    guard stop, !present.isEmpty else { return try removeFromFile(labels, from: target) }
    try JobReporter(change, target).perform(
      .removeNodes(present, puttingFilesAside: withFiles),
      asking: "Stop and remove \(list(labels.map { redacted($0) }))?")
  }

  /// Changes the file, and then stops corosync-qdevice if the device is removed too.
  private func removeFromFile(_ labels: [String], from target: TargetFile) throws {
    var frontEnd = ChangeFrontEnd(target, change)
    let names = labels.map { redacted($0) } + (withDevice ? ["the device"] : [])
    frontEnd.action = "Remove \(list(names))"
    let deviceStop = try prepareDeviceStop(in: &frontEnd)
    try run(frontEnd, removing: labels)
    try deviceStop?.run()
  }

  private var removals: [any EditOperation] {
    let ofNodes = LazyEditOperation.removeNodes(node, ifNeeded: ifNeeded.isGiven)
    // The device goes last, so that `two_node` follows from the final number of nodes.
    return withDevice ? ofNodes + [RemoveDevice().repeatable(if: ifNeeded.isGiven)] : ofNodes
  }

  /// Changes the file, and with `--with-files` puts the files of the removed machines aside.
  private func run(_ frontEnd: ChangeFrontEnd, removing labels: [String]) throws {
    var frontEnd = frontEnd
    let areAllRemovedAlready = labels.isEmpty
    guard !areAllRemovedAlready, let archiver = try fileArchiver(frontEnd.target) else {
      try frontEnd.run(.operations(removals))
      return
    }
    let toArchive = Set(labels).subtracting(archiver.unreachable.map(\.label))
    frontEnd.work.nodesWithoutFiles = toArchive
    frontEnd.additions.changes += labels.filter(toArchive.contains).map {
      "\(escaped($0)): rename the file and the key to *.removed"
    }
    frontEnd.printsTasks = false
    let outcome = try frontEnd.run(.operations(removals))
    if change.dryRun { return }
    frontEnd.work.nodesWithoutFiles = putFilesAside(with: archiver)
    frontEnd.note(leftToDo: frontEnd.editor.tasksLeft(after: outcome, besides: frontEnd.work))
  }

  /// Returns nil in a dry run, and if corosync-qdevice stays, or is left to the operator.
  private func prepareDeviceStop(in frontEnd: inout ChangeFrontEnd) throws -> DeviceServiceStop? {
    let target = frontEnd.target
    guard withDevice, change.reachesCluster(of: target),
      let reach = change.nodes.reach(for: console)
    else { return nil }
    let live = try target.configuration()
    guard live.quorum.device != nil else { return nil }
    let removed = Set(node.compactMap { live.node(typedAs: $0)?.id?.value })
    DeviceServiceStop.announce(on: live.nodeIDs.subtracting(removed), of: live, in: &frontEnd)
    if change.dryRun { return nil }
    return DeviceServiceStop(
      services: try DeviceServiceStopper.connect(target.editor(), by: reach, besides: removed),
      console: console)
  }

  /// Separates a node of Proxmox VE, which may have neither a running corosync nor a file by now.
  private func separate() throws {
    let reporter = try JobReporter(
      EditOptions(change, console), files, console, isConfirmed: change.yes)
    try reporter.perform(
      .removeNodes(node, puttingFilesAside: true, separatingIfNeeded: ifNeeded.isGiven),
      asking: "Separate \(list(node.map { redacted($0) }))?", repeatsTasks: false)
  }

  /// Returns nil if the removed machines keep their files, or have none of their own.
  private func fileArchiver(_ target: TargetFile) throws -> RemovedNodeFileArchiver? {
    guard withFiles, let reach = change.reachOutside(target) else { return nil }
    let archiver = try RemovedNodeFileArchiver.connect(to: node, target.editor(), by: reach)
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
}
