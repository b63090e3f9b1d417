import CorosyncConf

/// The steps that end an unfinished change or job.
extension NextStepChooser {
  private var unfinished: [Cause] { causes { $0.kind == .changeUnfinished } }
  private var isNetworkBroken: Bool {
    faults.contains { $0.cause.has(.ofNetwork) && !$0.cause.isRecalled }
  }

  /// True if the user can repair the network or ssh, which comes before any `--force`.
  private var hasOutage: Bool { isNetworkBroken || lacksSSH }

  private var deadNodes: [String] { faults.filter(\.cause.isOfDeadNode).compactMap(\.node) }

  /// True if a series or a job is unfinished; unlike a single change, it needs all of its nodes.
  private var hasUnfinishedSteps: Bool {
    diagnosis.machines.contains { $0.state.job != nil || $0.diagnostics?.openSeries != nil }
  }

  func recovery() -> Verdict {
    guard let cause = unfinished.first(where: { !$0.steps.isEmpty }) else { return .heldBack() }
    let usual = Verdict.accepted(.offering(cause.steps), solving: unfinished)
    // The move of renumbered nodes can only go forward, and would fail again on a broken network.
    if unfinished.contains(where: \.isOfRecordedMove) {
      if isNetworkBroken { return .heldBack() }
      let recalled = causes(where: \.isRecalled)
      guard let step = cause.steps.first, !recalled.isEmpty else { return usual }
      return .accepted(.run(step.afterRecalledFault), solving: unfinished + recalled)
    }
    // The better way out of a hold is to fix the fault that causes it.
    if cause.work?.holdReasons != nil, case .decide = cause.cure {
      return .replaceable([], by: cause.steps.map { $0.seen(from: desk) }, solving: unfinished)
    }
    guard case .recover(let place) = cause.cure, let work = cause.work else { return usual }
    // A job can go neither way before the node is back for which its rollback is held.
    if work.holdReasons != nil, work.hasOfflineNodes, deadNodes.isEmpty { return .heldBack() }
    guard let forecast, isForecastValid(for: place) else {
      return hasUnfinishedSteps && hasOutage ? .heldBack() : usual
    }
    let ways = openWays(outOf: work, forecast)
    let isUsualWayOpen = ways.contains { $0.action != .undoSteps && $0.overrides.isEmpty }
    if isUsualWayOpen { return usual }

    // The listed faults say more about an outage than the refusal does.
    let obstacles = hasOutage ? [] : forecast.onward.obstacles.map(withoutReferral)
    let steps = alternatives(among: ways, forecast)
    return steps.isEmpty
      ? .heldBack(obstacles) : .replaceable(obstacles, by: steps, solving: unfinished)
  }

  /// True if `recover` is advised on this machine, or on one that sees the cluster as this one does.
  private func isForecastValid(for place: CommandPlace?) -> Bool {
    place?.name == desk || isQuorateHere
  }

  private var isQuorateHere: Bool { desk.flatMap { survey[$0] }?.isQuorate ?? false }

  /// Returns the ways to continue and to roll back that would work now.
  private func openWays(outOf work: UnfinishedWork, _ forecast: RecoveryForecast) -> [WayOut] {
    var advisor = UnfinishedWorkAdvisor(work, forecast: forecast)
    advisor.isNetworkBroken = isNetworkBroken
    // The report shows offline nodes and dead links, but not a file that nobody has checked.
    if !hasOutage, isQuorateHere {
      advisor.explainedChecks = Set([Preflight.Check.members, .links].map(\.rawValue))
    }
    return advisor.ways.filter { $0.condition == nil && $0.action != .keep }
  }

  /// Returns the commands that would work although a plain `recover` would not.
  private func alternatives(among ways: [WayOut], _ forecast: RecoveryForecast) -> [AdvisedStep] {
    let hasSteps = forecast.back != nil
    guard hasSteps else { return [] }
    let steps = ways.map { way in
      var way = way
      way.overrides = way.overrides.map(withoutReferral)
      let step = AdvisedStep(way, suffix: way.action == .undoSteps ? " instead" : " anyway")
      return way.overrides.isEmpty ? step : step.leavingBehind(deadNodes)
    }
    // If dead nodes never return, one way out must remain.
    guard steps.isEmpty, !hasOutage, !deadNodes.isEmpty, forecast.canKeep else { return steps }
    return [AdvisedStep(WayOut(.keep)).leavingBehind(deadNodes)]
  }

  /// A refused `recover` points to `doctor`, which must not point to itself.
  private func withoutReferral(_ objection: Objection) -> Objection {
    objection.referral == nil ? objection : objection.withoutAdvice
  }
}

extension Diagnosis {
  /// True if `recover` is the cure of a fault, other than the move of renumbered nodes.
  var needsRecoveryForecast: Bool {
    faults.contains { fault in
      guard case .recover = fault.cause.cure else { return false }
      return !fault.cause.isOfRecordedMove
    }
  }
}
