import CorosyncConf

/// The check for a corosync that runs but does not answer.
enum ProcessCheck: MachineCheck {
  static let subject = "process"

  static func causes(_ machine: Examination) -> [Cause]? {
    guard machine.machine.isRunning else { return nil }
    if let health = machine.health, health.isStopped, let process = health.process {
      return [
        Cause(
          kind: .corosyncStopped, message: "a signal has stopped corosync, process \(process)",
          commands: ["kill -CONT \(process)"])
      ]
    }
    if machine.machine.cluster != nil { return [] }
    return [
      Cause(
        kind: .corosyncSilent, message: "corosync gives no answer",
        commands: [machine.health.flatMap { $0.manager.restart("corosync", $0.process) }]
          .compactMap(\.self))
    ]
  }
}
