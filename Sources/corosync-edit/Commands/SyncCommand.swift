import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

struct SyncCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "sync",
    abstract: "Copy one node's corosync.conf to all nodes.",
    discussion: """
      Copies that node's corosync.conf to all members, and reloads corosync. If corosync is not \
      running on this node, only the local file is replaced. To repair a cluster, use "doctor --fix".

        corosync-edit sync --from uno
      """)

  @Option(
    help: ArgumentHelp(
      "The node that has the right file: its name, its nodeid, or its address for ssh.",
      valueName: "node"))
  var from: String

  @Flag(
    help: """
      If corosync is not running here, also copy the authkey, with mode 0400. An existing, \
      different authkey is not overwritten.
      """)
  var withKey = false

  @OptionGroup var options: AllChangeOptions

  func run() throws {
    let target = try TargetFile(files, console, for: change)
    guard let reach = change.nodes.reach(for: console) else {
      throw ValidationError("sync needs ssh, and can't be combined with --here")
    }
    let editor = target.editor()
    if !change.dryRun { try editor.refuseIfDaemonCannotBeAsked() }
    let isForStart = target.cluster == nil && !change.dryRun && change.output == nil
    let copy = withKey ? nil : try editor.nodeCopy(of: from, by: reach)
    let (bytes, key) =
      try copy.map { ($0, nil) }
      ?? editor.files(of: from, by: reach, withKey: withKey && isForStart)
    if let key { try refuseIfOtherKeyExists(key, for: bytes) }
    if isForStart { try editor.leaveToOthers() }
    var frontEnd = ChangeFrontEnd(target, change)
    frontEnd.unifiesFiles = true
    frontEnd.action = "Copy the file of \(redacted(from))"
    if withKey, target.cluster == nil {
      frontEnd.additions.changes = [
        "copy the authkey from \(escaped(from)), if this machine lacks it"
      ]
    }
    let isJoining = try change.output == nil && editor.joinsWithPacemaker(by: bytes)
    if isJoining { frontEnd.additions.notes = [PacemakerFacts.announcement(for: "this machine")] }
    if target.cluster == nil {
      try frontEnd.run(.copy(bytes))
    } else {
      try frontEnd.run(.candidate(bytes, base: try target.store.read().bytes))
    }
    if let key { try put(key, for: bytes) }
    if isJoining, isForStart { try putPacemakerAside() }
  }

  private func refuseIfOtherKeyExists(_ key: [UInt8], for bytes: [UInt8]) throws(CommandError) {
    do {
      try MachineWorker.pathToFill(
        with: key, for: Configuration(Document(bytes)), in: BoundedFileSystem())
    } catch {
      throw CommandError(.files, "\(error)")
    }
  }

  private func put(_ key: [UInt8], for bytes: [UInt8]) throws(CommandError) {
    do {
      let path = try MachineWorker.put(
        key: key, for: Configuration(Document(bytes)), in: BoundedFileSystem())
      if let path { console.note("\(escaped(path)) made, mode 0400") }
    } catch {
      throw CommandError(.files, "the file is in place, but the authkey is not: \(error)")
    }
  }

  private func putPacemakerAside() throws(CommandError) {
    do {
      try Invocation.machine.putPacemakerAside()
    } catch {
      throw CommandError(
        .files, "\(PacemakerFacts.folder) is still there; move it before corosync starts: \(error)")
    }
  }
}
