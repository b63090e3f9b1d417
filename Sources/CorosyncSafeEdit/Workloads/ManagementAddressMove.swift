import CorosyncConf

/// The tasks on Proxmox VE after a link has moved away from a node's management address.
enum ManagementAddressMove {
  /// Returns the tasks that follow the correction of `/etc/hosts`, one clause each.
  ///
  /// The order matters. Other nodes use the old address until pmxcfs has announced the new one, and
  /// `pvecm` and `pvebanner` take the address from pmxcfs. Without `--force`, `pvecm` keeps an
  /// existing certificate. Source: pve-cluster, `gen_pve_ssl_cert`; pve-manager, `pvebanner`.
  static func tasks(on nodes: String) -> [String] {
    let renewal = ShellCommand(inOrder: [
      PvecmCommand.updatecerts.appending(["--force"]),
      // A restart could abort running tasks, such as backups.
      "systemctl reload-or-restart pvedaemon pveproxy",
    ])
    return [
      "then restart pmxcfs on \(nodes): \(command: "systemctl restart pve-cluster")",
      "then delete any old address line from /etc/network/interfaces on \(nodes), and run: "
        + "\(command: "ifreload -a")",
      "then renew the certificate on \(nodes): \(renewal)",
      "then update /etc/issue on \(nodes): \(command: "pvebanner")",
    ]
  }
}
