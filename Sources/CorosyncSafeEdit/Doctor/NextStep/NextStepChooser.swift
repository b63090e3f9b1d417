import CorosyncConf

/// Finds the first kind of work that has something to do, and that its planner accepts.
///
/// An outside cause holds back a step that would be refused for it, fail on it, or need `--force`
/// because of it; see also ``CureOrder``. A dead node does not.
struct NextStepChooser {
  /// The answer for one kind of work.
  enum Verdict {
    case noWork
    case accepted(NextStep.Action, solving: [Cause])

    /// The work has to wait; without objections, the listed faults are the reason.
    case heldBack([Objection] = [])
  }

  let diagnosis: Diagnosis

  /// The label of the machine on which the user types the command.
  let desk: String?

  /// The ``Diagnosis/edits`` with their advice; empty if this machine can't apply them.
  var advisedEdits: [UnloadedEdit] = []

  /// The work that has just been tried, which is not advised again without a new diagnosis.
  var failed: Set<AdvisedStep.Work> = []

  var survey: Survey { diagnosis.survey }
  var plan: RepairPlan { diagnosis.plan }
  var faults: [Diagnosis.Finding] { diagnosis.faults.filter { !$0.cause.isNote } }

  func choose() -> NextStep {
    if faults.isEmpty { return NextStep() }
    var obstacles: [Objection] = []
    for verdict in order {
      switch verdict() {
      case .noWork: continue
      case .heldBack(let objections): obstacles += objections
      case .accepted(let action, _) where mustWait(action): continue
      case .accepted(let action, let solved):
        let leavesFaults = faults.contains { !solved.contains($0.cause) }
        return NextStep(action: action.seen(from: desk), solved: solved, leavesFaults: leavesFaults)
      }
    }
    let action = NextStep.Action.byHand(obstacles: obstacles.map(withoutHintToRepair))
    return NextStep(action: action, lastResort: lastResort)
  }

  /// A refused move may point to a repair, which is not advised unless it is the next step.
  private func withoutHintToRepair(_ obstacle: Objection) -> Objection {
    guard obstacle.advice.contains(Cause.repair.description) else { return obstacle }
    return Objection(node: obstacle.node, id: obstacle.id, message: obstacle.message)
  }

  /// True if ``CureOrder`` holds back any step; offering only the others would choose for the user.
  private func mustWait(_ action: NextStep.Action) -> Bool {
    NextStep(action: action).steps.map(\.work).contains(where: CureOrder(diagnosis).holdsBack)
  }

  private var order: [() -> Verdict] {
    let unfinished = causes { $0.kind == .changeUnfinished }
    // `recover` needs the daemons that a repair starts, and nothing else is accepted before it.
    if !unfinished.isEmpty {
      return unfinished.contains(where: \.isRepairable) ? [repair] : [recovery]
    }
    let first = movesBeforeRepair ? [move, repair] : [repair, move]
    return first + [repairWithoutAbsentNodes, otherWork]
  }

  private var movesBeforeRepair: Bool {
    // A repair would restart daemons in vain.
    if survey.hasNamesBeyondRepair(in: plan.target) { return true }
    // The members must agree on the file that a move starts from.
    if survey.dividedPartition != nil { return false }
    let repairWouldOnlyAsk = plan.machines.isEmpty
    let repairWouldUndoEdit = diagnosis.moves.first?.followsEdit ?? false
    return repairWouldOnlyAsk || repairWouldUndoEdit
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

  // MARK: Unfinished changes

  private func recovery() -> Verdict {
    let unfinished = causes { $0.kind == .changeUnfinished }
    guard let steps = unfinished.map(\.steps).first(where: { !$0.isEmpty }) else {
      return .heldBack()
    }
    // An unfinished move can only go forward, and would fail again on a broken network.
    let isMove = unfinished.contains(where: \.isOfRecordedMove)
    let isNetworkBroken = faults.contains { $0.cause.has(.ofNetwork) }
    if isMove, isNetworkBroken { return .heldBack() }
    return .accepted(.offering(steps), solving: unfinished)
  }

  // MARK: Moves

  private func move() -> Verdict {
    guard let move = diagnosis.moves.first, let desk = desk ?? diagnosis.labels.first else {
      return .noWork
    }
    let ofLink = causes { $0.link == move.link }
    let isLinkBroken = ofLink.contains { $0.has(.ofNetwork) }
    let wouldFailToStart = move.labels.contains(where: failsToStart)
    if lacksSSH || isLinkBroken || wouldFailToStart { return .heldBack() }
    do {
      let absent = diagnosis.missing.compactMap(\.node).filter { !survey.isMember($0) }.map(\.label)
      let steps = try MoveAdvisor(move: move, survey: survey).steps(at: desk)
        .map { $0.leavingBehind(absent) }
      return .accepted(.offering(steps), solving: ofLink.filter { $0.cure == .move })
    } catch {
      return .heldBack(error.reasons)
    }
  }

  // MARK: Steps that the checks have named

  private func otherWork() -> Verdict {
    // A fault that can also be fixed by hand only has alternatives, which come last.
    let candidates = faults.filter { !$0.cause.steps.isEmpty }.sorted { first, second in
      if first.cause.isOutside != second.cause.isOutside { return second.cause.isOutside }
      return first.cause.steps[0].work < second.cause.steps[0].work
    }
    for fault in candidates {
      let steps = fault.cause.steps.compactMap { accepted($0, for: fault) }
      if steps.isEmpty { continue }
      let commands = fault.cause.steps.map(\.command)
      return .accepted(.offering(steps), solving: causes { $0.steps.map(\.command) == commands })
    }
    return .noWork
  }

  /// Returns a step with the options that it needs; nil if the state of the cluster rules it out.
  func accepted(_ step: AdvisedStep, for fault: Diagnosis.Finding) -> AdvisedStep? {
    if CureOrder(diagnosis).holdsBack(step.work) { return nil }
    let lacksRoute = faults.contains { other in
      other.cause.kind == .noRoute && other.cause.link == fault.cause.link
    }
    if step.work == .move, lacksRoute { return nil }
    let needsWholeCluster = step.work > .standalone
    return needsWholeCluster ? acceptedByCluster(step, for: fault) : step
  }

  /// Returns a step that needs all nodes, with `--force` for dead ones; nil if others are missing.
  private func acceptedByCluster(_ step: AdvisedStep, for fault: Diagnosis.Finding) -> AdvisedStep?
  {
    let absent = faults.filter { $0.cause.isOfDeadNode || $0.cause.kind == .nodeSeparated }
      .compactMap(\.node).filter { $0 != fault.node }
    var excused = absent
    // The node that the step adds or removes need not be a member.
    if step.work == .nodelist, let node = fault.node { excused.append(node) }
    let isBlocked = faults.contains { other in
      if let node = other.node, excused.contains(node) { return false }
      return other.isBlocking && other.cause.kind != fault.cause.kind
    }
    guard !isBlocked, !lacksSSH, diagnosis.isWhole(without: excused) else { return nil }
    if absent.isEmpty { return step }
    // All nodes need the certificates of a device.
    guard step.work != .device else { return nil }
    if fault.cause.kind == .nodeRemoved, losesQuorum(byAdding: fault.node) { return nil }
    let risk = "\(list(absent.map { escaped($0) })) will miss the change"
    return step.forcing(.members, risk: risk).leavingBehind(absent)
  }

  /// True if the members lack the votes for the nodelist that a removed machine still has.
  private func losesQuorum(byAdding label: String?) -> Bool {
    guard let label, let former = survey[label]?.configurations.first,
      let members = plan.target?.working
    else { return false }
    return !QuorumSettings(former).canBeQuorate(members.ids, withDevice: true)
  }

  /// The way to force quorum, unless a fault of the machine explains why it lacks quorum.
  private var lastResort: AdvisedStep? {
    let stranded = faults.first { fault in
      fault.cause.lastResort != nil && !faults.contains { $0.isBlocking && $0.node == fault.node }
    }
    guard let cure = stranded?.cause.lastResort else { return nil }
    return CureAdvisor.steps(for: cure).first?.seen(from: desk)
  }
}

extension NextStep.Action {
  /// A single step without a purpose needs no choice.
  static func offering(_ steps: [AdvisedStep]) -> Self {
    steps.count == 1 && steps[0].purpose == nil ? .run(steps[0]) : .choose(steps, usual: nil)
  }

  fileprivate func seen(from desk: String?) -> Self {
    switch self {
    case .nothing, .byHand: self
    case .run(let step): .run(step.seen(from: desk))
    case .choose(let steps, let usual):
      .choose(steps.map { $0.seen(from: desk) }, usual: usual?.seen(from: desk))
    }
  }
}
