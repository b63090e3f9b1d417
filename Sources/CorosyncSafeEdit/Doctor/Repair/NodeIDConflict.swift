import CorosyncConf

/// A running daemon to which a file gives another nodeid than it has.
///
/// A daemon keeps its nodeid until it restarts, and a peer with such a file drops its packets.
struct NodeIDConflict: Equatable {
  /// The label of the daemon's machine.
  let label: String
  let written: NodeID
  let running: NodeID

  /// Returns the conflict as one clause, whose subject is the machine that has the file.
  func clause(about holder: String) -> String {
    let name = escaped(label)
    if holder == name { return "\(name) has nodeid \(written) in its file, but runs as \(running)" }
    return "\(holder) knows \(name) as nodeid \(written), but \(name) runs as \(running)"
  }
}

extension Survey {
  /// Returns the daemons of the cluster to which a file gives other nodeids than they have.
  func nodeIDConflicts(in file: Configuration) -> [NodeIDConflict] {
    machines.filter(\.runsOwnCluster).compactMap { machine in
      guard let running = machine.state.nodeID, let written = machine.node(in: file)?.id?.value,
        written != running
      else { return nil }
      return NodeIDConflict(label: machine.label, written: written, running: running)
    }
  }

  /// True if every daemon that is known to run already has the nodeid that a file gives it.
  func confirmsNodeIDs(of file: Configuration) -> Bool {
    let hasSilentDaemon = (possibleNodes + partlyRead).contains { machine in
      machine.state.isRunning && machine.state.nodeID == nil
    }
    if hasSilentDaemon { return false }
    // Of a member that ssh does not reach, only the nodeid is known.
    let memberIDs = machines.filter(\.runsOwnCluster).flatMap(\.memberIDs)
    return file.nodeIDs.isSuperset(of: memberIDs) && nodeIDConflicts(in: file).isEmpty
  }
}

extension RepairPlan.Question {
  /// Creates the choice between files; those that contradict a running daemon come last.
  init(among candidates: [RepairTarget], reason: String, in survey: Survey) {
    let judged = candidates.map { candidate in
      var candidate = candidate
      if !survey.isRunByAllMembers(candidate) {
        candidate.conflict = survey.nodeIDConflicts(in: candidate.file).first
      }
      return candidate
    }
    let conflicts = judged.compactMap { $0.conflict?.clause(about: escaped($0.source)) }
    self.init(
      candidates: judged.filter { $0.conflict == nil } + judged.filter { $0.conflict != nil },
      reason: ([reason] + conflicts).joined(separator: "; "))
  }
}

extension Survey {
  /// True if all members of a quorate partition run the file, each with its own nodeid.
  ///
  /// Such a file is not to blame if an outsider runs with another nodeid.
  fileprivate func isRunByAllMembers(_ target: RepairTarget) -> Bool {
    guard quoratePartitions.count == 1, let members = target.working?.machines else { return false }
    return members.allSatisfy { member in
      member.runs(target.file) && member.node(in: target.file)?.id?.value == member.state.nodeID
    }
  }
}
