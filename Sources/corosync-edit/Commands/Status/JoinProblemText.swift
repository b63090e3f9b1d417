import CorosyncConf
import CorosyncSafeEdit

/// The reason why a machine's corosync is not a member, as text.
struct JoinProblemText {
  /// The commands that help, one line for each way.
  let steps: [String]

  /// Describes a check; `node` is nil for this machine.
  init(_ check: JoinCheck, on node: String?) {
    let place = node.map { "on \(escaped($0))" } ?? "here"
    steps =
      (check.commands.isEmpty ? [] : ["  \(place): \(ShellCommand(inOrder: check.commands))"])
      + (node == nil ? [Self.more()] : [])
  }

  /// Returns the line with the command that makes more checks.
  static func more(_ command: ShellCommand? = nil) -> String {
    "  to find out more: \(command ?? SudoAndProgramPath.here.line("corosync-edit doctor"))"
  }
}
