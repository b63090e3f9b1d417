import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct DoctorCommand: CommandWithOutputOptions, ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "doctor",
    abstract: "Diagnose why corosync fails or a node is offline; --fix repairs.",
    discussion: """
      Lists every fault, the most important first, and one next step. This works on any node, \
      even if corosync is not running there, and checks the other nodes over ssh. Without --fix it \
      changes nothing, apart from copying this program to nodes that lack it.

      --fix gives every node the cluster's corosync.conf and key, and starts or restarts corosync \
      where needed. It shows the plan first, and backs up everything that it replaces. It never \
      changes addresses, firewalls or host names, and never lowers the expected votes.

        corosync-edit doctor
        corosync-edit doctor --fix
        corosync-edit doctor --since yesterday
      """)

  @Argument(
    help: ArgumentHelp(
      "The node: its name, its nodeid, or its address for ssh.",
      discussion: "Default: all nodes.",
      valueName: "node"))
  var node: String?

  @Option(
    help: ArgumentHelp(
      "List incidents since this time: \(LocalDateTime.forms).", valueName: "time"),
    transform: { text in
      guard let time = LocalDateTime(past: text) else {
        throw ValidationError("give a time in the past, such as \(LocalDateTime.forms)")
      }
      return time
    })
  var since: LocalDateTime?

  @Flag(help: "Repair the files, keys and daemons of all nodes.")
  var fix = false

  @Option(
    help: ArgumentHelp(
      "With --fix: the node whose configuration or key wins, if there is a choice.",
      valueName: "node"))
  var from: String?

  @Flag(help: "With --fix: show the plan, and change nothing.")
  var dryRun = false

  @Flag(name: .shortAndLong, help: "With --fix: don't ask for confirmation.")
  var yes = false

  @OptionGroup var overridden: ForceOptions
  @OptionGroup var timeouts: TimeoutOptions
  @OptionGroup var nodes: HereOrSSHOptions
  @OptionGroup var output: OutputOptions

  func validate() throws {
    if nodes.here, node != nil {
      throw ValidationError("--here can't be combined with a node name")
    }
    try overridden.check()
    let limitsExamination = node != nil || since != nil || nodes.here
    if fix, limitsExamination {
      throw ValidationError("--fix repairs the whole cluster, and takes no node, --since or --here")
    }
    let hasRepairOptions = from != nil || !overridden.force.isEmpty
    if hasRepairOptions, !fix {
      throw ValidationError("--from and --force need --fix")
    }
  }

  var isReadOnly: Bool { !fix }

  func run() throws { try fix ? repair() : examine() }

  private func repair() throws {
    guard Invocation.machine.isRoot else {
      throw CommandError(
        .files, "only root can repair a cluster", hints: ["sudo corosync-edit doctor --fix"])
    }
    guard let reach = nodes.reach(for: console) else {
      throw CommandError(.refused, "a repair needs all nodes", hints: ["unset COROSYNC_EDIT_HERE"])
    }
    let options = EditOptions(
      reach: reach, forced: overridden.force, limit: timeouts.limit, isDryRun: dryRun)
    try JobReporter(options, nil, console, isConfirmed: yes).repair(from: from)
  }

  private func examine() throws {
    let report: DoctorReport
    do {
      report = try Doctor(reach: nodes.reach(for: console)).examine(node, since: since)
    } catch {
      switch error {
      case .notRoot: throw CommandError(.files, "\(error): sudo corosync-edit doctor")
      case .fileTooLarge: throw CommandError(.files, error.description)
      case .invalidNode: throw ValidationError(error.description)
      }
    }
    if console.format == .text {
      if let summary = report.summary { console.output(summary) }
      console.note(report.unmentioned.notCheckedLines)
    }
    try console.print(report, report.lines)
    if !report.causes.isEmpty { throw ExitStatus.refused.code }
  }
}
