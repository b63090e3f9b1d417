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
    options.forcedChecks.subtract(Preflight.Check.allCases.map { CheckName($0) })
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
    return RecoveryForecast(
      onward: verdict(going: .onward, in: series, after: changes),
      back: verdict(going: .back, in: series, after: changes))
  }

  private func verdict(
    going direction: SeriesDirection, in series: ChangeSeries?, after changes: [JournalEntry]
  ) -> Verdict {
    var verdict = Verdict { (forced: Set<CheckName>) throws(SafeEditError) in
      let context = context.waiving(forced)
      let preview = try RecoveryPreview(going: direction, with: SafeEditor(context))
      guard let series, let steps = preview.series?.steps, let next = steps.first else { return }
      try RemainingLinksCheck(context: context, series: series, steps: steps).run()
      if changes.isEmpty {
        // Only a refusal matters.
        let needsOwnCopies = direction == .onward && series.plan.needsOwnCopies
        let stepContext = context.adjusting { $0.needsOwnCopies = needsOwnCopies }
        _ = try SeriesStepMaker(context: stepContext, series: series).make(next)
      } else {
        // The next step depends on how the open change ends, but it needs ssh in any case.
        try context.openChangeWait.runOnAllMembers()
      }
    }
    if mayUsePasswords { verdict.obstacles.removeAll { $0.refusedLogin != nil } }
    let waived = direction == .back ? EditOptions.checksWaivedForRollback : []
    verdict.keptOverrides = options.forcedChecks.subtracting(waived).rawValues
    return verdict
  }
}

extension SafeEditor {
  /// Returns what `recover` would do with the open changes and series; nil if there are none.
  ///
  /// This changes nothing, asks for no password, and reports no progress.
  package func forecastRecovery() -> RecoveryForecast? {
    RecoveryForecaster(for: self).forecast()
  }
}
