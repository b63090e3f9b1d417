/// Timers with which corosync waits so long for a lost node or device that a watchdog resets nodes.
///
/// Timers that are too long already may stay, or become shorter. The token timeout does not matter
/// to SBD, which goes on feeding its watchdog while a membership forms. Source: watchdog-mux of
/// Proxmox VE; sbd's `sbd_cpg_membership_health_update`.
enum WatchdogTooShortHazard: HazardRule {
  static let ids: [Hazard.ID] = [.watchdogTooShort]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let watchdog = subject.watchdog else { return [] }
    return [ofToken(subject, watchdog), ofDevice(subject, watchdog)].compactMap(\.self)
  }

  private static func ofToken(_ subject: HazardSubject, _ watchdog: HAWatchdog) -> Hazard? {
    let new = subject.new
    let allowed = TimeBudget.outageAllowed(by: watchdog)
    let outage = TimeBudget.timeToFormMembership(new.timers)
    guard watchdog.owner == .proxmoxHA, outage >= allowed,
      outage > TimeBudget.timeToFormMembership(subject.old.timers)
    else { return nil }
    return hazard(
      "one failed node could get all others fenced: they would need \(outage.components.seconds) s "
        + "to form a new membership, and HA allows less than \(allowed.components.seconds) s",
      advice: new.adviceOnToken { TimeBudget.timeToFormMembership($0.timers) < allowed },
      at: (new.totem.token ?? new.totem.consensus)?.range)
  }

  private static func ofDevice(_ subject: HazardSubject, _ watchdog: HAWatchdog) -> Hazard? {
    guard let device = subject.new.quorum.device else { return nil }
    let timeout = device.effectiveSyncTimeout
    let allowed = TimeBudget.outageAllowed(by: watchdog)
    let isTooLong =
      switch watchdog.owner {
      case .proxmoxHA: Duration.milliseconds(timeout) >= allowed
      // sbd compares whole seconds, and accepts equal ones.
      case .sbd: Duration.seconds(timeout / 1000) > allowed
      }
    guard isTooLong, timeout > subject.old.quorum.device?.effectiveSyncTimeout ?? 0
    else { return nil }
    let problem = "the quorum device's sync_timeout of \(timeout) ms is too long for \(watchdog)"
    let range = device.syncTimeout?.range
    switch watchdog.owner {
    case .proxmoxHA:
      return hazard(
        "\(problem): one failed node could get all others fenced",
        advice: "stay below \(allowed.components.seconds * 1000) ms", at: range)
    case .sbd:
      return hazard(
        "\(problem): sbd would reset all nodes",
        advice: wayToRaise(watchdog, toAtLeast: timeout / 1000, in: subject), at: range)
    }
  }

  /// Returns the steps that give the running sbd a longer timeout.
  private static func wayToRaise(
    _ watchdog: HAWatchdog, toAtLeast least: UInt32, in subject: HazardSubject
  ) -> String {
    let pending = watchdog.secondsAfterRestart.flatMap { $0 >= least ? $0 : nil }
    let seconds = pending ?? least + 5
    let current = subject.host?.machine?.timeoutsInPacemaker
    let properties = PacemakerCommand.raiseTimeouts(forWatchdog: seconds, from: current)
    let commands = ShellCommand(inOrder: properties + [subject.old.commandToRestartUnderSBD])
    let run = current == nil ? "leave out each property that is higher already, and run" : "run"
    if pending != nil {
      return "sbd reads its settings only when it starts; first \(run): \(commands)"
    }
    return "first set SBD_WATCHDOG_TIMEOUT=\(seconds) in /etc/default/sbd or /etc/sysconfig/sbd on "
      + "all nodes, then \(run): \(commands)"
  }
}
