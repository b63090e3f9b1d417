/// A quorum device, with which disk-based SBD may stop trusting quorum.
///
/// The timeout that decides this is in the header of the disk, which is not read. Source: sbd's
/// `sbd_cpg_membership_health_update`.
enum DeviceWeakensSBDHazard: HazardRule {
  static let ids: [Hazard.ID] = [.deviceWeakensSBD]
  static let kind = Hazard.Kind.notice

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let machine = subject.host?.machine, machine.hasSBDDisk else { return [] }
    guard let device = subject.new.quorum.device else { return [] }
    let formerTimeout = subject.old.quorum.device?.effectiveSyncTimeout ?? 0
    guard device.effectiveSyncTimeout > formerTimeout else { return [] }
    return [
      hazard(
        "with a quorum device, SBD resets a node that loses the SBD disk even if it has quorum, "
          + "unless the watchdog timeout in \"sbd -d DISK dump\" is at least the sync_timeout of "
          + "\(device.effectiveSyncTimeout) ms",
        advice: "create the disk with a longer watchdog timeout", at: device.syncTimeout?.range)
    ]
  }
}
