/// A watchdog that resets a node if the node has no quorum for too long.
package struct HAWatchdog: Sendable, Hashable, Codable, CustomStringConvertible {
  /// The program that keeps the watchdog from firing.
  package enum Owner: String, Sendable, Codable {
    /// Diskless SBD; with a disk, a node lives on without quorum.
    case sbd
    /// The HA manager of Proxmox VE, while it is armed.
    case proxmoxHA
  }

  package let owner: Owner
  package let seconds: UInt32

  package static let proxmoxHA = HAWatchdog(.proxmoxHA, seconds: 60)

  package static let wayToDisarmProxmoxHA =
    "run \"ha-manager crm-command disarm-ha freeze\" first, and \"ha-manager crm-command arm-ha\" "
    + "afterwards; on versions without these, stop pve-ha-lrm on all nodes, then pve-ha-crm"

  package init(_ owner: Owner, seconds: UInt32) {
    self.owner = owner
    self.seconds = seconds
  }

  package var description: String {
    "\(owner == .sbd ? "diskless SBD" : "armed HA") (watchdog: \(seconds) s)"
  }
}
