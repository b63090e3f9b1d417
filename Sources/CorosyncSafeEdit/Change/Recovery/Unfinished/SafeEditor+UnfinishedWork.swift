import CorosyncConf
import CorosyncStore

/// The reading of ``UnfinishedWork`` from the records of this machine.
extension SafeEditor {
  /// Returns the work that has not ended; nil if there is none.
  ///
  /// A job stands for its series, and a series for its open step.
  package func unfinishedWork() throws(SafeEditError) -> UnfinishedWork? {
    let change = try rethrowing(openEntries()).first
    let work: UnfinishedWork? =
      if let job = try unfinishedJob() {
        UnfinishedWork(
          job, seconds: change?.secondsToConfirm(at: clock.now()),
          holdReasons: change?.holdReasons(at: clock.now()))
      } else if let waiting = try unconfirmedEntry() {
        unconfirmedWork(waiting)
      } else if let series = try unfinishedSeries() {
        series
      } else {
        try change.map(unfinishedChange)
      }
    guard var work else { return nil }
    if let state = stateAtOnce {
      work.lacksQuorum = state.quorum?.isQuorate == false
      work.hasOfflineNodes = try !liveConfiguration().nodes(awayFrom: state).isEmpty
    }
    work.isDaemonStopped = cluster == nil
    return work
  }

  /// Returns nil if no change is open, or if its program or a guard is working on it.
  func unattendedChange() throws(SafeEditError) -> UnattendedEntry? {
    let journal = store.journal
    guard let entry = try rethrowing(store.openEntries()).first,
      try !rethrowing(journal.isHeldOrTakenOver(entry, clock: clock)),
      // Its program may have closed it since.
      try rethrowing(journal.entry(entry.id)).isOpen
    else { return nil }
    // The user knows a rollback by the change that it undoes.
    let id = entry.change.undoes ?? entry.id
    return UnattendedEntry(entry: id.description, name: store.name(ofChange: id))
  }

  /// Describes a change that waits for confirmation, or whose rollback is held.
  func unconfirmedWork(_ entry: JournalEntry) -> UnfinishedWork {
    let seconds = entry.secondsToConfirm(at: clock.now()) ?? 0
    var work = UnfinishedWork(
      entry.change.seriesStep == nil ? .change : .series, unconfirmedFor: seconds,
      holdReasons: entry.holdReasons, named: "change \(store.name(ofChange: entry.id))")
    if let state = stateAtOnce {
      work.decisions = forecastDecisions(about: entry, in: state)
      work.hasOfflineNodes = !entry.nodes.isSubset(of: state.joinedIDs)
    }
    return work
  }

  private func forecastDecisions(about entry: JournalEntry, in state: ClusterState)
    -> DecisionForecast
  {
    var forecast = DecisionForecast()
    if let confirmation = try? context.decisionSender.forcedConfirmation(of: entry) {
      forecast.overridesToConfirm = confirmation.neededOverrides
    }
    // A held rollback is offered only to a node that is cut off, so other nodes need no probes.
    let isOffered = entry.holdReasons == nil || state.quorum?.isQuorate == false
    if isOffered, let harm = try? rollbackJudge(of: entry).harm(in: state) {
      forecast.overridesToRollBack = harm.losses
    }
    return forecast
  }

  /// Describes the open series; nil if there is none.
  func unfinishedSeries() throws(SafeEditError) -> UnfinishedWork? {
    if let purpose = try purposeOfSeriesInRollback() {
      return UnfinishedWork(.series, .rollingBack, named: "\"\(escaped(purpose))\"")
    }
    // The check that precedes every change throws an error that describes the open series.
    do {
      try refuseDuringSeries()
      return nil
    } catch {
      guard let work = UnfinishedWork(blockingWith: error) else { throw error }
      return work
    }
  }

  private func purposeOfSeriesInRollback() throws(SafeEditError) -> String? {
    if let purpose = try unconfirmedSeriesInRollback() { return purpose }
    // The guard needs a moment to notice the deadline.
    guard let step = try rethrowing(openEntries()).first, try isLeftToRollback(step) else {
      return nil
    }
    return step.change.seriesStep?.purpose
  }

  private func unfinishedChange(_ entry: JournalEntry) throws(SafeEditError) -> UnfinishedWork {
    let name = "change \(store.name(ofChange: entry.id))"
    guard try rethrowing(store.journal.isHeldByLivingProcess(entry.id)) else {
      return UnfinishedWork(
        kind: .change, state: .stopped,
        description: "\(name) was left unfinished by process \(entry.process.id)")
    }
    // A guard goes on watching for a while after the rollback is loaded.
    let loaded = stateAtOnce?.loadedVersion.flatMap(entry.content(withVersion:))
    let isRollingBack = try isLeftToRollback(entry) && loaded != .rollback
    return UnfinishedWork(.change, isRollingBack ? .rollingBack : .running, named: name)
  }

  /// True if the user can no longer confirm an open change, and a guard is there to roll it back.
  private func isLeftToRollback(_ entry: JournalEntry) throws(SafeEditError) -> Bool {
    let isConfirmed = entry.stage == .confirmed || entry.stage == .stands
    guard entry.hasWaitedForConfirmation, !isConfirmed, !entry.awaitsConfirmation(at: clock.now())
    else {
      return false
    }
    return try rethrowing(store.journal.isHeldByLivingProcess(entry.id))
  }

  /// Nil if the daemon does not answer at once; the work is then described without the members.
  private var stateAtOnce: ClusterState? { try? cluster?.state(within: .seconds(2)) }
}

extension UnfinishedWork {
  /// Describes the series or the unconfirmed change that an error is about; nil for other errors.
  package init?(blockingWith error: SafeEditError) {
    let progress = printable(error.seriesProgress, asOneLine: true)
    switch error {
    case .unfinishedSeries: self.init(kind: .series, state: .stopped, description: progress)
    case .seriesElsewhere(_, let node):
      self.init(kind: .series, state: .running, description: progress, otherNode: node)
    case .seriesBusy(let series):
      self.init(.series, .running, named: "\"\(escaped(series.plan.purpose))\"")
    case .awaitsConfirmation(let entry, let seconds):
      self.init(.change, .waiting(seconds: seconds), named: "change \(entry)")
    default: return nil
    }
  }
}

extension JournalEntry {
  /// Returns the reasons why the rollback is held; nil if it is not, or no longer.
  fileprivate func holdReasons(at now: UTCTime) -> [String]? {
    awaitsConfirmation(at: now) ? holdReasons : nil
  }
}
