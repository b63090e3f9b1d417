import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import Glibc

struct DoctorCommand: ResultCommand, LookingCommand {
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

  @OptionGroup var nodes: NodeOptions
  @OptionGroup var output: OutputOptions

  func validate() throws {
    if nodes.here, node != nil {
      throw ValidationError("--here and the name of a node exclude each other")
    }
  }

  func run() throws {
    guard geteuid() == 0 else {
      throw Failure(
        .files, "only root may look at keys, logs and ports: sudo corosync-edit doctor")
    }
    let path = Daemon.file()
    if let bytes = try? InputFile.readIfPresent(path) { try InputFile.withinLimit(bytes, of: path) }
    var reach = nodes.reach(for: console)
    if let node {
      reach = reach ?? NodeReach()
      guard SSHTarget(node) != nil else {
        throw ValidationError("\"\(escaped(node))\" is not a valid name or address of a node")
      }
    }
    let report = Doctor(reach: reach) { DaemonMessage.advice(for: $0) }.look(at: node)
    try output.print(report.json, report.lines)
    if output.format == .text {
      console.note(
        report.missing.map { "note: \(escaped($0.label)) was not asked: \(escaped($0.reason))" })
    }
    if !report.findings.isEmpty { throw ExitStatus.refused.code }
  }
}

extension DoctorReport {
  fileprivate var json: JSONObject {
    [
      "healthy": findings.isEmpty,
      "causes": findings.map { finding -> JSONObject in
        [
          "node": finding.node, "cause": finding.cause.kind.rawValue,
          "severity": finding.severity, "message": finding.cause.message,
          "commands": finding.cause.commands, "commandsOn": finding.cause.place ?? finding.node,
          "advice": finding.cause.commands.isEmpty ? finding.cause.advice : nil,
        ]
      },
      "right": sound,
      "notAsked": missing.map { ["node": $0.label, "reason": $0.reason] },
    ]
  }

  fileprivate var lines: [String] {
    let subjects = sound.isEmpty ? [] : ["no problem with: \(sound.joined(separator: ", "))"]
    guard findings.isEmpty else { return findings.map(\.line) + subjects }
    return [
      machineCount == 0
        ? "nothing is known to be wrong"
        : "nothing is wrong on \(counted(machineCount, "machine"))"
    ] + subjects
  }
}

extension DoctorReport.Finding {
  fileprivate var severity: String { cause.kind.isBlocking ? "error" : "warning" }

  /// The cause and what to do about it.
  fileprivate var line: String {
    let place = cause.place ?? node
    let command = ShellCommand(inOrder: cause.commands)
    let step =
      cause.commands.isEmpty
      ? cause.advice.map { "; \($0)" } ?? ""
      : "; type\(place.map { " on \(escaped($0))" } ?? ""): \(command)"
    return "\(severity): \(node.map { "\(escaped($0)): " } ?? "")\(cause.message)\(step)"
  }
}
