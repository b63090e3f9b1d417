import CorosyncConf

/// The waits for corosync and the programs on top of it, which several jobs share.
extension JobContext {
  /// Returns the reasons why machines are not one cluster that has quorum, if that is needed.
  func missingMembers(
    on machines: [Participant], of cluster: [Participant], needsQuorum: Bool = true,
    needsLinks: Bool = false
  ) throws(StepFailure) -> [Objection] {
    func names(where isMeant: (UInt32) -> Bool) -> String? {
      let names = cluster.filter { isMeant($0.id) }.map { escaped($0.name) }
      return names.isEmpty ? nil : list(names)
    }
    func problem(of state: JoinReadinessReport.CurrentCluster?) -> String? {
      guard let state else { return "no corosync runs there" }
      if let absent = names(where: { !state.members.contains($0) }) {
        return "its corosync runs, and does not reach \(absent)"
      }
      if needsLinks, let peers = names(where: (state.halfConnected ?? []).contains) {
        return "not all of its links to \(peers) are connected"
      }
      return needsQuorum && state.isQuorate == false ? "it has no quorum" : nil
    }
    return try states(of: machines).compactMap { machine, state in
      problem(of: state.report.cluster).map { Objection(node: machine.name, message: $0) }
    }
  }

  /// Waits until machines are in one cluster with all machines of the job, and have quorum.
  func awaitMembership(of joining: [Participant]) throws(StepFailure) {
    try wait { () throws(StepFailure) in try missingMembers(on: joining, of: machines) }
  }

  /// Returns the reasons why the quorum device does not vote on machines.
  func silentDevices(on machines: [Participant]) throws(StepFailure) -> [Objection] {
    zip(machines, try outputs(of: .device(.readVote), on: machines)).compactMap { machine, output in
      String(decoding: output, as: UTF8.self).split(separator: "\n").last.map {
        Objection(node: machine.name, message: "the device does not vote: \(escaped(String($0)))")
      }
    }
  }

  func workloads(
    of machines: [Participant]
  ) throws(StepFailure) -> [(machine: Participant, value: Workloads)] {
    try values(Workloads.self, of: .readWorkloads, on: machines)
  }

  /// Returns the members whose files wait for a restart.
  func pendingRestarts() throws(StepFailure) -> [(machine: Participant, restart: PendingRestart)] {
    try values(PendingRestart?.self, of: .readPendingRestart, on: members)
      .compactMap { machine, restart in restart.map { (machine, $0) } }
  }

  /// Returns the reasons why the Pacemakers of machines don't see each other online.
  func offlinePacemakers(on machines: [Participant]) throws(StepFailure) -> [Objection] {
    try workloads(of: machines).compactMap { machine, workloads in
      guard let status = workloads.pacemaker, status.controller != nil else {
        let problem = workloads.pacemaker == nil ? "does not answer" : "has no DC"
        return Objection(node: machine.name, message: "its Pacemaker \(problem)")
      }
      let offline = machines.filter { !status.isOnline($0.id) }.map { escaped($0.name) }
      return offline.isEmpty
        ? nil
        : Objection(node: machine.name, message: "its Pacemaker waits for \(list(offline))")
    }
  }

  /// Waits until the Pacemakers of machines see each other online.
  func awaitPacemakers(on machines: [Participant]) throws(StepFailure) {
    // A Pacemaker that finds no DC waits 20 s for one, and then there is an election.
    try wait(extra: .seconds(60)) { () throws(StepFailure) in try offlinePacemakers(on: machines) }
  }
}
