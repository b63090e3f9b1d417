import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct DoctorCommand: ResultCommand, ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "doctor",
    abstract: "Find out why corosync does not start here, or why a node does not join.",
    discussion: """
      The first line has the cause and the commands to type. The next lines have other faults, and \
      the checks that found no fault. The command checks the files and keys of all nodes, \
      addresses, interfaces, ports, services, logs, disks, clocks, the quorum device, Pacemaker \
      and Proxmox VE.

      You can type it on any node, even if corosync does not run there. It changes nothing, and \
      asks the other nodes with ssh. Ends with status 0 if there is no fault, otherwise with 1.
      """)

  @Argument(
    help: ArgumentHelp(
      "The node: its name, its nodeid, or its address for ssh.",
      discussion: "Default: this machine, and all other nodes if this machine is a member.",
      valueName: "node"))
  var node: String?

  @OptionGroup var nodes: NodeReachOptions
  @OptionGroup var output: OutputOptions

  func validate() throws {
    if nodes.here, node != nil {
      throw ValidationError("--here and the name of a node exclude each other")
    }
  }

  func run() throws {
    let report: DoctorReport
    do {
      report = try Doctor(reach: nodes.reach(for: console)).examine(node)
    } catch {
      switch error {
      case .notRoot: throw Failure(.files, "\(error): sudo corosync-edit doctor")
      case .fileTooLarge: throw Failure(.files, error.description)
      case .invalidNode: throw ValidationError(error.description)
      }
    }
    try output.print(report, report.lines)
    if output.format == .text { console.note(report.notAsked.map(\.note)) }
    if !report.causes.isEmpty { throw ExitStatus.refused.code }
  }
}

extension DoctorReport {
  fileprivate var lines: [String] {
    let subjects =
      soundSubjects.isEmpty ? [] : ["no problem with: \(soundSubjects.joined(separator: ", "))"]
    guard causes.isEmpty else { return causes.map(\.description) + subjects }
    return [
      machineCount == 0
        ? "nothing is known to be wrong"
        : "nothing is wrong on \(counted(machineCount, "machine"))"
    ] + subjects
  }
}

extension UnreachableNode {
  /// The line that says that a command went on without the node.
  var note: String { "note: \(escaped(label)) was not asked: \(escaped(reason))" }
}
