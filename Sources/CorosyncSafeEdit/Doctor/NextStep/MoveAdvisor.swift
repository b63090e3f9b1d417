import CorosyncConf

/// Finds the options and the machine with which a move would be accepted, by asking its planners.
struct MoveAdvisor {
  let move: LinkMove
  let survey: Survey

  /// Returns the step, or one for each partition that could keep running; throws if there is none.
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

  /// Without members, a move starts from the file of its machine, which has to be the newest one.
  private func stepOnAnyMachine(preferring desk: String) throws(SafeEditError) -> AdvisedStep {
    let nodes = survey.possibleNodes
    let machines = nodes.filter { $0.label == desk } + nodes.filter { $0.label != desk }
    var refusal: SafeEditError?
    for machine in machines {
      do {
        return try step(on: machine)
      } catch {
        refusal = refusal ?? error
      }
    }
    throw refusal ?? .objected([])
  }

  private func step(on machine: SurveyedMachine) throws(SafeEditError) -> AdvisedStep {
    var step = AdvisedStep(.move, move.command).on(machine.place)
    if move.networks.count > 1 {
      step.purpose = "with one of \(list(move.networks.map(\.description), "or"))"
    }
    let change = MoveLink(move.link, to: move.addresses, allowsHostNames: false, knownNetworks: [])
    var request = RenumberingPlan.Request(wanted: .move(change, machine.names?.resolver))
    var overridden: [Objection] = []
    // An overridden check lets the planners go on, and meet more objections.
    while true {
      do {
        let needsRestart = try ask(request, on: machine)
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

  /// Throws the objections to a move; returns true if it has to restart the members too.
  private func ask(_ request: RenumberingPlan.Request, on machine: SurveyedMachine)
    throws(SafeEditError) -> Bool
  {
    guard machine.file?.document.isWellFormed == true else {
      throw .objected([Objection(node: machine.label, message: "it has no valid corosync.conf")])
    }
    guard let plan = try RenumberingPlan(for: request, in: survey, here: machine.label) else {
      return try askOrdinaryChange(on: machine)
    }
    let renumbering = plan.renumbering
    if let objection = renumbering.objectionToRestartingRivals,
      !request.forced.overrides(objection)
    {
      throw .objected([objection])
    }
    let file = plan.file.configuration
    let needsRestart = plan.kept != nil && Plan(from: plan.running, to: file).needsFullStop
    let member = needsRestart ? nil : plan.member
    let goal = RepairGoal(
      choice: member ?? machine.label, file: file, member: member, awaitsMembers: true,
      forced: request.forced)
    let repair = RepairPlanner.plan(for: survey, goal)
    let excluded = renumbering.nodes.filter { !repair.expectedMembers.contains($0) }
    let objections =
      repair.objections + excluded.map { Objection(node: $0, message: "it can't rejoin yet") }
    guard objections.isEmpty else { throw .objected(objections) }
    return needsRestart
  }

  /// An ordinary change needs all nodes as members, each with its new address.
  private func askOrdinaryChange(on machine: SurveyedMachine) throws(SafeEditError) -> Bool {
    guard machine.isQuorate, machine.running?.configuration.nodeIDs == machine.memberIDs,
      survey.machines.allSatisfy({ $0.state.file == machine.state.file })
    else { throw .objected([Objection(message: "the members do not agree on their files")]) }
    return false
  }
}

extension Objection {
  /// This objection with its risk in place of its message, for a user who is advised to override it.
  fileprivate var asRisk: Objection {
    risk.isEmpty ? self : Objection(id: id, message: risk, isForcible: true)
  }
}
