import CorosyncConf
import CorosyncStore

/// Finds out if the remaining steps of a series must fail on a network that is down now.
///
/// A step only checks the links that it keeps. So `--force links` gets past that check, and the
/// series then fails in the verification, or in a later step.
struct RemainingLinksCheck: UsesEditContext {
  let context: EditContext
  let series: ChangeSeries

  /// The steps that are left to make or to undo, in that order.
  let steps: [SeriesStep]

  /// Throws objections that can't be overridden.
  func run() throws(SafeEditError) {
    guard let state = try clusterState(), let last = steps.last else { return }
    var former = try liveConfiguration()
    let live = former
    if last.isUndone { try refuseHarm(ofUndoing: series) }
    let forecast = LinkForecast(live: live, state: state, resolver: options.host?.resolver)
    for step in steps {
      let content = configuration(after: step)
      // A rollback restores dead links too.
      if !step.isUndone { try refuseDeadLinks(addedTo: former, by: content, step, forecast) }
      try refuseIsolation(from: former, to: content, step, forecast)
      former = content
    }
    if !last.isUndone { try testNewLinks(of: former, besides: live, state) }
  }

  private func configuration(after step: SeriesStep) -> Configuration {
    configuration(series.plan.contents[step.isUndone ? step.number - 1 : step.number])
  }

  private func refuseDeadLinks(
    addedTo former: Configuration, by content: Configuration, _ step: SeriesStep,
    _ forecast: LinkForecast
  ) throws(SafeEditError) {
    let dead = forecast.links(of: content).filter { link in
      !link.isConnected && !former.links.contains(link.number)
    }
    guard let number = dead.first?.number else { return }
    let peers = dead.map(\.peer).uniqued().map { content.label(of: $0) }
    let message = "the network of link \(number) does not reach \(list(peers))"
    throw .objected([Objection(message: "step \(step.number) would fail: \(message)")])
  }

  private func refuseIsolation(
    from former: Configuration, to content: Configuration, _ step: SeriesStep,
    _ forecast: LinkForecast
  ) throws(SafeEditError) {
    let state = forecast.state.with(links: forecast.links(of: former))
    let subject = HazardSubject(from: former, to: content, cluster: state)
    let isolation = options.hazardRules.hazards(of: subject).first { hazard in
      hazard.id == .lastLinkRemoved || hazard.id == .lastLinkOfNodeRemoved
    }
    guard let isolation else { return }
    let work = step.isUndone ? "the rollback of step \(step.number)" : "step \(step.number)"
    throw .objected([Objection(message: "\(work) would fail: \(isolation.message)")])
  }

  /// Tests the links of the result that don't run yet, as the change did before its first step.
  private func testNewLinks(
    of result: Configuration, besides live: Configuration, _ state: ClusterState
  ) throws(SafeEditError) {
    let planned = PlannedLinks(
      from: live, through: [result], in: state, resolver: options.host?.resolver)
    guard planned != nil, !perChange.forced.contains(.links) else { return }
    // The dry run of the next step reports the members that ssh does not reach.
    guard let (group, missing) = try context.members.connect(in: state), missing.isEmpty else {
      return
    }
    defer { options.reach?.keep(group) }
    let edit = context.contentCheck.check(result, over: live, try readFile(), state, addedLine: nil)
    // A poor link may still pass the verification, but a dead one never does.
    let preflight = LinkPreflight(of: edit, context.waiving([.linkQuality, .knetMTUTooHigh]))
    do {
      // Its warnings are no reason to wait.
      _ = try preflight?.run(on: .members(group))
    } catch {
      let objections = error.reasons.map { reason in
        var objection = Objection(message: reason.description, advice: reason.advice)
        objection.referral = reason.referral
        return objection
      }
      throw .objected(objections)
    }
  }
}
