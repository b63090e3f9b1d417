import CorosyncConf
import CorosyncStore

extension SafeEditor {
  /// Returns the change in steps; nil if it needs no steps.
  private func migration(of edit: PreparedEdit) throws(SafeEditError) -> PreparedMigration? {
    switch try steps(of: edit) {
    case .success(let migration)? where migration.steps.count > ChangeSeries.limit:
      throw .migration(.tooManySteps(migration.steps.count, limit: ChangeSeries.limit))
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

  /// Makes a change in steps, each only after the cluster runs the one before; nil if it needs no
  /// steps.
  ///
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
    guard options.confirmWithin == nil || !nodesToChange(prepared.edit).isEmpty else {
      throw .edit(Self.cannotWait)
    }
    guard prepared.edit.objections.isEmpty else { throw .refused(prepared.edit) }
    let plan = ChangeSeries.Plan(
      purpose: request.command, titles: prepared.migration.steps.map(\.title),
      contents: [prepared.edit.snapshot.bytes] + prepared.migration.steps.map(\.bytes),
      user: request.user, login: request.login)
    if options.isDryRun {
      return SeriesOutcome(series: plan, position: 0, steps: [], ending: .dryRun, warnings: [])
    }
    guard observer.confirm(prepared) else { throw .declined(prepared.edit) }
    return walk(try rethrowing(begin(plan, from: prepared.edit.snapshot)), from: 0, .onward)
  }

  private func begin(
    _ plan: ChangeSeries.Plan, from snapshot: Snapshot
  ) throws(StoreError) -> HeldSeries {
    let lock = try store.lock(waiting: options.lockLimit)
    defer { lock.release() }
    let now = try store.read()
    guard now.bytes == snapshot.bytes else { throw .changedMeanwhile(now: now) }
    return try store.journal.begin(plan, of: store.file.realPath, under: lock)
  }
}

// MARK: The steps

extension SafeEditor {
  /// Makes the steps of a series from its current position, or undoes them.
  func walk(_ held: HeldSeries, from start: Int, _ direction: SeriesDirection) -> SeriesOutcome {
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
        let editor = making(
          step, of: held.series, awaitsWord: next == goal && direction == .onward)
        let result = try editor.runOnce(request(for: step, leadingTo: plan.contents[next], plan))
        switch result.result {
        case .verified, .written, .unchanged: outcomes.append(result)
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
  private func removingRecord(of held: HeldSeries) -> [String] {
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
    let title = step.isUndone ? "undo \"\(step.title)\"" : step.title
    return EditRequest(
      .candidate(bytes, base: live.bytes),
      command: "\(plan.purpose) (step \(step.number) of \(step.count): \(title))",
      user: plan.user, login: plan.login)
  }
}
