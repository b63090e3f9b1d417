package import CorosyncConf
package import CorosyncRuntime

/// A quorum device that is still registered with votequorum, although the configuration has none.
///
/// A corosync-qdevice that is killed does not unregister, and no reload does that for it.
package enum LeftoverDevice {
  /// The command that clears it, and keeps the service from starting again.
  package static let removal: ShellCommand = "corosync-edit qdevice remove --with-service"

  /// The name under which corosync-qdevice registers; other programs' devices are left alone.
  private static let name = "Qdevice"

  /// True if corosync-qdevice may be registered on some member; they all know its name until then.
  static func mayExist(in status: QuorumStatus) -> Bool { status.deviceName == name }

  /// True if corosync-qdevice is registered on this node, and gives no vote.
  package static func isRegistered(in status: QuorumStatus) -> Bool {
    guard mayExist(in: status), status.flags.contains(.deviceRegistered) else { return false }
    return status.deviceVotes == 0 || !status.flags.contains(.deviceCastsVote)
  }

  /// Unregisters the device of a dead corosync-qdevice on this node; returns false if there is none.
  static func unregister(from daemon: (any ClusterRuntime)?) throws(RuntimeError) -> Bool {
    let limit = LocalDaemonProcess.askLimit
    guard let daemon, let status = try daemon.runningQuorum() else { return false }
    let isDead = isRegistered(in: status) && !status.flags.contains(.deviceAlive)
    guard isDead else { return false }
    let isConfigured = try daemon.value(of: "quorum.device.model", within: limit) != nil
    if isConfigured { return false }
    return try daemon.unregisterDevice(named: name, within: limit)
  }
}
