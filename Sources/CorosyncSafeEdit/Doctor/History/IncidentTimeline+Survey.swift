import CorosyncConf

extension IncidentTimeline {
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
    var unread: Set<UInt32> = []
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
      if let holder = names[id.rawValue], holder != machine.label { continue }
      sources.append((machine, id))
    }
    for (machine, nodeID) in sources {
      guard let id = nodeID?.rawValue else { continue }
      names[id] = machine.label
      if machine.diagnostics?.watch == nil { idle.insert(id) }
      if machine.diagnostics?.eventLog.isIncomplete == true { unread.insert(id) }
      guard let own = machine.diagnostics, own.eventLog.hasCorosync else { continue }
      let lead = own.requestTime - (reference ?? own).requestTime
      logs[id] = own.eventLog.events.map { event in
        var event = event
        if abs(lead) > Self.clockTolerance { event.time -= lead }
        return event
      }
    }
    let votes = Set((file?.nodes ?? []).map { $0.votes?.value ?? 1 })
    self.init(
      logs: logs, names: names, idle: idle, unread: unread, haveEqualVotes: votes.count == 1)
  }
}

extension MachineEventLog? {
  /// Returns what a timeline lacks of the logs of a machine, as one clause; nil if it lacks nothing.
  func gap(on label: String, since: LocalDateTime) -> String? {
    let name = escaped(label)
    guard let log = self else { return "the logs of \(name) were not read" }
    if let paths = log.unreadCopies?.map({ escaped($0) }) {
      let verb = paths.count == 1 ? "has" : "have"
      return "\(list(paths)) on \(name) could not be read, or \(verb) no timestamps"
    }
    if !log.hasCorosync { return "no log of corosync was found on \(name)" }
    if log.isCut { return "\(name) has logged so much that the oldest lines were left out" }
    guard let beginning = log.beginning, beginning > since.seconds else { return nil }
    return "the log of \(name) only begins at \(LocalDateTime(seconds: beginning)): it is new, was "
      + "rotated, or does not survive a reboot"
  }
}
