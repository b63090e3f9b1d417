import CorosyncConf
import CorosyncSafeEdit

extension JoinFailureReasons {
  /// The reasons why this machine's corosync is not a member, and the commands that help.
  var lines: [String] {
    problems.map { "error: \($0)" } + steps(on: nil)
  }

  /// The commands that help, one line for each way; `node` is nil for this machine.
  func steps(on node: String?) -> [String] {
    let place =
      if isRepairable {
        "to repair"
      } else if let node {
        "run on \(escaped(node))"
      } else {
        "here"
      }
    var lines: [String] = []
    if !commands.isEmpty { lines.append("  \(place): \(ShellCommand(inOrder: commands))") }
    if node == nil { lines.append(Self.moreChecks()) }
    return lines
  }

  /// Returns the line with the command that makes more checks.
  static func moreChecks(_ command: ShellCommand? = nil) -> String {
    "  to find out more: \(command ?? ShellCommandPrefix.here.line("corosync-edit doctor"))"
  }
}
