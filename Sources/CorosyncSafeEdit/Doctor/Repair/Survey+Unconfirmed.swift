import CorosyncConf

/// The changes about which the user has to decide.
extension Survey {
  /// Returns the cause if a change needs `confirm` or `rollback`; `here` is the preferred machine.
  func awaitedDecision(here: String?) -> Cause? {
    // A change that belongs to a job is confirmed by that job, and not by the user.
    if possibleNodes.contains(where: { $0.state.job != nil }) { return nil }
    var candidates = running
    // A hold counts even if a node outside the quorate partition has rolled back.
    candidates.prefer(where: \.holdsRollback)
    if !isRollbackHeld, let missed = candidates.lazy.compactMap(missedRollback(on:)).first {
      return missed
    }
    candidates.prefer(where: \.isQuorate)
    var waiting = candidates.filter { $0.diagnostics?.openChange != nil }
    // If the versions differ or a deadline has passed, the change may be rolled back already.
    let runSameVersion = Set(candidates.map(\.runningVersion)).count == 1
    guard runSameVersion, waiting.allSatisfy({ $0.unconfirmedChange != nil }) else { return nil }
    waiting.prefer { $0.label == here }
    return waiting.first.flatMap(decision(on:))
  }

  /// True if the members hold the rollback of a change until a fault is fixed.
  var isRollbackHeld: Bool { running.contains(where: \.holdsRollback) }

  private var running: [SurveyedMachine] { machines.filter(\.runsOwnCluster) }

  private func decision(on machine: SurveyedMachine) -> Cause? {
    guard let work = machine.unconfirmedChange else { return nil }
    let advisor = UnfinishedWorkAdvisor(work)
    // To confirm a change takes ssh to all members.
    let canConfirm = partition(of: machine).unreachedMembers.isEmpty
    let ways = advisor.ways.filter { canConfirm || $0.action != .confirm }
    var cause = Cause(about: work, advice: advisor.hint, cure: .decide(ways, on: machine.place))
    // Without quorum nobody can confirm the change, and it is in the way of nothing.
    cause.isNote = work.holdReasons != nil && quoratePartitions.isEmpty
    return cause
  }

  /// Returns the cause if a machine waits for a confirmation, although others have rolled back.
  ///
  /// It was down meanwhile, and its file keeps it from joining them and from seeing that.
  private func missedRollback(on machine: SurveyedMachine) -> Cause? {
    guard let work = machine.unconfirmedChange, let change = machine.diagnostics?.openChange
    else { return nil }
    let ahead = running.filter { $0.runningVersion == change.rollbackVersion }
    // A guard follows a member by itself, and a quorate partition need not follow an outsider.
    let mustFollow = !machine.isQuorate || ahead.contains(where: \.isQuorate)
    guard !ahead.isEmpty, mustFollow, !ahead.contains(where: partition(of: machine).contains)
    else { return nil }
    let others = list(ahead.map { escaped($0.label) })
    return Cause(
      kind: .changeUnfinished,
      message: "change \(escaped(change.id)) was rolled back on \(others), but "
        + "\(escaped(machine.label)) has missed that, and still waits for confirmation",
      cure: .decide([UnfinishedWorkAdvisor(work).rollback], on: machine.place), work: work,
      isOfMissedRollback: true)
  }
}

extension SurveyedMachine {
  /// Its open change if that is not confirmed, and the deadline has not passed; otherwise nil.
  var unconfirmedChange: UnfinishedWork? {
    guard let change = diagnostics?.openChange, let seconds = change.secondsToConfirm, seconds > 0
    else { return nil }
    var work = UnfinishedWork(
      diagnostics?.openSeries == nil ? .change : .series, unconfirmedFor: seconds,
      holdReasons: change.holdReasons, named: "change \(escaped(change.id))")
    work.decisions = change.decisions ?? DecisionForecast()
    return work
  }

  fileprivate var holdsRollback: Bool { isQuorate && unconfirmedChange?.holdReasons != nil }
}

extension Cause {
  init(about work: UnfinishedWork, advice: String? = nil, cure: Cure) {
    self.init(kind: .changeUnfinished, message: "\(work)", advice: advice, cure: cure, work: work)
  }
}
