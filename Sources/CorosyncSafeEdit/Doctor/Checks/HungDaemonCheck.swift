import CorosyncConf

/// The check for a corosync that runs but does not answer.
enum HungDaemonCheck: MachineCheck {
  static let subject = "process"

  /// Returns the cause if the checks need the answer of a corosync that this program can't ask.
  static func missingAnswer(_ machine: MachineCheckInput) -> Cause? {
    let other = machine.member == nil ? machine.others.first(where: \.state.isUnasked) : nil
    guard machine.state.isUnasked || other != nil else { return nil }
    let place = machine.state.isUnasked ? nil : other.map { " on \(escaped($0.label))" }
    return Cause(
      kind: .corosyncNotAsked,
      message: "corosync runs\(place ?? ""), and this build of the program can't ask it",
      advice: "use the program of the package or of \"make install\"")
  }

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard machine.state.isRunning else { return .skipped }
    if let diagnostics = machine.diagnostics, diagnostics.isStopped,
      let process = diagnostics.process
    {
      return .problem(
        .corosyncStopped, "a signal has stopped corosync, process \(process)",
        commands: ["kill -CONT \(process)"])
    }
    if machine.state.cluster != nil { return .sound }
    // The network is the reason then, or the pauses are, and a restart would not help.
    if let watch = machine.diagnostics?.watch, watch.isHeldUp || watch.hasAnswered {
      return .skipped
    }
    return .problem(
      .corosyncSilent, "corosync gives no answer",
      commands: [machine.diagnostics.flatMap { $0.manager.restart("corosync", $0.process) }]
        .compactMap(\.self))
  }
}
