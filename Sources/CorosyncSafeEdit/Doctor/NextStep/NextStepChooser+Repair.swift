import CorosyncConf

/// The steps that are a `doctor --fix`, or that keep an edit which it would discard.
extension NextStepChooser {
  private var repairable: [Cause] { causes { $0.isRepairable || $0.cure == .unloadedEdit } }

  func repair() -> Verdict {
    if repairable.isEmpty, plan.machines.isEmpty { return .noWork }
    if failed.contains(.repair) { return .heldBack() }
    // Without asking the other nodes, nobody knows what a repair would do.
    guard diagnosis.isPlanKnown else {
      return .accepted(.run(AdvisedStep(.repair, Cause.repair)), solving: repairable)
    }
    if let question = plan.question { return choice(for: question) }
    guard plan.hasWork else { return .heldBack() }

    let answer = RepairCommand(source: diagnosis.sourceToName, in: survey)
    let step = isHeldBack(answer) ? nil : answer.step
    if !diagnosis.edits.isEmpty { return choice(ofKeepingEditOr: step) }
    guard let step else { return .heldBack(answer.refusals) }
    return .accepted(.run(step), solving: repairable)
  }

  /// The repair of machines that are left alone because absent nodes may have quorum.
  func repairWithoutAbsentNodes() -> Verdict {
    let waiting = causes { $0.cure == .repairWithoutAbsentNodes }
    if waiting.isEmpty { return .noWork }
    let risk = Objection(
      forcedBy: Preflight.Check.members,
      "if the absent nodes are still running, two partitions could be quorate", advice: "")
    var answer = RepairCommand(accepting: [risk], in: survey)
    answer.purpose = "if the absent nodes are down"
    guard !failed.contains(.repair), !lacksSSH, !isHeldBack(answer) else { return .heldBack() }
    return .accepted(.choose([answer.step], usual: nil), solving: waiting + repairable)
  }

  private func isHeldBack(_ repair: RepairCommand) -> Bool {
    repair.plan.isBlocked || repair.plan.machines.contains(where: wouldFail)
      || repair.objections.contains(where: followsFromOutsideCause)
  }

  private func wouldFail(_ steps: RepairPlan.MachineSteps) -> Bool {
    if steps.startsCorosync, failsToStart(on: steps.label) { return true }
    return isCutOff(steps.label)
  }

  /// True if the user should fix DNS or ssh, and not override the objection with `--force`.
  private func followsFromOutsideCause(_ objection: Objection) -> Bool {
    if objection.id == ReloadPause.checkName { return true }
    let ofSSH = [Preflight.Check.members, .quorum].map(\.rawValue)
    return lacksSSH && ofSSH.contains(objection.id)
  }

  /// True if a listed fault of the network would keep a machine from joining after its repair.
  private func isCutOff(_ label: String) -> Bool {
    let own = faults.filter { $0.machines.contains(label) && $0.cause.has(.ofNetwork) }
    if own.isEmpty { return false }
    if plan.cutOff.contains(label) { return true }
    guard let file = survey[label]?.configurations.first else { return true }
    let lost = Set(own.filter { $0.cause.has(.ofOwnLink) }.compactMap(\.cause.link))
    return lost.isSuperset(of: file.links)
  }

  private func choice(for question: RepairPlan.Question) -> Verdict {
    let answers = question.answers(in: survey)
    let steps = answers.filter { !isHeldBack($0) }.map(\.step)
    // If a cause that the user can fix rules out some answers, the choice would not be the user's.
    let hasFixableCause = faults.map(\.cause).contains { cause in
      cause.isOutside && cause.has(.blocksJoin) && !cause.isOfDeadNode
    }
    let isNarrowed = steps.count < answers.count && hasFixableCause
    if steps.isEmpty || isNarrowed {
      return .heldBack(answers.flatMap(\.refusals).uniqued())
    }
    return .accepted(.choose(steps, usual: nil), solving: repairable)
  }

  /// Every change is refused while the key files differ, or a member has another cluster's file.
  private var mustRepairBeforeChange: Bool {
    if plan.machines.contains(where: \.replacesKey) { return true }
    guard let file = plan.target?.file else { return false }
    return diagnosis.edits.contains { edit in
      !edit.isOwn && edit.file.isUsable && !edit.file.isOfSameCluster(as: file)
    }
  }

  /// Offers to apply the members' edits, or else to discard them with a repair.
  private func choice(ofKeepingEditOr repair: AdvisedStep?) -> Verdict {
    let keeping = mustRepairBeforeChange ? [] : advisedEdits.compactMap(\.step)
    // The edit has to be loaded, for which corosync resolves its host names.
    let faultsOfDNS = causes { $0.has(.ofNameServer) }
    if !keeping.isEmpty, !faultsOfDNS.isEmpty { return .heldBack() }
    // A valid edit is not discarded while members that may have it too can't be asked.
    let unasked = plan.target?.working?.unreachedMembers ?? []
    let isValid = diagnosis.edits.contains(where: \.file.isUsable)
    let canDiscard = unasked.isEmpty || !isValid
    guard var discard = repair, canDiscard else {
      if keeping.isEmpty { return .heldBack() }
      return .accepted(.choose(keeping, usual: keeping.first), solving: repairable)
    }
    if keeping.isEmpty { return .accepted(.run(discard), solving: repairable) }
    discard.purpose = "to discard the edit instead"
    // An edit that all members have was meant to be loaded; one on some of them may be a mistake.
    let usual = diagnosis.editOfAllMembers == nil ? discard : keeping[0]
    return .accepted(.choose(keeping + [discard], usual: usual), solving: repairable)
  }
}

extension UnloadedEdit {
  /// The step that applies or corrects the edit; nil if this node has none.
  fileprivate var step: AdvisedStep? {
    switch verdict {
    case .applicable(let command, _):
      AdvisedStep(.edit, typed: command, purpose: "to apply the edit of \(place)")
    case .wrong(let reason, let correction?):
      AdvisedStep(
        .edit, typed: correction, purpose: "to correct the edit, which can't be loaded (\(reason))")
    case .wrong, .blocked, nil: nil
    }
  }
}
