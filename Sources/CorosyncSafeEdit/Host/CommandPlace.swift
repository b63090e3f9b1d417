package import CorosyncConf

/// Another machine on which the user is advised to run this program.
package struct CommandPlace: Sendable {
  package let name: String

  /// The way to type a command there; nil if the machine could not be asked.
  let shell: ShellCommandPrefix?

  /// Returns what to type there, where the program may exist only as an uploaded copy.
  package func line(_ command: ShellCommand) -> String {
    if let shell { return "\(command: shell.line(command))" }
    return "\(command: command) (without the package, the program is in "
      + "\(OwnExecutable.copyFolders[0]))"
  }
}
