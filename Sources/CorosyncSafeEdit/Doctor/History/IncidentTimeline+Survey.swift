import CorosyncConf

extension IncidentTimeline {
  /// The difference in seconds from which the times of a machine's events are corrected.
  private static let clockTolerance = 3.0

  /// Merges the events of the machines of a file, on the clock of `reference`.
  ///
  /// A `removed` machine counts if another node has killed its corosync, which only its log shows.
  init(
    of machines: [SurveyedMachine], removed: [SurveyedMachine] = [], in file: Configuration?,
    reference: MachineDiagnostics?
  ) {
    var logs: [UInt32: [LogEvent]] = [:]
    var names: [UInt32: String] = [:]
    var idle: Set<UInt32> = []
    for node in file?.nodes ?? [] {
      if let id = node.id?.value { names[id.rawValue] = node.label }
    }
    var sources = machines.map { machine in
      (machine: machine, id: file.flatMap(machine.node)?.id?.value ?? machine.state.nodeID)
    }
    for machine in removed {
      let events = machine.diagnostics?.eventLog.events ?? []
      guard events.contains(where: { $0.killer != nil }),
        let id = machine.file.flatMap(machine.node)?.id?.value
      else { continue }
      // Another node may have got its id since.
      if names[id.rawValue] ?? machine.label == machine.label { sources.append((machine, id)) }
    }
    for (machine, nodeID) in sources {
      guard let id = nodeID?.rawValue else { continue }
      names[id] = machine.label
      if machine.diagnostics?.watch == nil { idle.insert(id) }
      guard let own = machine.diagnostics, own.eventLog.hasCorosync else { continue }
      let lead = own.requestTime - (reference ?? own).requestTime
      logs[id] = own.eventLog.events.map { event in
        var event = event
        if abs(lead) > Self.clockTolerance { event.time -= lead }
        return event
      }
    }
    self.init(logs: logs, names: names, idle: idle)
  }
}

extension MachineEventLog? {
  /// Returns what a timeline lacks of the logs of a machine, as one clause; nil if it lacks nothing.
  func gap(on label: String) -> String? {
    let name = escaped(label)
    guard let log = self else { return "the logs of \(name) were not read" }
    if !log.hasCorosync { return "no log of corosync was found on \(name)" }
    return log.isCut ? "\(name) has logged so much that the oldest lines were left out" : nil
  }
}
