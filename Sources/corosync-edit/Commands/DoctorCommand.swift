import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct DoctorCommand: CommandWithOutputOptions, ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "doctor",
    abstract: "Find out why corosync fails, a node is lost or a link is bad.",
    discussion: """
      The first line has the cause and the commands to type. You can type this on any node, even if \
      corosync does not run there. It changes nothing, and asks the other nodes with ssh.

        corosync-edit doctor
        corosync-edit doctor --since yesterday
      """)

  @Argument(
    help: ArgumentHelp(
      "The node: its name, its nodeid, or its address for ssh.",
      discussion: "Default: this machine, and all other nodes if this machine is a member.",
      valueName: "node"))
  var node: String?

  @Option(
    help: ArgumentHelp(
      "Tell what went wrong since this time: \(LocalDateTime.forms).", valueName: "time"),
    transform: { text in
      guard let time = LocalDateTime(past: text) else {
        throw ValidationError("give a time in the past, such as \(LocalDateTime.forms)")
      }
      return time
    })
  var since: LocalDateTime?

  @OptionGroup var nodes: HereOrSSHOptions
  @OptionGroup var output: OutputOptions

  func validate() throws {
    if nodes.here, node != nil {
      throw ValidationError("--here and the name of a node exclude each other")
    }
  }

  func run() throws {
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
    try console.print(report, report.lines)
    let told = Set(report.causes.map(\.node))
    if console.format == .text {
      console.note(report.notAsked.filter { !told.contains($0.label) }.map(\.note))
    }
    if !report.causes.isEmpty { throw ExitStatus.refused.code }
  }
}

extension DoctorReport {
  fileprivate var lines: [String] {
    var lines: [String] = []
    if let history { lines += history.lines + [""] }
    if causes.isEmpty {
      let verdict = history == nil ? "nothing is wrong" : "nothing is wrong now"
      lines.append("\(verdict) on \(counted(machineCount, "machine"))")
    }
    lines += causes.map(\.description)
    lines += notes.map(\.description)
    if !soundSubjects.isEmpty {
      lines.append("no problem with: \(soundSubjects.joined(separator: ", "))")
    }
    return lines
  }
}

extension UnreachableNode {
  /// The line that says that a command went on without the node.
  var note: String { "note: \(escaped(label)) was not asked: \(escaped(reason))" }
}
