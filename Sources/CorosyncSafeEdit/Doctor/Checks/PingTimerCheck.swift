import CorosyncConf

/// The check for links whose pings still follow the token timeout from before the last reload.
enum PingTimerCheck: MachineCheck {
  static let subject = "ping timers"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    let isLeftAloneByRepair = machine.steps.daemon == nil
    guard machine.isUpToDate, machine.isWorkingMember, isLeftAloneByRepair else { return .skipped }
    guard let links = machine.diagnostics?.linksWithOutdatedPings else { return .skipped }
    let numbers = list(links.map { "\($0)" })
    let subject = links.count == 1 ? "link \(numbers) still uses" : "links \(numbers) still use"
    return .problem(
      .pingTimersOutdated, "\(subject) the previous ping timers",
      cure: .reload(on: machine.place))
  }
}
