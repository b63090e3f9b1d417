/// The commands for Proxmox VE HA that appear in advice.
///
/// Source: pve-ha-manager.
package enum ProxmoxHACommand {
  /// Closes all watchdogs within 30 s, and leaves the guests running; since pve-ha-manager 5.1.3.
  private static let disarm: ShellCommand = "ha-manager crm-command disarm-ha freeze"

  /// Ends the disarmed state within 30 s.
  package static let arm: ShellCommand = "ha-manager crm-command arm-ha"

  /// Closes the watchdog of the node on which it runs.
  package static let stopServices: ShellCommand = "systemctl stop pve-ha-lrm pve-ha-crm"

  private static let startServices: ShellCommand = "systemctl start pve-ha-crm pve-ha-lrm"

  package static let startManager: ShellCommand = "systemctl start pve-ha-crm"

  /// Takes a resource, such as `vm:100`, out of HA; the guest keeps running.
  package static func remove(_ resource: String) -> ShellCommand { "ha-manager remove \(resource)" }

  /// The steps that disarm HA for a change, and arm it again.
  ///
  /// An LRM stops only after a CRM has frozen its resources, so all LRMs stop before the first CRM.
  package static let wayToDisarm =
    "run \"\(disarm)\" and wait 30 s, and run \"\(arm)\" after the change; on versions without "
    + "these, stop pve-ha-lrm on all nodes, then pve-ha-crm, and after the change run "
    + "\"\(startServices)\" on all nodes"
}
