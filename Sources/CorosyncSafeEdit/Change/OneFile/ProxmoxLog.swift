import CorosyncStore

/// The log of a Proxmox VE cluster, which its web interface shows.
package struct ProxmoxLog: Sendable {
  /// Adds a text to the log, with the login name of the user who caused it.
  let write: @Sendable (_ text: String, _ login: String) -> Void

  package init(write: @escaping @Sendable (_ text: String, _ login: String) -> Void) {
    self.write = write
  }

  /// Writes with Proxmox's own module for Perl; a failure has no consequences.
  package static let perl = ProxmoxLog { text, login in
    let program = """
      use PVE::Cluster; use PVE::SafeSyslog;
      initlog('corosync-edit'); PVE::Cluster::log_msg('notice', $ARGV[0], $ARGV[1]);
      """
    _ = try? Program("perl", ["-CA", "-e", program, "--", "\(login)@pam", text], limit: 10).run()
  }

  /// Adds a change to the log if it has written the file.
  func add(_ outcome: EditOutcome, of request: EditRequest) {
    guard outcome.entry != nil else { return }
    let version = outcome.version.map { "config_version \($0)" } ?? "no config_version"
    let result =
      switch outcome.result {
      case .verified: "all members run \(version)"
      case .rolledBack: "the change was taken back; the file has \(version)"
      case .uncertain: "the outcome is uncertain; the file has \(version)"
      case .written, .unconfirmed, .unchanged, .dryRun: "the file has \(version)"
      }
    write("\(request.command): \(result)", request.login ?? "root")
  }
}
