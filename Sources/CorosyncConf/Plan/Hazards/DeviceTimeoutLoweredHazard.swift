/// A `quorum.device.timeout` that is too short for the running corosync-qdevice.
///
/// votequorum uses the new timeout at the reload. corosync-qdevice goes on reporting at half of the
/// timeout with which it has started, so the device's vote expires between two reports. Source: the
/// daemon's `votequorum_readconfig`; corosync-qdevice's `qdevice_net_instance_init_from_cmap`.
enum DeviceTimeoutLoweredHazard: HazardRule {
  static let ids: [Hazard.ID] = [.deviceTimeoutLowered]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard subject.mayLowerDeviceTimeout, subject.old.nodes.count > 1,
      let device = subject.new.quorum.device, let running = timeoutInUse(subject),
      device.losesVote(ifRunningWith: running)
    else { return [] }
    let timeout = device.effectiveTimeout
    // The service of a removed device runs until somebody stops it.
    let isLeftover = subject.old.quorum.device == nil
    let advice =
      isLeftover
      ? "first stop corosync-qdevice on all nodes"
      : "restart corosync-qdevice with the new timeout: "
        + "corosync-edit qdevice set --device-timeout \(timeout) --restart"
    return [
      hazard(
        "corosync-qdevice reports only every \(running / 2) ms until it restarts, so the device "
          + "loses its vote with a timeout of \(timeout) ms",
        advice: advice, at: device.timeout?.range)
    ]
  }

  /// Returns the timeout with which corosync-qdevice runs; nil if it is known not to run.
  private static func timeoutInUse(_ subject: HazardSubject) -> UInt32? {
    if let timeout = subject.runningDeviceTimeout { return timeout }
    if subject.cluster?.quorum?.device == .missing { return nil }
    return subject.old.quorum.device?.effectiveTimeout
  }
}

extension HazardSubject {
  /// True if the change adds a quorum device, or gives it a shorter timeout.
  var mayLowerDeviceTimeout: Bool {
    guard let after = new.quorum.device else { return false }
    guard let before = old.quorum.device else { return true }
    return after.effectiveTimeout < before.effectiveTimeout
  }
}

extension QuorumDevice {
  /// Returns true if a corosync-qdevice with a timeout reports too rarely for this ``timeout``.
  ///
  /// It reports at 50 % of its own timeout. The limit is 60 %, because a report can be late.
  package func losesVote(ifRunningWith running: UInt32) -> Bool {
    UInt64(effectiveTimeout) * 100 <= UInt64(running) * 60
  }
}
