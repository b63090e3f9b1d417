import CorosyncConf

/// The check for a corosync that runs but does not answer.
enum HungDaemonCheck: MachineCheck {
  static let subject = "process"

  /// Returns the cause if the checks need the answer of a corosync that this program can't ask.
  static func missingAnswer(_ machine: MachineCheckInput) -> Cause? {
    if let failure = machine.state.queryFailure, failure.lacksLibrary { return Cause(failure) }
    let other = machine.isWorkingMember ? nil : machine.others.first(where: \.state.isUnasked)
    guard machine.state.isUnasked || other != nil else { return nil }
    let place = machine.state.isUnasked ? nil : other.map { " on \(escaped($0.label))" }
    return Cause(
      kind: .corosyncNotAsked,
      message: "corosync is running\(place ?? ""), but this build of corosync-edit can't query it",
      advice: "use the full build, from the package or \"make install\"")
  }

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard machine.state.isRunning else { return .skipped }
    if let diagnostics = machine.diagnostics, diagnostics.isStopped,
      let process = diagnostics.process
    {
      return .problem(
        .corosyncStopped, "corosync (PID \(process)) is suspended by a signal",
        commands: ["kill -CONT \(process)"])
    }
    if machine.state.cluster != nil { return .sound }
    if let failure = machine.state.queryFailure { return .found([Cause(failure)]) }
    // The network is the reason then, or the pauses are, and a restart would not help.
    if let watch = machine.diagnostics?.watch, watch.isHeldUp || watch.hasAnswered {
      return .skipped
    }
    return .problem(
      .corosyncSilent, "corosync does not respond" + ManualStop.hungDaemon.cost(on: machine.state),
      commands: [machine.diagnostics.flatMap { $0.manager.restart("corosync", $0.process) }]
        .compactMap(\.self))
  }
}

extension Cause {
  fileprivate init(_ failure: DaemonQueryFailure) {
    self.init(
      kind: .corosyncNotAsked,
      message: "corosync is running, but can't be queried: "
        + printable(failure.message, asOneLine: true),
      advice: "until a query works, its members, quorum and links are unknown")
  }
}
