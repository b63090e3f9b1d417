/// The commands of crmsh, and for the csync2 that it sets up, that appear in advice.
package enum CrmshCommand {
  /// The command that prints the logins with which crmsh reaches the nodes.
  package static let showHosts: ShellCommand = "crm options show core.hosts"

  /// The command that lets a machine receive files from csync2.
  package static let enableCsync2: ShellCommand = "systemctl enable --now csync2.socket"

  /// Returns the command that sets these logins, each `USER@HOST`; it changes only its own node.
  package static func setHosts(_ logins: [String]) -> ShellCommand {
    // crmsh splits the value at blanks, and fails to parse a list that has only commas.
    "crm options set core.hosts \(logins.joined(separator: ", "))"
  }
}
