import CorosyncConf

/// The check of the clock, which certificates and tickets depend on.
enum ClockCheck: MachineCheck {
  static let subject = "clock"

  /// The largest difference between clocks that is ignored, in seconds.
  private static let tolerance = 10.0

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let own = machine.diagnostics else { return .skipped }
    let differences = machine.others.compactMap(\.diagnostics).map {
      own.requestTime - $0.requestTime
    }
    // With two clocks it is unknown which one is right, so the checked machine gets the report.
    let wrong = differences.filter { abs($0) > tolerance }
    if differences.isEmpty { return .skipped }
    guard wrong.count * 2 > differences.count, let difference = wrong.first else { return .sound }
    let seconds = Int(min(abs(difference), 1e12))
    let direction = difference > 0 ? "ahead of" : "behind"
    return .problem(
      .clockWrong,
      "the clock is \(seconds) s \(direction) the other nodes",
      commands: own.manager == .systemd ? ["timedatectl set-ntp true"] : [],
      advice: "synchronize the clock with NTP, for example with chrony")
  }
}
