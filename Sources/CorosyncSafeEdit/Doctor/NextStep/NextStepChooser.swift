import CorosyncConf

/// Finds the first kind of work that has something to do, and that its planner accepts.
///
/// An outside cause is a fault that the user has to fix by hand, such as one of DNS or the network.
/// A step is held back if it would be refused, fail, or need `--force` because of such a cause; see
/// also ``CureOrder``. A dead node holds nothing back, because it may never return.
struct NextStepChooser {
  /// The answer for one kind of work.
  enum Verdict {
    case noWork
    case accepted(NextStep.Action, solving: [Cause])

    /// The usual step has to wait for a fix by hand, and these steps would be accepted in its place.
    case replaceable([Objection], by: [AdvisedStep], solving: [Cause])

    /// The work has to wait; without objections, the listed faults are the reason.
    case heldBack([Objection] = [])
  }

  let diagnosis: Diagnosis

  /// The label of the machine on which the user types the command.
  let desk: String?

  /// The ``Diagnosis/edits`` with their advice; empty if this machine can't apply them.
  var advisedEdits: [UnloadedEdit] = []

  /// What `recover` would do on this machine; nil if that is not known.
  var forecast: RecoveryForecast?

  /// The work that has just been tried, which is not advised again without a new diagnosis.
  var failed: Set<AdvisedStep.Work> = []

  var survey: Survey { diagnosis.survey }
  var plan: RepairPlan { diagnosis.plan }
  var faults: [Diagnosis.Finding] { diagnosis.faults.filter { !$0.cause.isNote } }

  func choose() -> NextStep {
    if faults.isEmpty { return NextStep() }
    var obstacles: [Objection] = []
    for candidate in order {
      switch verdict(on: candidate) {
      case .noWork: continue
      case .heldBack(let objections): obstacles += objections
      case .replaceable(let objections, let steps, let solved):
        let action = NextStep.Action.byHandOr(steps, obstacles: objections)
        return addingStepsForLoss(to: NextStep(action: action, solved: solved))
      case .accepted(let action, _) where mustWait(action): continue
      case .accepted(let action, let solved):
        let leavesFaults = faults.contains { !solved.contains($0.cause) }
        let next = NextStep(
          action: action.seen(from: desk), solved: solved, leavesFaults: leavesFaults)
        // A step for a silent qnetd host is only a guess, and must not hide the other ways out.
        return solved.contains(where: \.isOfDeadDevice) ? addingStepsForLoss(to: next) : next
      }
    }
    // A refused move may point to a repair, which is not advised unless it is the next step.
    let action = NextStep.Action.byHand(
      obstacles: obstacles.map { $0.referral == .repair ? $0.withoutAdvice : $0 })
    let needsOnlyTime = faults.allSatisfy { $0.cause.cure == .wait }
    return addingStepsForLoss(to: NextStep(action: action, needsOnlyTime: needsOnlyTime))
  }

  /// True if ``CureOrder`` holds back any step; offering only the others would choose for the user.
  private func mustWait(_ action: NextStep.Action) -> Bool {
    let order = CureOrder(diagnosis)
    return NextStep(action: action).steps.contains { step in
      order.holdsBack(step.isRepairFromNode ? .repair : step.work)
    }
  }

  /// A kind of work that can be the next step.
  private enum Candidate {
    case recovery, repair, move, repairWithoutAbsentNodes, otherWork
  }

  private func verdict(on candidate: Candidate) -> Verdict {
    switch candidate {
    case .recovery: recovery()
    case .repair: repair()
    case .move: move()
    case .repairWithoutAbsentNodes: repairWithoutAbsentNodes()
    case .otherWork: otherWork()
    }
  }

  /// The kinds of work, in the order in which they are advised.
  private var order: [Candidate] {
    let unfinished = causes { $0.kind == .changeUnfinished }
    // `recover` needs the daemons that a repair starts, and nothing else is accepted before it.
    if !unfinished.isEmpty {
      return unfinished.contains(where: \.isRepairable) ? [.repair] : [.recovery]
    }
    let first: [Candidate] = movesBeforeRepair ? [.move, .repair] : [.repair, .move]
    return first + [.repairWithoutAbsentNodes, .otherWork]
  }

  private var movesBeforeRepair: Bool {
    // A repair can't make the daemons agree on host names, and would restart them in vain.
    if survey.hasNamesBeyondRepair(in: plan.target) { return true }
    // The members must agree on the file that a move starts from.
    let doMembersDisagree = survey.dividedPartition != nil
    if doMembersDisagree { return false }
    let repairHasNoSteps = plan.machines.isEmpty
    let repairWouldUndoEdit = diagnosis.moves.first?.followsEdit ?? false
    return repairHasNoSteps || repairWouldUndoEdit
  }

  func causes(where condition: (Cause) -> Bool) -> [Cause] { faults.map(\.cause).filter(condition) }

  /// True if ssh fails on a machine that is not known to be down.
  var lacksSSH: Bool {
    faults.contains { $0.cause.has(.ofUnaskedMachine) && !$0.cause.isOfDeadNode }
  }

  /// True if an outside cause would make a start of corosync fail on a machine.
  func failsToStart(on label: String) -> Bool {
    faults.contains { fault in
      fault.machines.contains(label) && fault.cause.isOutside && fault.cause.has(.preventsStart)
    }
  }

  // MARK: Moves

  private func move() -> Verdict {
    guard let move = diagnosis.moves.first, let desk = desk ?? diagnosis.labels.first else {
      return .noWork
    }
    let ofLink = causes { $0.link == move.link }
    let isLinkBroken = ofLink.contains { $0.has(.ofNetwork) } || isPortBlocked(on: move.link)
    let wouldFailToStart = move.labels.contains(where: failsToStart)
    if lacksSSH || isLinkBroken || wouldFailToStart { return .heldBack() }
    do {
      let absent = diagnosis.missing.compactMap(\.node).filter { !survey.isMember($0) }.map(\.label)
      let steps = try MoveAdvisor(move: move, survey: survey).steps(at: desk)
        .map { $0.leavingBehind(absent) }
      let solved = ofLink.filter { $0.cure == .move }
      guard move.hasStaleNames else { return .accepted(.offering(steps), solving: solved) }
      // This move writes addresses in place of the names, which would still lead nowhere.
      let alternatives = steps.map { step in
        var step = step.seen(from: desk)
        step.purpose = ["to give up the host names instead", step.purpose].compactMap(\.self)
          .joined(separator: ", ")
        return step
      }
      if mustWait(.offering(steps)) { return .heldBack() }
      return .replaceable([], by: alternatives, solving: solved)
    } catch {
      return .heldBack(error.reasons)
    }
  }

  /// True if a listed filter drops a link's packets; the link keeps its port in a move.
  private func isPortBlocked(on link: LinkNumber) -> Bool {
    diagnosis.network.blockedLinks.contains(link)
      && faults.contains { [.portFiltered, .addressRewritten].contains($0.cause.kind) }
  }

  // MARK: Steps that the checks have named

  private func otherWork() -> Verdict {
    let candidates = faults.filter { !$0.cause.steps.isEmpty }.sorted { first, second in
      // Outside causes come last, because their steps are only alternatives to a fix by hand.
      if first.cause.isOutside != second.cause.isOutside { return second.cause.isOutside }
      return first.cause.steps[0].work < second.cause.steps[0].work
    }
    var obstacles: [Objection] = []
    for fault in candidates {
      let possible = fault.cause.steps.compactMap { accepted($0, for: fault) }
      let steps = possible.filter { objections(toRestartIn: $0).isEmpty }
      if steps.isEmpty {
        obstacles += possible.flatMap(objections(toRestartIn:))
        continue
      }
      let commands = fault.cause.steps.map(\.command)
      let withSameCure = causes { $0.steps.map(\.command) == commands }
      return .accepted(.offering(steps), solving: withSameCure)
    }
    return .heldBack(obstacles.uniqued().map { $0.prefixed("the restart has to wait") })
  }

  /// Returns the objections to the restart of corosync that a step makes; empty if it makes none.
  private func objections(toRestartIn step: AdvisedStep) -> [Objection] {
    // `restart --if-needed` also restarts corosync if only another fault needs that.
    let alike = faults.flatMap(\.cause.steps).filter { $0.command == step.command }
    guard let restart = step.restart ?? alike.compactMap(\.restart).first,
      let machine = (step.node ?? desk).flatMap({ survey[$0] })
    else { return [] }
    return AdvisedRestartCheck(survey: survey, machine: machine)
      .objections(to: restart, besides: step.overridden)
  }

  /// Returns a step with the options that it needs; nil if the state of the cluster rules it out.
  func accepted(_ step: AdvisedStep, for fault: Diagnosis.Finding) -> AdvisedStep? {
    if CureOrder(diagnosis).holdsBack(step.work) { return nil }
    let lacksRoute = faults.contains { other in
      other.cause.kind == .noRoute && other.cause.link == fault.cause.link
    }
    if step.work == .move, lacksRoute { return nil }
    if step.work == .device, diagnosis.machines.contains(where: \.canNotStartDevice) { return nil }
    // Our commands stop corosync through systemd, which knows only the process that it has started.
    if step.restart != nil, faults.contains(where: { $0.cause.kind == .outsideService }) {
      return nil
    }
    let needsWholeCluster = step.work > .standalone
    return needsWholeCluster ? acceptedByCluster(step, for: fault) : step
  }

  /// Returns a step that needs all nodes, with `--force` for dead ones; nil if others are missing.
  private func acceptedByCluster(_ step: AdvisedStep, for fault: Diagnosis.Finding) -> AdvisedStep?
  {
    let goneNodes = faults.filter { $0.cause.isOfDeadNode || $0.cause.kind == .nodeSeparated }
      .compactMap(\.node).filter { $0 != fault.node }
    var excusedNodes = goneNodes
    // The node that the step adds or removes need not be a member either.
    if step.work == .nodelist, let node = fault.node { excusedNodes.append(node) }
    if lacksSSH || hasBlockingFault(besides: fault.cause.kind, excusing: excusedNodes) {
      return nil
    }
    guard diagnosis.isWhole(without: excusedNodes) else { return nil }
    if goneNodes.isEmpty { return step }

    // The setup of a device can't leave nodes behind, because all of them need its certificates.
    if step.work == .device { return nil }
    let addsRemovedNode = fault.cause.kind == .nodeRemoved
    if addsRemovedNode, losesQuorum(byAdding: fault.node) { return nil }
    let risk = "\(list(goneNodes.map { escaped($0) })) will miss the change"
    return step.forcing(.members, risk: risk).leavingBehind(goneNodes)
  }

  /// True if a fault of another kind keeps a node out of the cluster, other than the excused nodes.
  private func hasBlockingFault(besides kind: Cause.Kind, excusing excusedNodes: [String]) -> Bool {
    faults.contains { fault in
      if let node = fault.node, excusedNodes.contains(node) { return false }
      return fault.isBlocking && fault.cause.kind != kind
    }
  }

  /// True if the members would lack quorum once a removed machine is in the nodelist again.
  ///
  /// The machine's own file, from before its removal, stands for that nodelist.
  private func losesQuorum(byAdding label: String?) -> Bool {
    guard let label, let former = survey[label]?.configurations.first,
      let members = plan.target?.working
    else { return false }
    return !QuorumSettings(former).canBeQuorate(members.ids, withDevice: true)
  }
}

extension NextStep.Action {
  /// A single step without a purpose needs no choice.
  static func offering(_ steps: [AdvisedStep]) -> Self {
    steps.count == 1 && steps[0].purpose == nil ? .run(steps[0]) : .choose(steps, usual: nil)
  }

  fileprivate func seen(from desk: String?) -> Self {
    switch self {
    case .nothing, .byHand, .byHandOr: self
    case .run(let step): .run(step.seen(from: desk))
    case .choose(let steps, let usual):
      .choose(steps.map { $0.seen(from: desk) }, usual: usual?.seen(from: desk))
    }
  }
}

extension SurveyedMachine {
  /// True if corosync-qdevice is masked or not installed, for which its setup is refused.
  fileprivate var canNotStartDevice: Bool {
    guard let unit = diagnostics?.services?[SystemService.device.name] else { return false }
    return kinship == .own && (unit.isMasked || !unit.isInstalled)
  }
}
