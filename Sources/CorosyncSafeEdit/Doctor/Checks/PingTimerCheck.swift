import CorosyncConf

/// The check for links whose pings still follow the token timeout from before the last reload.
enum PingTimerCheck: MachineCheck {
  static let subject = "ping timers"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let links = machine.diagnostics?.linksWithOutdatedPings, !machine.hasOtherVersion,
      !machine.hasOtherFile, machine.steps.daemon == nil, machine.isWorkingMember
    else { return .skipped }
    let numbers = list(links.map { "\($0)" })
    let subject = links.count == 1 ? "link \(numbers) still uses" : "links \(numbers) still use"
    return .problem(
      .pingTimersOutdated, "\(subject) the previous ping timers",
      cure: .reload(on: machine.place))
  }
}
