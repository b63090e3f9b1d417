/// Checks on this node before a quorum device is added to the running cluster, or its settings are
/// changed.
package enum DevicePreflight {
  /// The names of the checks, for `--force`.
  package enum CheckID: String, CaseIterable {
    case certificates = "device-certificates"
    /// The running daemon has an option in effect that excludes a device.
    case runningOption = "device-option-running"
    case host = "device-host-unknown"
    case hostUnreachable = "device-host-unreachable"
    case package = "device-package-missing"
    case program = "device-program-missing"
    /// The nodes are ready for a new device, but this command can't start corosync-qdevice.
    case notStarted = "device-not-started"
    /// The qnetd host has signed a certificate for another cluster of the same name.
    case nameTaken = "device-name-taken"
  }
}
