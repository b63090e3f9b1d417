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
    // A repair would discard the edit that adds this machine, and only a member can offer to keep it.
    if let desk, plan.exclusions[desk]?.isOfUnloadedNode == true, !diagnosis.edits.isEmpty,
      let member = plan.target?.working?.machines.first
    {
      let step = AdvisedStep(.standalone, "corosync-edit doctor").on(member.place)
      return .accepted(.run(step), solving: repairable + causes(where: \.isOfUnloadedNode))
    }
    if let question = plan.question { return choice(for: question) }
    guard plan.hasWork else { return .heldBack() }

    let command = RepairCommand(source: diagnosis.sourceToName, in: survey)
    let step = isHeldBack(command) ? nil : command.step
    if !diagnosis.edits.isEmpty { return choice(ofKeepingEditOr: step) }
    guard let step else { return .heldBack(command.refusals) }
    return .accepted(.run(onlyRetriesStarts ? step.afterRecalledFault : step), solving: repairable)
  }

  /// True if the repair would only start daemons that the last one has left stopped for a fault of
  /// the network.
  private var onlyRetriesStarts: Bool {
    let keptOut = Set(faults.filter(\.cause.isRecalled).compactMap(\.node))
    return !keptOut.isEmpty && plan.machines.allSatisfy { keptOut.contains($0.label) }
  }

  /// The repair of machines that are left alone because absent nodes may have quorum.
  func repairWithoutAbsentNodes() -> Verdict {
    let waiting = causes { $0.cure == .repairWithoutAbsentNodes }
    if waiting.isEmpty { return .noWork }
    let risk = Objection(
      forcedBy: Preflight.Check.members,
      "if the absent nodes are still running, two partitions could be quorate", advice: "")
    var command = RepairCommand(accepting: [risk], in: survey)
    command.purpose = "if the absent nodes are down"
    if failed.contains(.repair) || lacksSSH || isHeldBack(command) { return .heldBack() }
    return .accepted(.choose([command.step], usual: nil), solving: waiting + repairable)
  }

  private func isHeldBack(_ repair: RepairCommand) -> Bool {
    repair.plan.isBlocked || repair.plan.machines.contains(where: wouldFail)
      || repair.objections.contains(where: followsFromOutsideCause)
  }

  private func wouldFail(_ steps: RepairPlan.MachineSteps) -> Bool {
    if steps.startsCorosync, failsToStart(on: steps.label) { return true }
    // The repair runs `corosync -t` before it starts a daemon.
    let keepsFiles = steps.replacedFile == nil && !steps.replacesKey
    let isRefused = survey[steps.label]?.diagnostics?.refusal != nil
    if steps.startsCorosync, keepsFiles, isRefused { return true }
    return isCutOff(steps)
  }

  /// True if the user should fix DNS or ssh, and not override the objection with `--force`.
  private func followsFromOutsideCause(_ objection: Objection) -> Bool {
    if objection.id == ReloadPause.checkName { return true }
    let ofSSH = [Preflight.Check.members, .quorum].map(\.rawValue)
    return lacksSSH && ofSSH.contains(objection.id)
  }

  /// True if a listed fault of the network would keep a machine from joining after its repair.
  private func isCutOff(_ steps: RepairPlan.MachineSteps) -> Bool {
    let label = steps.label
    let networkFaults = faults.filter { fault in
      fault.machines.contains(label) && fault.cause.has(.ofNetwork) && !fault.cause.isRecalled
    }
    if networkFaults.isEmpty { return false }
    if steps.daemon == .stop || plan.cutOff.contains(label) { return true }
    // Without a file, nothing shows that the machine has another link.
    guard let file = survey[label]?.configurations.first else { return true }
    let lostLinks = Set(networkFaults.filter { $0.cause.has(.ofOwnLink) }.compactMap(\.cause.link))
    return lostLinks.isSuperset(of: file.links)
  }

  private func choice(for question: RepairPlan.Question) -> Verdict {
    let answers = question.answers(in: survey)
    let steps = answers.filter { !isHeldBack($0) }.map(\.step)
    // If a cause that the user can fix rules out some answers, the user should fix it first, and
    // then choose among all of them.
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
  ///
  /// `repair` is nil if the repair is held back.
  private func choice(ofKeepingEditOr repair: AdvisedStep?) -> Verdict {
    let keeping = mustRepairBeforeChange ? [] : advisedEdits.compactMap(\.step)
    let discarding = mayDiscardEdits ? repair : nil
    guard let firstKeeping = keeping.first else {
      guard let discarding else { return .heldBack() }
      return .accepted(.run(discarding), solving: repairable)
    }
    // To load an edit, corosync has to resolve its host names.
    let isDNSBroken = faults.contains { $0.cause.has(.ofNameServer) }
    if isDNSBroken { return .heldBack() }

    guard var discarding else {
      return .accepted(.choose(keeping, usual: firstKeeping), solving: repairable)
    }
    discarding.purpose = "to discard the edit instead"
    // An edit that all members have was meant to be loaded; one on some of them may be a mistake.
    let isOnAllMembers = diagnosis.editOfAllMembers != nil
    let usual = isOnAllMembers ? firstKeeping : discarding
    return .accepted(.choose(keeping + [discarding], usual: usual), solving: repairable)
  }

  /// False while an edit is valid, and members that may have it too can't be asked.
  private var mayDiscardEdits: Bool {
    let unaskedMembers = plan.target?.working?.unreachedMembers ?? []
    if unaskedMembers.isEmpty { return true }
    let hasValidEdit = diagnosis.edits.contains(where: \.file.isUsable)
    return !hasValidEdit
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
