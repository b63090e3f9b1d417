import CorosyncConf
import CorosyncStore

/// Makes the ``RecoveryForecast`` for open changes and series, with a dry run of the next step.
struct RecoveryForecaster: UsesEditContext {
  private typealias Verdict = RecoveryForecast.Verdict

  /// The context of a dry run of `recover`, with the caller's overrides that may still be needed.
  let context: EditContext

  /// True if `recover` could ask for a password, which the forecast does not.
  private let mayUsePasswords: Bool

  init(for editor: SafeEditor) {
    var options = editor.options
    mayUsePasswords = options.reach?.isInteractive ?? false
    options.reach?.isInteractive = false
    options.isDryRun = true
    options.confirmWithin = nil
    // Whether the checks of the cluster still fail is found out anew.
    options.checks.forcedByCaller.subtract(Preflight.Check.allCases.map { CheckName($0) })
    context = editor.context.forNewChange(as: .command, options: options)
      .with(observer: SilentObserver())
  }

  /// Returns nil if nothing is unfinished, or if the records can't be read.
  func forecast() -> RecoveryForecast? {
    guard let changes = try? store.openEntries(), let open = try? context.seriesRecords.open()
    else { return nil }
    guard let series = open.first else {
      if changes.isEmpty { return nil }
      return RecoveryForecast(onward: verdict(going: .onward, in: nil, after: changes))
    }
    let onward = verdict(going: .onward, in: series, after: changes)
    // Each attempt to reach a node that does not answer takes seconds, and would end the same way.
    let lacksSSH = onward.obstacles.contains { $0.id == Objection.unreachableID }
    let isAnyStepApplied = (try? context.seriesRecords.position(in: series)) != 0
    if lacksSSH, isAnyStepApplied, !store.backend.distributes {
      let back = Verdict(obstacles: onward.obstacles, keptOverrides: keptOverrides(going: .back))
      return RecoveryForecast(onward: onward, back: back)
    }
    let back = verdict(going: .back, in: series, after: changes)
    return RecoveryForecast(onward: onward, back: back, canKeep: canCloseSeries)
  }

  private func verdict(
    going direction: SeriesDirection, in series: ChangeSeries?, after changes: [JournalEntry]
  ) -> Verdict {
    var verdict = Verdict { (forced: Set<CheckName>) throws(SafeEditError) in
      let context = context.waiving(forced)
      let preview = try RecoveryPreview(going: direction, with: SafeEditor(context))
      guard let series else { return }
      guard let steps = preview.series?.steps, let next = steps.first else {
        if canCloseSeries || !changes.isEmpty { return }
        throw .objected([
          Objection(message: "without quorum, the record of the steps can't be closed")
        ])
      }
      // On Proxmox VE a step can do without ssh, unless it has to wait for an open change.
      if !store.backend.distributes || !changes.isEmpty {
        try context.openChangeWait.runOnAllMembers()
      }
      try RemainingLinksCheck(context: context, series: series, steps: steps).run()
      // Which step is next depends on how an open change ends.
      guard changes.isEmpty else { return }
      let needsOwnCopies = direction == .onward && series.plan.needsOwnCopies
      let stepContext = context.adjusting { $0.needsOwnCopies = needsOwnCopies }
      // Only a refusal matters.
      _ = try SeriesStepMaker(context: stepContext, series: series).make(next)
    }
    if mayUsePasswords { verdict.obstacles.removeAll { $0.refusedLogin != nil } }
    verdict.keptOverrides = keptOverrides(going: direction)
    return verdict
  }

  /// False if the record of a series is in `/etc/pve`, and that is read-only for lack of quorum.
  private var canCloseSeries: Bool {
    guard store.backend.distributes, let quorum = try? clusterState()?.quorum else { return true }
    return quorum.isQuorate
  }

  private func keptOverrides(going direction: SeriesDirection) -> Set<String> {
    let waived = direction == .back ? EditOptions.checksWaivedForRollback : []
    return options.checks.forcedByCaller.subtracting(waived).rawValues
  }
}

extension SafeEditor {
  /// Returns what `recover` would do with the open changes and series; nil if there are none.
  ///
  /// This changes nothing, asks for no password, and reports no progress.
  package func forecastRecovery() -> RecoveryForecast? {
    RecoveryForecaster(for: self).forecast()
  }

  /// Returns the lines about a series with which `recover` has not gone on, since a step has failed.
  package func adviceOnSkippedSeries() -> [String] {
    if let work = try? unfinishedSeries(), work.state == .rollingBack {
      return ["\(work)"] + UnfinishedWorkAdvisor(work).lines
    }
    let work = UnfinishedWork(.series, .stopped)
    return UnfinishedWorkAdvisor(work, forecast: forecastRecovery(), forced: options.forced).lines
  }
}
