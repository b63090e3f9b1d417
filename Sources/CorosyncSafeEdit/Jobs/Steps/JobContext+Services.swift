import CorosyncConf
import CorosyncStore

/// The waits for corosync and the programs on top of it, which several jobs share.
extension JobContext {
  /// Returns an objection for each of `machines` that does not see all of `cluster` as members.
  ///
  /// With `needsQuorum` each must also be quorate, and with `needsLinks` all of its links to the
  /// machines of `cluster` must be connected.
  func missingMembers(
    on machines: [Participant], of cluster: [Participant], needsQuorum: Bool = true,
    needsLinks: Bool = false
  ) throws(StepFailure) -> [Objection] {
    /// Lists the machines of `cluster` with matching nodeids; nil if there are none.
    func names(where isMeant: (UInt32) -> Bool) -> String? {
      let names = cluster.filter { isMeant($0.id) }.map { escaped($0.name) }
      return names.isEmpty ? nil : list(names)
    }
    func problem(of state: MachineState.CurrentCluster?) -> String? {
      guard let state else { return "corosync is not running there" }
      if let absent = names(where: { !state.members.contains($0) }) {
        return "its corosync is running, but can't reach \(absent)"
      }
      let halfConnected = state.downLinks.map(\.peer.rawValue)
      if needsLinks, let peers = names(where: halfConnected.contains) {
        return "not all of its links to \(peers) are connected"
      }
      let lacksQuorum = state.isQuorate == false
      if needsQuorum, lacksQuorum { return "it is not quorate" }
      return nil
    }
    return try states(of: machines).compactMap { machine, state in
      problem(of: state.cluster).map { Objection(node: machine.name, message: $0) }
    }
  }

  /// Waits until machines are in one cluster with all machines of the job, and have quorum.
  func awaitMembership(of joining: [Participant]) throws(StepFailure) {
    try wait { () throws(StepFailure) in try missingMembers(on: joining, of: machines) }
  }

  /// Waits until `/etc/pve` is writable on the connected machines whose corosync has just started.
  ///
  /// Returns a warning for each one on which it stays read-only, or that does not answer.
  func awaitPmxcfs() -> [Objection] {
    let nodes = machines.compactMap { self[$0] }.filter { $0.report.isOfProxmox }
    let answers = nodes.ask(AwaitPmxcfs())
    return zip(nodes, answers).compactMap { node, answer in
      switch answer {
      case .success(true): nil
      case .success(false): Objection.pmxcfsNotJoined.on(node.label)
      case .failure(let reason):
        Objection(node: node.label, message: "its pmxcfs was not checked: \(reason.message)")
      }
    }
  }

  /// Returns the reasons why the quorum device does not vote on machines.
  func silentDevices(on machines: [Participant]) throws(StepFailure) -> [Objection] {
    let outputs = try outputs(of: DeviceTask.readVote, on: machines)
    return zip(machines, outputs).compactMap { machine, output in
      // There is no output if the device votes.
      let lines = String(decoding: output, as: UTF8.self).split(separator: "\n")
      guard let reason = lines.last else { return nil }
      return Objection(
        node: machine.name, message: "the device is not voting: \(escaped(String(reason)))")
    }
  }

  func workloads(
    of machines: [Participant]
  ) throws(StepFailure) -> [(machine: Participant, value: Workloads)] {
    try zip(machines, look(at: machines, for: Read(.workloads)).all()).map {
      ($0, $1.workloads.required)
    }
  }

  /// Sends a request that returns JSON to the Pacemaker of the first of these machines.
  func askPacemaker<Value: Decodable>(
    _ task: PacemakerTask, on machines: [Participant]
  ) throws(StepFailure) -> Value {
    guard let machine = machines.first, let json = try perform(task, on: [machine]).first else {
      throw StepFailure("Pacemaker does not respond on any member")
    }
    guard let value = try? JSONReader.decode(Value.self, from: json) else {
      throw StepFailure("it gave an unexpected answer", on: machine.name)
    }
    return value
  }

  /// Returns Pacemaker's forecast; if there is none, throws objections that can be forced.
  func forecast(
    standby nodes: [String] = [], on machines: [Participant]
  ) throws(StepFailure) -> PacemakerForecast {
    do {
      return try askPacemaker(.forecast(standby: nodes), on: machines)
    } catch {
      let objections = error.reasons.map { reason in
        Objection(
          forcedBy: Workloads.CheckID.resourcesDisrupted,
          "cannot forecast what Pacemaker will do: \(reason)",
          advice: "the forecast needs a working crm_simulate of Pacemaker 2.1 or later")
      }
      throw StepFailure(objections)
    }
  }

  /// Throws unless new machines that will run Pacemaker have the SBD that the members rely on.
  func requireSBD(on newcomers: [Participant]) throws(StepFailure) {
    if newcomers.isEmpty || members.isEmpty { return }
    let ofMembers = try workloads(of: members)
    var objections = ofMembers.flatMap { machine, ofMember in
      ofMember.readObjections.map { $0.on(machine.name) }
    }
    if ofMembers.contains(where: \.value.hasSBD) {
      for (machine, ofNewcomer) in try workloads(of: newcomers) {
        objections += ofNewcomer.readObjections.map { $0.on(machine.name) }
        if let unsuitable = ofNewcomer.unsuitableSBD(comparedTo: ofMembers.map(\.value)) {
          objections.append(unsuitable.on(machine.name))
        }
      }
    }
    try refuse(objections)
  }

  /// Returns the members whose files wait for a restart.
  func pendingRestarts() throws(StepFailure) -> [(machine: Participant, restart: PendingRestart)] {
    try zip(members, perform(ReadPendingRestart(), on: members))
      .compactMap { machine, restart in restart.map { (machine, $0) } }
  }

  /// Returns the reasons why the Pacemakers of machines don't see each other online.
  func offlinePacemakers(on machines: [Participant]) throws(StepFailure) -> [Objection] {
    try workloads(of: machines).compactMap { machine, workloads in
      guard let status = workloads.pacemaker else {
        return Objection(node: machine.name, message: "its Pacemaker does not respond")
      }
      guard status.controller != nil else {
        return Objection(node: machine.name, message: "its Pacemaker has no DC")
      }
      let offline = machines.filter { !status.isOnline($0.id) }.map { escaped($0.name) }
      if offline.isEmpty { return nil }
      return Objection(node: machine.name, message: "its Pacemaker is waiting for \(list(offline))")
    }
  }

  /// Waits until the Pacemakers of machines see each other online.
  func awaitPacemakers(on machines: [Participant]) throws(StepFailure) {
    // A Pacemaker that finds no DC waits 20 s for one, and then there is an election.
    try wait(extra: .seconds(60)) { () throws(StepFailure) in try offlinePacemakers(on: machines) }
  }
}
