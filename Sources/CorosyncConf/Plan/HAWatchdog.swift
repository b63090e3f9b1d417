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

  /// The timeout that can be relied on now.
  package let seconds: UInt32

  /// A longer timeout in settings that the running daemon may not have read; nil if there is none.
  package let secondsAfterRestart: UInt32?

  package static let proxmoxHA = HAWatchdog(.proxmoxHA, seconds: 60)

  package init(_ owner: Owner, seconds: UInt32, secondsAfterRestart: UInt32? = nil) {
    self.owner = owner
    self.seconds = seconds
    self.secondsAfterRestart = secondsAfterRestart
  }

  package var description: String {
    let name = owner == .sbd ? "diskless SBD" : "armed HA"
    guard let secondsAfterRestart else { return "\(name) (watchdog: \(seconds) s)" }
    return "\(name) (watchdog: \(secondsAfterRestart) s after a restart of sbd, assumed to be "
      + "\(seconds) s until then)"
  }
}
