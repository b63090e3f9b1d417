import CorosyncStore

/// The log of a Proxmox VE cluster, which its web interface shows.
package struct ProxmoxClusterLogWriter: Sendable {
  /// Adds a text to the log, with the login name of the user who caused it.
  let write: @Sendable (_ text: String, _ login: String) -> Void

  /// Writes with Proxmox's own module for Perl; a failure has no consequences.
  package static let perl = ProxmoxClusterLogWriter { text, login in
    let program = """
      use PVE::Cluster; use PVE::SafeSyslog;
      initlog('corosync-edit'); PVE::Cluster::log_msg('notice', $ARGV[0], $ARGV[1]);
      """
    _ = try? ExternalProgram("perl", ["-CA", "-e", program, "--", "\(login)@pam", text], limit: 10)
      .run()
  }
}
