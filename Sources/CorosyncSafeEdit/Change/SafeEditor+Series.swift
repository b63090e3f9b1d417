import CorosyncConf
import CorosyncStore

extension SafeEditor {
  /// Returns the change in steps; nil if ``run(_:)`` can make it.
  private func migration(of edit: PreparedEdit) throws(SafeEditError) -> PreparedMigration? {
    guard edit.plan.isImpossibleInOneReload else { return nil }
    switch try steps(of: edit) {
    case .success(let migration)? where migration.steps.count > 1:
      return PreparedMigration(edit: edit.inSteps, migration: migration)
    case .failure(let error)?: throw .migration(error)
    default: return nil
    }
  }

  /// Returns the steps of the plan.
  ///
  /// If the user has to confirm the change, the steps are planned so that they can be undone
  /// without the new network.
  private func steps(
    of edit: PreparedEdit
  ) throws(SafeEditError) -> Result<Migration, MigrationError>? {
    guard options.confirmWithin != nil, case .success? = edit.plan.migration else {
      return edit.plan.migration
    }
    let isLoaded = edit.state?.loadedVersion == edit.live.configVersion
    let old = isLoaded ? edit.live : try running(besides: edit.live)
    let subject = HazardSubject(
      from: old, to: edit.candidate, cluster: edit.state, options: ruleOptions)
    return Result { () throws(MigrationError) in
      try Migration(subject, rules: options.hazardRules, keepsOldNetwork: true)
    }
  }

  /// Makes a change in steps, each only after the cluster runs the one before.
  ///
  /// Returns nil if ``run(_:)`` can make the change, which takes the steps for votes by itself.
  /// An unfinished series with the same result is continued. Throws ``SafeEditError`` if nothing
  /// was written.
  public func runInSteps(_ request: EditRequest) throws(SafeEditError) -> SeriesOutcome? {
    if !options.isDryRun { try finishOpenChanges() }
    if let series = try openSeries().first {
      guard try leads(series, where: request) else { throw try refusal(for: series) }
      guard options.isDryRun else { return try resume(series, .onward) }
      return SeriesOutcome(
        series: series.plan, position: try position(in: series) ?? 0, steps: [], ending: .dryRun,
        warnings: [])
    }
    guard let prepared = try migration(of: prepareAfterOpenChanges(request)) else { return nil }
    let edit = prepared.edit
    let plan = try plan(of: prepared.migration.steps, from: edit.snapshot, request)
    guard options.confirmWithin == nil || !nodesToChange(edit).isEmpty else {
      throw .edit(Self.cannotWait)
    }
    guard edit.objections.isEmpty else { throw .refused(edit) }
    if options.isDryRun {
      return SeriesOutcome(series: plan, position: 0, steps: [], ending: .dryRun, warnings: [])
    }
    guard observer.confirm(prepared) else { throw .declined(edit) }
    let held = try begin(plan, from: edit.snapshot)
    return forcing(request.forcedBySource).walk(held, from: 0, .onward)
  }

  func plan(
    of steps: [Migration.Step], from snapshot: Snapshot, _ request: EditRequest
  ) throws(SafeEditError) -> ChangeSeries.Plan {
    guard steps.count <= ChangeSeries.limit else {
      throw .migration(.tooManySteps(steps.count, limit: ChangeSeries.limit))
    }
    return ChangeSeries.Plan(
      purpose: request.command, titles: steps.map(\.title),
      contents: [snapshot.bytes] + steps.map(\.bytes), user: request.user, login: request.login)
  }

  func begin(
    _ plan: ChangeSeries.Plan, from snapshot: Snapshot
  ) throws(SafeEditError) -> HeldSeries {
    let lock = try rethrowing(store.lock(waiting: options.lockLimit))
    defer { lock.release() }
    let now = try rethrowing(store.read())
    guard now.bytes == snapshot.bytes else { throw .store(.changedMeanwhile(now: now)) }
    return try rethrowing(store.journal.begin(plan, of: store.file.realPath, under: lock))
  }
}

extension EditRequest {
  /// The checks that don't apply to the steps of this request, as they don't to the whole of it.
  var forcedBySource: Set<String> { if case .restore = content { ["key-not-read"] } else { [] } }
}

// MARK: The steps

extension SafeEditor {
  /// Makes the steps of a series from its current position, or undoes them.
  ///
  /// Without `waitsForConfirmation`, a last step that has to be confirmed is left to the guards, and
  /// the series stays on record for them.
  func walk(
    _ held: HeldSeries, from start: Int, _ direction: SeriesDirection,
    waitsForConfirmation: Bool = true
  ) -> SeriesOutcome {
    let plan = held.series.plan
    var position = start
    var outcomes: [EditOutcome] = []
    func outcome(_ ending: SeriesOutcome.Ending, _ warnings: [String] = []) -> SeriesOutcome {
      SeriesOutcome(
        series: plan, position: position, steps: outcomes, ending: ending, warnings: warnings)
    }
    let goal = direction == .back ? 0 : plan.titles.count
    while position != goal {
      let next = position + (goal > position ? 1 : -1)
      let step = SeriesStep(
        number: max(position, next), count: plan.titles.count,
        title: plan.titles[max(position, next) - 1], isUndone: next < position)
      guard observer.interruption == nil, observer.goOn(with: step) else { return outcome(.paused) }
      observer.report(.step(step))
      do throws(SafeEditError) {
        guard try stands(position, of: plan) else {
          return outcome(.overtaken, removingRecord(of: held))
        }
        // The user confirms the series as a whole, and so only its last step.
        let editor = try ignoringNodesThatComeOrGo(in: plan).making(
          step, of: held.series, awaitsWord: next == goal && direction == .onward)
        let result = try editor.runOnce(request(for: step, leadingTo: plan.contents[next], plan))
        switch result.result {
        case .verified, .written, .unchanged: outcomes.append(result)
        case .unconfirmed where !waitsForConfirmation:
          outcomes.append(result)
          position = next
          return outcome(.completed)
        case .unconfirmed(let seconds):
          observer.report(.waitingForWord(seconds: seconds))
          switch decision(about: result.entry) {
          case true?: outcomes.append(result)
          case false?:
            waitForRest()
            // A node may be missing, and the user can't be asked to override that check.
            let editor = forcing([Preflight.Check.members.rawValue])
            return takenBack(editor.walk(held, from: position, .back))
          case nil: return outcome(.failed(result))
          }
        case .rolledBack, .uncertain, .dryRun: return outcome(.failed(result))
        }
      } catch {
        return outcome(.stopped(error))
      }
      position = next
      if position != goal { cluster?.rest(for: restTime(after: plan.contents[next])) }
    }
    return outcome(.completed, removingRecord(of: held))
  }

  /// Returns an editor that does not miss nodes which a series adds or removes in another step.
  private func ignoringNodesThatComeOrGo(
    in plan: ChangeSeries.Plan
  ) throws(SafeEditError) -> SafeEditor {
    let ends = [0, plan.titles.count].map { QuorumSettings(configuration(plan.contents[$0])).ids }
    guard ends[0] != ends[1], let members = try clusterState()?.joinedIDs,
      members.isSuperset(of: ends[0].intersection(ends[1]))
    else { return self }
    return forcing([Preflight.Check.members.rawValue])
  }

  /// Waits until the user has decided about a change, or until the time is over.
  ///
  /// Returns true if the change is final, false if it was undone, and nil if the result is unknown.
  private func decision(about id: EntryID?) -> Bool? {
    guard let id else { return nil }
    var hasSpoken = false
    while let entry = try? store.journal.entry(id) {
      // Only `verified` counts. At the stage before it, other nodes may not know the decision yet,
      // and the change can still be undone.
      if entry.stage == .verified { return true }
      guard entry.isOpen, (try? store.liveContent(of: entry))?.content == .new else { return false }
      if observer.interruption != nil, !hasSpoken {
        hasSpoken = true
        _ = try? say(.back)
      }
      // The guards act within seconds after the time is over.
      let end = (entry.deadline ?? UTCTime(secondsSince1970: 0)).adding(seconds: 90)
      guard clock.now() < end else { return nil }
      cluster?.rest(for: .milliseconds(200))
    }
    return nil
  }

  /// Waits until the cluster runs the content that the guards restored, with all links that still
  /// work.
  func waitForRest() {
    let start = clock.uptime()
    while clock.uptime() - start < options.proofLimit {
      if let proof = try? runningProof() {
        if proof.messages.isEmpty { return }
        let failures = proof.verification.failures
        let isWhole = proof.away.isEmpty && proof.copyFault == nil
        if isWhole, failures.allSatisfy(\.isDeadLink),
          clock.uptime() - start > proof.configuration.timeToConnect
        {
          return
        }
      }
      cluster?.rest(for: .milliseconds(500))
    }
  }

  /// Returns the outcome of undoing a series that the user did not confirm.
  private func takenBack(_ outcome: SeriesOutcome) -> SeriesOutcome {
    guard case .completed = outcome.ending else { return outcome }
    return SeriesOutcome(
      series: outcome.series, position: outcome.position, steps: outcome.steps,
      ending: .unconfirmed, warnings: outcome.warnings)
  }

  /// Closes the record of a series; a failure is only a warning, because the steps are done.
  func removingRecord(of held: HeldSeries) -> [String] {
    do {
      try takeOffRecord(held)
      endOnOtherNodes(held.series)
      return []
    } catch {
      return ["the record of the steps could not be removed: \(error)"]
    }
  }

  /// Returns the pause after a step, in which links between other nodes can become ready.
  ///
  /// This node can't see these links. The pause is two ping intervals, but at most 10 seconds.
  private func restTime(after content: [UInt8]) -> Duration {
    let pings = configuration(content).timers.pings.values
    let interval = pings.map(\.interval.rawValue).max() ?? 0
    return .milliseconds(min(2 * Int(interval), 10_000))
  }

  private func request(
    for step: SeriesStep, leadingTo bytes: [UInt8], _ plan: ChangeSeries.Plan
  ) throws(SafeEditError) -> EditRequest {
    let live = try rethrowing(store.read())
    return EditRequest(
      .candidate(bytes, base: live.bytes),
      command: StepCommand.text(for: step, of: plan.purpose),
      user: plan.user, login: plan.login)
  }
}
