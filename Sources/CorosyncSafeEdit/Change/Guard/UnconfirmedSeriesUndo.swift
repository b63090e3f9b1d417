import CorosyncConf
import CorosyncStore

/// Undoes the earlier steps of a series if nobody confirmed its last step and its program is gone.
///
/// The user was promised that all steps are undone. So the guard of a node undoes them.
struct UnconfirmedSeriesUndo {
  /// The time without progress after which a node takes over from the node whose turn came before.
  private static let patience = Duration.seconds(60)

  /// The time after which the steps are left to the user, for example while nodes are offline.
  fileprivate static let limit = Duration.seconds(1800)

  private let editor: SafeEditor

  /// The command that began the series.
  private let purpose: String

  /// The number of the step that was not confirmed.
  private let unconfirmedStep: Int

  /// Returns nil if the change was not the last step of several, or if it was not undone.
  init?(after entry: JournalEntry, _ result: Recovery.Result, in live: StoreAndDaemon) {
    switch result {
    case .rolledBack, .notWritten: break
    default: return nil
    }
    // Only one step of a series waits for a confirmation, and so has a deadline.
    guard entry.deadline != nil, let step = entry.change.seriesStep else {
      return nil
    }
    var options = EditOptions(reachingFrom: live.machine)
    guard let series = try? live.editor(options).openSeries().first,
      series.plan.purpose == step.purpose
    else { return nil }
    options.checks.forcedByCaller = series.plan.checksWaivedIfUnconfirmed
    editor = live.editor(options)
    purpose = step.purpose
    unconfirmedStep = step.number
  }

  /// The series that is being undone; nil once its record is closed, or if that can't be read.
  private var series: ChangeSeries? {
    guard let open = try? editor.openSeries().first, open.plan.purpose == purpose else {
      return nil
    }
    return open
  }

  /// True if a step of the series is unfinished on this node, or if the journal can't be read.
  private var isStepOpen: Bool {
    guard let open = try? editor.openEntries() else { return true }
    return open.contains { $0.change.seriesStep?.purpose == purpose }
  }

  /// Undoes the steps unless another program does; returns when none is left.
  func undo() {
    let start = editor.clock.uptime()
    // The number of steps that the file still has; each change of it is progress.
    var position: Int?
    var lastProgress = start
    while editor.clock.uptime() - start < Self.limit {
      // The record of the series can be gone while the undo of its first step is still open, and
      // that undo can be rolled back. So the step is read first, and the loop ends only if both are
      // closed.
      let wasStepOpen = isStepOpen
      guard let series else {
        guard wasStepOpen else { return }
        editor.clock.sleep(for: .seconds(5))
        continue
      }
      let newPosition = try? editor.position(in: series)
      if newPosition != position {
        position = newPosition
        lastProgress = editor.clock.uptime()
      }
      let isOwnTurn = editor.clock.uptime() - lastProgress >= Self.patience * turn(in: series)
      // If the file has that step again, other nodes have confirmed it.
      let isConfirmed = position.map { $0 >= unconfirmedStep } ?? false
      if isOwnTurn, !isConfirmed {
        editor.context.rollbackSettlingWait.run()
        if case .completed? = try? editor.resume(series, .back).ending { return }
      }
      editor.cluster?.rest(for: .seconds(5))
    }
  }

  /// Returns the number of nodes whose turn comes before this node's.
  ///
  /// The node that started the series comes first, then the members in the order of their ids.
  private func turn(in series: ChangeSeries) -> Int {
    if series.process.node == editor.store.journal.process.node { return 0 }
    guard let state = try? editor.clusterState() else { return 1 }
    return 1 + state.joined.count { $0.id < state.localNode }
  }
}

extension SafeEditor {
  /// Returns the command whose steps are being undone because nobody confirmed them; nil if none is.
  package func unconfirmedSeriesInRollback() throws(SafeEditError) -> String? {
    guard let series = try openSeries().first else { return nil }
    let steps = try rethrowing(store.entries())
      .prefix { $0.change.seriesStep?.purpose == series.plan.purpose }
    // The entries are newest first, so the steps that were undone precede the unconfirmed one.
    let lastForwardStep = steps.first { $0.change.seriesStep?.isUndone == false }
    guard let last = lastForwardStep, let deadline = last.deadline else { return nil }
    let isRolledBackOrAboutTo = last.stage == .rolledBack || last.stage == .prepared
    guard isRolledBackOrAboutTo else { return nil }
    let latestStep = steps.first ?? last
    let rollbackStart = max(latestStep.id.time, deadline)
    let isGivenUp =
      .seconds(rollbackStart.seconds(until: clock.now())) > UnconfirmedSeriesUndo.limit
    return isGivenUp ? nil : series.plan.purpose
  }
}
