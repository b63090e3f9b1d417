import CorosyncConf

/// Finds the options and the machine with which a move would be accepted, by asking its planners.
struct MoveAdvisor {
  let move: LinkMove
  let survey: Survey

  /// Returns the step, or one for each partition that could keep running; throws if there is none.
  ///
  /// `desk` is the label of the machine on which the user works; its step comes first.
  func steps(at desk: String) throws(SafeEditError) -> [AdvisedStep] {
    let partitions = PartitionChoice(in: survey, preferring: desk).candidates
    guard partitions.count > 1 else { return [try stepOnAnyMachine(preferring: desk)] }
    var steps: [AdvisedStep] = []
    for partition in partitions {
      var members = partition.machines
      members.prefer { $0.label == desk }
      guard let member = members.first else { continue }
      var step = try step(on: member)
      step.purpose = "to keep the partition of \(partition.names)"
      steps.insert(step, at: member.label == desk ? 0 : steps.count)
    }
    return steps
  }

  /// Returns the step on the first machine that accepts the move; throws the first refusal.
  ///
  /// Machines can differ in that: if no partition is quorate, a move starts from the file of the
  /// machine on which it runs, and is refused unless that file is the newest one.
  private func stepOnAnyMachine(preferring desk: String) throws(SafeEditError) -> AdvisedStep {
    let nodes = survey.possibleNodes
    let machines = nodes.filter { $0.label == desk } + nodes.filter { $0.label != desk }
    var firstRefusal: SafeEditError?
    for machine in machines {
      do {
        return try step(on: machine)
      } catch {
        firstRefusal = firstRefusal ?? error
      }
    }
    throw firstRefusal ?? .objected([])
  }

  private func step(on machine: SurveyedMachine) throws(SafeEditError) -> AdvisedStep {
    var step = AdvisedStep(.move, move.command).on(machine.place)
    if move.networks.count > 1 {
      step.purpose = "with one of \(list(move.networks.map(\.description), "or"))"
    }
    let change = MoveLink(move.link, to: move.addresses, allowsHostNames: false, knownNetworks: [])
    var request = RenumberingPlan.Request(wanted: .move(change, machine.names?.resolver))
    var overridden: [Objection] = []
    // The planners stop at their first objections. So these are overridden, and the planners are
    // asked again, until they accept the move or raise an objection that no `--force` removes.
    while true {
      do {
        let needsRestart = try checkMove(request, on: machine).needsRestart
        step = step.overriding(overridden)
        guard needsRestart else { return step }
        return step.appending(
          "--restart", risk: "quorum is lost while corosync restarts on all nodes")
      } catch {
        let names = CheckName.set(of: error.reasons.map(\.id))
        let hasNewNames = !names.isSubset(of: request.forced)
        guard error.reasons.allSatisfy(\.isForcible), hasNewNames else {
          throw .objected(error.reasons.map { $0.prefixed("the move has to wait") })
        }
        request.forced.formUnion(names)
        overridden += error.reasons.map(\.asRisk)
      }
    }
  }

  /// A move to which the planners have no objection.
  private struct AcceptedMove {
    /// True if the members of the quorate partition have to restart too.
    let needsRestart: Bool
  }

  /// Plans a move as the command would on a machine; throws the objections.
  private func checkMove(_ request: RenumberingPlan.Request, on machine: SurveyedMachine)
    throws(SafeEditError) -> AcceptedMove
  {
    guard machine.file?.document.isWellFormed == true else {
      throw .objected([Objection(node: machine.label, message: "it has no valid corosync.conf")])
    }
    guard let plan = try RenumberingPlan(for: request, in: survey, here: machine.label) else {
      try checkOrdinaryChange(on: machine)
      return AcceptedMove(needsRestart: false)
    }
    let renumbering = plan.renumbering
    if let objection = renumbering.objectionToRestartingRivals,
      !request.forced.overrides(objection)
    {
      throw .objected([objection])
    }
    let file = plan.file.configuration
    // The move changes only addresses, so any other error of the file has to be corrected first.
    if let fault = file.startFault {
      let message = "corosync.conf is invalid: \(fault.message)"
      let correction = CureAdvisor.steps(for: .editLocalFile(on: machine.place)).first?.clause
      throw .objected([Objection(node: machine.label, message: message, advice: correction ?? "")])
    }
    let hasQuoratePartition = plan.kept != nil
    let needsRestart = hasQuoratePartition && Plan(from: plan.running, to: file).needsFullStop
    // A goal without a member restarts all nodes.
    let member = needsRestart ? nil : plan.member
    let goal = RepairGoal(
      choice: member ?? machine.label, file: file, member: member, awaitsMembers: true,
      forced: request.forced)
    let repair = RepairPlanner.plan(for: survey, goal)
    let excluded = renumbering.nodes.filter { !repair.expectedMembers.contains($0) }
    let objections =
      repair.objections + excluded.map { Objection(node: $0, message: "it can't rejoin yet") }
    guard objections.isEmpty else { throw .objected(objections) }
    return AcceptedMove(needsRestart: needsRestart)
  }

  /// Throws unless all nodes are members of a quorate partition, and have the same file.
  private func checkOrdinaryChange(on machine: SurveyedMachine) throws(SafeEditError) {
    guard machine.isQuorate, machine.running?.configuration.nodeIDs == machine.memberIDs,
      survey.machines.allSatisfy({ $0.state.file == machine.state.file })
    else { throw .objected([Objection(message: "the members do not agree on their files")]) }
  }
}

extension Objection {
  /// This objection with its risk in place of its message, for a user who is advised to override it.
  fileprivate var asRisk: Objection {
    risk.isEmpty ? self : Objection(id: id, message: risk, isForcible: true)
  }
}
