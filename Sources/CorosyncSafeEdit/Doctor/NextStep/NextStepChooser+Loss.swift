import CorosyncConf

/// The steps for machines that are lost for good, which only the user can know.
extension NextStepChooser {
  /// Returns a next step with the way to force quorum, and the removal that makes it last.
  func addingStepsForLoss(to next: NextStep) -> NextStep {
    var next = next
    next.lastResort = lastResort
    next.removal = removal(followsLastResort: next.lastResort != nil)
    return next
  }

  /// The way to force quorum, unless a fault of the machine explains why it lacks quorum.
  ///
  /// Unfinished work is no explanation: on Proxmox VE it can't even be closed without quorum.
  private var lastResort: AdvisedStep? {
    let stranded = faults.first { fault in
      guard fault.cause.lastResort != nil else { return false }
      let isExplained = faults.contains { other in
        other.isBlocking && other.node == fault.node && other.cause.kind != .changeUnfinished
      }
      return !isExplained
    }
    guard let cure = stranded?.cause.lastResort else { return nil }
    return CureAdvisor.steps(for: cure).first?.seen(from: desk)
  }

  private func removal(followsLastResort: Bool) -> AdvisedStep? {
    guard causes(where: { $0.kind == .changeUnfinished }).isEmpty,
      let member = desk.flatMap({ survey[$0] }) ?? survey.machines.first,
      let file = member.file, member.runs(file), let state = member.clusterState,
      followsLastResort || lacksOnlyDeadMachines(member, in: file),
      let removal = LostNodeRemoval(ofOfflineNodesIn: state, from: file), removal.isAccepted
    else { return nil }
    var step = step(for: removal)
    if followsLastResort { step.purpose = step.purpose.map { "then, \($0)" } }
    return step.on(member.place).seen(from: desk)
  }

  private func step(for removal: LostNodeRemoval) -> AdvisedStep {
    if let first = removal.firstOfSeveral {
      let purpose = "\(removal.condition), remove one at a time, so that quorum never drops"
      return AdvisedStep(.nodelist, first.command, purpose: purpose)
        .forcing(.members, risk: "the other offline nodes will miss the change")
    }
    var purpose = removal.condition
    if removal.isNeededForQuorum { purpose += ", \(LostNodeRemoval.lastingQuorum)" }
    return AdvisedStep(.nodelist, removal.command, purpose: purpose)
  }

  /// True if a member's partition would accept a change, and nothing answers of what it lacks.
  private func lacksOnlyDeadMachines(_ member: SurveyedMachine, in file: Configuration) -> Bool {
    guard member.isQuorate, diagnosis.isPlanKnown, !lacksSSH, !plan.hasWork,
      !CureOrder(diagnosis).holdsBack(.nodelist)
    else { return false }
    let members = survey.partition(of: member).machines
    let hasFaultyMember = faults.contains { fault in
      fault.isBlocking && members.contains { $0.label == fault.node }
    }
    if hasFaultyMember { return false }
    if member.memberIDs == file.nodeIDs { return faults.contains(where: \.cause.isOfDeadDevice) }
    return members.allSatisfy { machine in
      !QuorumCheck.seesAbsentNode(MachineCheckInput(machine, in: survey, plan, isHere: false))
    }
  }
}
