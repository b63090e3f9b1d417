package import CorosyncConf

/// A host outside of the cluster, on which only shell scripts are run over ssh.
///
/// It may be another kind of system than the nodes, so this program may not run there.
package struct PlainHost: Sendable {
  private let plan: LoginPlan
  private let target: SSHTarget
  private let shell: MachineShell

  package var label: String { plan.destination.label }

  /// Reaches a host; throws the reason if that fails.
  ///
  /// On a terminal, ssh asks once for a password, and asks the user to accept an unknown host key.
  package init(_ name: String, by reach: NodeReach) throws(UnreachableNode) {
    let destination = reach.destination(label: name, id: nil, name: name, addresses: [])
    guard let target = destination.targets.first else {
      throw UnreachableNode(label: name, reason: "the name is not valid for ssh", advice: nil)
    }
    let plan = reach.plan(for: destination, .needed)
    let login = try RemoteScript(text: "printf %s \"$SUDO_USER\"", limit: 10).run(by: plan)
      .mapError { UnreachableNode(destination, $0) }.get()
    (self.plan, self.target, shell) = (plan, target, MachineShell(needsSudo: !login.isEmpty))
  }

  /// Returns the command to type here to run a command on the host.
  package func line(_ command: ShellCommand) -> ShellCommand { target.line(shell.line(command)) }

  /// Runs a script there as root; returns what it printed.
  @discardableResult
  func run(_ script: String, input: [UInt8] = []) throws(Objection) -> [UInt8] {
    try RemoteScript(text: MachineScript.start + script, input: input, limit: 60).run(by: plan)
      .mapError { Objection(node: label, message: escaped($0.reason)) }.get()
  }
}
