package import CorosyncConf

extension NodeReach {
  /// Returns the line that runs a command as root on a node's machine, when it is typed here.
  ///
  /// Nil if the file has neither a name nor an address for the node.
  package func line(toRun command: ShellCommand, on node: Node) -> ShellCommand? {
    guard let target = logins.reached[node.label] ?? destination(of: node).targets.first else {
      return nil
    }
    let needsSudo = target.user != nil && target.user != "root"
    return target.line(ShellCommandPrefix(needsSudo: needsSudo).line(command))
  }
}
