/// Timers with which corosync waits so long for a lost node that a watchdog resets the others.
///
/// Timers that are too long already may stay, or become shorter. Source: watchdog-mux of Proxmox
/// VE; sbd(8); the checks of pcs and crmsh.
enum WatchdogTooShortHazard: HazardRule {
  static let ids: [Hazard.ID] = [.watchdogTooShort]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let watchdog = subject.host?.machine?.watchdog else { return [] }
    let old = subject.old
    let new = subject.new
    let timeout = UInt64(watchdog.seconds) * 1000
    func found(
      _ name: String, _ time: (Configuration) -> UInt64, from limit: UInt64, at range: Range<Int>?
    ) -> [Hazard] {
      guard time(new) >= limit, time(new) > time(old) else { return [] }
      let raising =
        if watchdog.owner == .sbd {
          ", or first raise SBD_WATCHDOG_TIMEOUT and stonith-watchdog-timeout"
        } else {
          ""
        }
      return [
        hazard(
          "\(name) would be \(time(new)) ms, too long for \(watchdog): one failed node can reset "
            + "all others",
          advice: "stay below \(limit) ms\(raising)", at: range)
      ]
    }
    let timers =
      switch watchdog.owner {
      case .sbd:
        found(
          "the token timeout", { UInt64($0.timers.token.rawValue) }, from: timeout + 1,
          at: new.totem.token?.range)
      case .proxmoxHA:
        found(
          "token plus consensus",
          { UInt64($0.timers.token.rawValue) + UInt64($0.timers.consensus.rawValue) },
          from: UInt64(FencedWhileFormingRule.limit),
          at: (new.totem.token ?? new.totem.consensus)?.range)
      }
    return timers
      + found(
        "the quorum device's sync_timeout", syncTimeout(of:), from: timeout,
        at: new.quorum.device?.syncTimeout?.range)
  }

  /// Returns the milliseconds for which the device can keep votequorum waiting; 0 without a device.
  private static func syncTimeout(of configuration: Configuration) -> UInt64 {
    UInt64(configuration.quorum.device?.effectiveSyncTimeout ?? 0)
  }
}
