import CorosyncConf
import FoundationEssentials

/// The machine that runs corosync-qnetd.
protocol DeviceHost {
  /// Returns the command to type here to run a command on the host.
  func line(_ command: ShellCommand) -> ShellCommand

  /// Carries out a request as root; returns its output.
  func perform(_ task: DeviceTask) throws(Objection) -> [UInt8]
}

/// A host outside of the cluster, on which only shell scripts are run over ssh.
///
/// It may be another kind of system than the nodes, so this program may not run there.
struct ShellOnlyDeviceHost: DeviceHost {
  private let plan: SSHLoginAttemptOrder
  private let target: SSHTarget
  private let shell: ShellCommandPrefix

  /// Reaches a host; throws the reason if that fails.
  ///
  /// On a terminal, ssh asks once for a password, and asks the user to accept an unknown host key.
  static func connect(to name: String, by reach: NodeReach) throws(UnreachableNode)
    -> ShellOnlyDeviceHost
  {
    let destination = reach.destination(label: name, id: nil, name: name, addresses: [])
    guard let target = destination.targets.first else {
      throw UnreachableNode(label: name, reason: "the name is not valid for ssh", advice: nil)
    }
    let plan = reach.plan(for: destination, .needed)
    let login = try AgentlessScript(text: "printf %s \"$SUDO_USER\"", limit: 10).run(by: plan)
      .mapError { UnreachableNode(destination, $0) }.get()
    return ShellOnlyDeviceHost(
      plan: plan, target: target, shell: ShellCommandPrefix(needsSudo: !login.isEmpty))
  }

  func line(_ command: ShellCommand) -> ShellCommand { target.line(shell.line(command)) }

  func perform(_ task: DeviceTask) throws(Objection) -> [UInt8] {
    let script = task.script
    return try AgentlessScript(
      text: RootShellScript.start + script.text, input: Array(script.input), limit: script.limit,
      explainsFailure: true
    ).run(by: plan).mapError {
      Objection(node: plan.destination.label, message: escaped($0.reason))
    }.get()
  }
}
