import CorosyncConf
package import CorosyncStore

/// The changes and the series that a recovery would work on.
package struct RecoveryPreview: Sendable {
  package struct Series: Sendable {
    package let purpose: String

    /// The steps that would be made, undone or cancelled, in that order.
    ///
    /// Nil if somebody else has changed the file, so that only the record would be closed.
    package let steps: [SeriesStep]?
  }

  /// The interrupted changes, whose fate only their verification can tell.
  package let changes: [JournalEntry]
  package private(set) var series: Series?

  /// The plans for the changes and for the series; empty if nothing is unfinished.
  package private(set) var plans: [ShownPlan] = []

  init(going direction: SeriesDirection, with editor: SafeEditor) throws(SafeEditError) {
    changes = try rethrowing(editor.openEntries())
    for change in changes { try Self.requireInterrupted(change, going: direction, with: editor) }
    if !changes.isEmpty { plans.append(editor.planToRecover(changes, going: direction)) }
    guard let open = try editor.openSeries().first else { return }
    if let node = try editor.context.seriesRecords.nodeAtWork(on: open) {
      throw .seriesElsewhere(open, node: node)
    }
    if try rethrowing(editor.store.journal.isHeldByLivingProcess(open)) { throw .seriesBusy(open) }
    let titles = open.plan.titles
    let position = try editor.position(in: open)
    let steps = position.map { position in
      let all = titles.indices.map {
        SeriesStep(number: $0 + 1, of: titles, isUndone: direction == .back)
      }
      return direction == .back
        ? Array(all.prefix(position).reversed()) : Array(all.dropFirst(position))
    }
    if steps != nil, direction != .stay, editor.cluster == nil { throw .seriesNeedsCluster(open) }
    series = Series(purpose: open.plan.purpose, steps: steps)
    plans.append(editor.planToResume(open, at: position, going: direction))
  }

  /// Throws if a change is in progress, or waits for a confirmation or for offline nodes.
  private static func requireInterrupted(
    _ change: JournalEntry, going direction: SeriesDirection, with editor: SafeEditor
  ) throws(SafeEditError) {
    if change.isOfAllNodes {
      // In a dry run, this only looks at the nodes.
      if direction != .stay { _ = try ChangeRecovery(context: editor.context).recoverOnAllNodes() }
    } else if try rethrowing(editor.store.journal.isHeldByLivingProcess(change.id)) {
      throw .busy(change)
    }
  }
}
