import CorosyncConf

/// All that the machines of a cluster have told the ``Doctor``.
struct DoctorMachineAnswers {
  struct Machine {
    let label: String

    /// The node in this machine's file; nil if the machine is not in it.
    var node: Node?

    /// The answer; nil if the machine was not asked, or could not be.
    var state: MachineState?

    /// The reason why it could not be asked; nil if it answered, or was not asked.
    var failure: UnreachableNode?

    /// For a machine without ``state``: its addresses in the file, and whether one of them answers.
    var addresses: [IPAddress] = []
    var isThere = false

    var diagnostics: MachineDiagnostics? { state?.diagnostics.value }
    var id: UInt32? { state?.cluster?.node ?? node?.id?.value.rawValue }
  }

  /// The machines, this one first.
  private(set) var machines: [Machine]

  /// This machine's file; nil if it has none.
  let file: Configuration?

  /// The plan that decides which files and keys are right; nil if none was made.
  var repair: SurveyAndPlan?

  init(here: Machine, others: [Machine], file: Configuration?) {
    self.file = file
    let hostName = here.state?.hostName
    // If this machine has another name in the file, it was also asked over ssh.
    machines = [here] + others.filter { here.node != nil || $0.state?.hostName != hostName }
    assignAnswersByHostName()
    let answers = machines
    for index in machines.indices.dropFirst() {
      // A wrong address or host name can lead to another node.
      guard let state = answers[index].state, let wanted = answers[index].node?.id?.value.rawValue,
        let other = answers.first(where: {
          $0.node?.id?.value.rawValue == state.cluster?.node
            && state.cluster?.node != wanted
            && $0.state?.hostName == state.hostName
        })
      else { continue }
      machines[index].state = nil
      machines[index].failure = UnreachableNode(
        label: answers[index].label, reason: "its address leads to \(other.label)", advice: nil)
    }
  }

  /// Gives each node its own answer if machines have swapped addresses, and answered for each other.
  private mutating func assignAnswersByHostName() {
    let states = machines.dropFirst().compactMap(\.state)
    for index in machines.indices.dropFirst() {
      guard let node = machines[index].node, machines[index].state?.hasName(of: node) == false,
        let own = states.first(where: { $0.hasName(of: node) })
      else { continue }
      machines[index].state = own
    }
  }

  /// Notes for the machines without an answer, unless they are members, if their addresses answer.
  mutating func tryAddresses(_ answering: ([IPAddress]) -> Set<IPAddress>) {
    let names = machines[0].diagnostics?.names ?? [:]
    let absent = machines.indices.filter { machines[$0].state == nil && !isMember(machines[$0]) }
    for index in absent {
      let texts = machines[index].node?.addresses.texts ?? []
      machines[index].addresses = texts.compactMap(names.address)
    }
    let answering = answering(absent.flatMap { machines[$0].addresses })
    for index in absent {
      machines[index].isThere = machines[index].addresses.contains(where: answering.contains)
    }
  }

  /// True if any machine sees this one as a member.
  func isMember(_ machine: Machine) -> Bool {
    guard let id = machine.id else { return false }
    return machines.contains { $0.state?.cluster?.members.contains(id) == true }
  }

  /// Returns the facts for the checks of one machine; nil if it has not answered.
  func checkInput(at index: Int) -> MachineCheckInput? {
    guard let state = machines[index].state else { return nil }
    let others = machines.indices.filter { $0 != index }.map { machines[$0] }.compactMap { other in
      other.state.map {
        MachineCheckInput.OtherMachine(label: other.label, state: $0)
      }
    }
    var input = MachineCheckInput(state, others: others, isHere: index == 0)
    input.verdict = repair?.verdict(on: state)
    return input
  }

  /// The events of all machines, on the clock of this one.
  var history: IncidentTimeline {
    var logs: [UInt32: [LogEvent]] = [:]
    var names: [UInt32: String] = [:]
    for machine in machines {
      guard let id = machine.id else { continue }
      names[id] = machine.label
      guard let diagnostics = machine.diagnostics, diagnostics.eventLog.hasCorosync else {
        continue
      }
      // A machine reads its clock just before it answers.
      let lead = diagnostics.asked.map { diagnostics.time - $0.upperBound } ?? 0
      logs[id] = diagnostics.eventLog.events.map { event in
        var event = event
        if abs(lead) > 3 { event.time -= lead }
        return event
      }
    }
    let idle = machines.filter { $0.state != nil && $0.diagnostics?.watch == nil }.compactMap(\.id)
    return IncidentTimeline(logs: logs, names: names, idle: Set(idle))
  }

  /// The logs that ``history`` lacks, one clause each.
  var historyGaps: [String] {
    machines.compactMap { machine in
      let name = escaped(machine.label)
      guard let log = machine.diagnostics?.eventLog else {
        return "the logs of \(name) were not read"
      }
      if !log.hasCorosync { return "no log of corosync was found on \(name)" }
      return log.isCut ? "\(name) has logged so much that the oldest lines were left out" : nil
    }
  }

  /// Returns the network between the machines at these positions.
  func network(of positions: [Int], incidents: [Incident]) -> NetworkMeasurements {
    let nodes = positions.compactMap { index -> NetworkMeasurements.Node? in
      let machine = machines[index]
      guard let id = machine.id else { return nil }
      let diagnostics = machine.diagnostics
      return NetworkMeasurements.Node(
        id: id, label: machine.label, isHere: index == 0, watch: diagnostics?.watch,
        members: machine.state?.cluster?.members, interfaces: diagnostics?.interfaces ?? [],
        packetFilter: diagnostics?.packetFilter ?? PacketFilterEvidence(),
        firewall: diagnostics?.firewall)
    }
    var picture = NetworkMeasurements(
      nodes: nodes, incidents: incidents, now: machines[0].diagnostics?.time ?? 0)
    guard let file else { return picture }
    for link in file.links { picture.ports[link.rawValue] = file.port(of: link) }
    picture.isKnet = file.totem.transport == .knet
    picture.latencyLimit = file.latencyLimit(isProxmox: machines[0].diagnostics?.proxmox != nil)
    return picture
  }
}
