/// Longer timers, with which later changes have a ``RollbackTooSlowHazard``.
enum TimersSlowRollbackHazard: HazardRule {
  static let ids: [Hazard.ID] = [.timersSlowRollback]
  static let kind = Hazard.Kind.notice

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let watchdog = subject.watchdog, watchdog.owner == .proxmoxHA else { return [] }
    func budget(_ configuration: Configuration) -> TimeBudget {
      TimeBudget(from: configuration, to: configuration, watchdog: watchdog)
    }
    let later = budget(subject.new)
    guard !later.fits, later.outage > budget(subject.old).outage else { return [] }
    let advice = subject.new.adviceOnToken { budget($0).fits }
    return [
      hazard(
        "with these timers, HA must be disarmed to move or remove a link, or to change the "
          + "encryption: \(later.comparison); to avoid that, \(advice)",
        advice: advice, at: subject.new.totem.token?.range)
    ]
  }
}
