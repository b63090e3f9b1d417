import CorosyncConf

/// The steps that end an unfinished change or job.
extension NextStepChooser {
  private var unfinished: [Cause] { causes { $0.kind == .changeUnfinished } }
  private var isNetworkBroken: Bool { faults.contains { $0.cause.has(.ofNetwork) } }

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
      return isNetworkBroken ? .heldBack() : usual
    }
    guard case .recover(let place) = cause.cure else { return usual }
    guard let forecast, isForecastValid(for: place) else {
      return hasUnfinishedSteps && hasOutage ? .heldBack() : usual
    }
    if isPossible(forecast.onward), forecast.onward.overrides.isEmpty { return usual }

    // The listed faults say more about an outage than the refusal does.
    let obstacles = hasOutage ? [] : forecast.onward.obstacles.map(withoutHintToDoctor)
    let steps = alternatives(in: forecast)
    return steps.isEmpty
      ? .heldBack(obstacles) : .replaceable(obstacles, by: steps, solving: unfinished)
  }

  /// True if `recover` is advised on this machine, or on one that sees the cluster as this one does.
  private func isForecastValid(for place: CommandPlace?) -> Bool {
    place?.name == desk || isQuorateHere
  }

  private var isQuorateHere: Bool { desk.flatMap { survey[$0] }?.isQuorate ?? false }

  private func isPossible(_ verdict: RecoveryForecast.Verdict) -> Bool {
    if verdict.needsNetwork, isNetworkBroken { return false }
    return verdict.obstacles.isEmpty
  }

  /// Returns the commands that would work although a plain `recover` would not.
  private func alternatives(in forecast: RecoveryForecast) -> [AdvisedStep] {
    guard let back = forecast.back else { return [] }
    let onward = AdvisedStep(.recovery, "corosync-edit recover", purpose: "to continue anyway")
    let rollback = AdvisedStep(
      .recovery, "corosync-edit recover --back", purpose: "to roll back instead")
    let steps = [accepted(onward, by: forecast.onward), accepted(rollback, by: back)]
      .compactMap(\.self)
    // If dead nodes never return, one way out must remain.
    guard steps.isEmpty, !hasOutage, !deadNodes.isEmpty, forecast.canKeep else { return steps }
    let keep = AdvisedStep(
      .recovery, "corosync-edit recover --keep", purpose: "to keep the current state")
    return [keep.leavingBehind(deadNodes)]
  }

  /// Returns a step with the `--force` that it needs; nil if it can't be advised.
  private func accepted(_ step: AdvisedStep, by verdict: RecoveryForecast.Verdict) -> AdvisedStep? {
    guard isPossible(verdict) else { return nil }
    if verdict.overrides.isEmpty { return step }
    // Forcing quorum is no next step, and neither is loading a file that nobody has checked.
    let allowed = [Preflight.Check.members, .links].map(\.rawValue)
    guard !hasOutage, isQuorateHere, verdict.overrides.allSatisfy({ allowed.contains($0.id) })
    else { return nil }
    return step.overriding(verdict.overrides.map(withoutHintToDoctor)).leavingBehind(deadNodes)
  }

  /// A refused `recover` points to `doctor`, which must not point to itself.
  private func withoutHintToDoctor(_ objection: Objection) -> Objection {
    guard objection.advice.contains("corosync-edit doctor") else { return objection }
    return Objection(node: objection.node, id: objection.id, message: objection.message)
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
