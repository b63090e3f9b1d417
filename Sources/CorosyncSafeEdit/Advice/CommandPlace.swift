package import CorosyncConf

/// Another machine on which the user is advised to run a command.
///
/// This program may exist there only as an uploaded copy, which is not in `PATH`.
package struct CommandPlace: Hashable, Sendable {
  let name: String

  /// The way to type a command there; nil if the machine could not be asked.
  let shell: ShellCommandPrefix?

  package init(name: String, shell: ShellCommandPrefix?) {
    self.name = name
    self.shell = shell
  }

  /// Returns "run on NODE: COMMAND", which must end its line.
  ///
  /// If the machine could not be asked, a shell comment says where its copy would be.
  package func advice(toRun command: ShellCommand) -> String {
    if let shell { return Self.advice(toType: shell.line(command), on: name) }
    let advice = Self.advice(toType: command, on: name)
    guard command.description.hasPrefix("\(OwnExecutable.linkName) ") else { return advice }
    return "\(advice) # without the package, it is in \(OwnExecutable.copyFolders[0])"
  }

  /// Returns the same for a line that the node's ``ShellCommandPrefix`` has completed already.
  package static func advice(toType line: ShellCommand, on node: String) -> String {
    "run on \(escaped(node)): \(line)"
  }
}
