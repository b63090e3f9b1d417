import CorosyncConf
package import CorosyncStore

/// The program that asks for a recovery: it provides the tools, and is told of the progress.
package protocol RecoveryCaller {
  /// Returns the runner for an unfinished job, which needs no configuration file.
  mutating func makeJobRunner() throws -> JobRunner

  /// Called before an unfinished job is taken up.
  mutating func willResume(_ job: PreparedJob) throws

  /// Returns the editor for all other unfinished work.
  mutating func makeEditor() throws -> SafeEditor

  /// Called before the editor starts on a stage.
  mutating func willBegin(_ stage: RecoveryRunner.Stage) throws

  /// Called with the results of the interrupted changes; `series` is the one that is still open.
  mutating func didRecover(_ changes: [Recovery], leaving series: ChangeSeries?)
}

/// Ends the unfinished work of this machine in the right order.
///
/// A job or a move of renumbered nodes comes first, and deals with its own changes. Otherwise the
/// interrupted changes come before the series, whose position depends on how they end.
package struct RecoveryRunner {
  package enum Stage {
    case move(command: String)
    case changes
    case series(ChangeSeries)
  }

  package enum Refusal: Error, CustomStringConvertible {
    case needsAllNodes
    case moveCannotBeUndone(command: String)

    package var description: String {
      switch self {
      case .needsAllNodes: "the unfinished job needs all nodes"
      case .moveCannotBeUndone(let command):
        "\"\(escaped(command))\" can't be undone, because the old addresses are gone"
      }
    }
  }

  private let direction: SeriesDirection
  private let hasJob: Bool
  private let reachesOtherNodes: Bool

  /// Creates a runner; `hasJob` is the answer of `JobRunner.hasWork`.
  package init(_ direction: SeriesDirection, hasJob: Bool, reachesOtherNodes: Bool) {
    self.direction = direction
    self.hasJob = hasJob
    self.reachesOtherNodes = reachesOtherNodes
  }

  /// Throws a ``Refusal``, a ``SafeEditError``, or an error of the caller.
  package func run(for caller: inout some RecoveryCaller) throws -> RecoveryOutcome {
    var outcome = RecoveryOutcome()
    if hasJob {
      guard reachesOtherNodes else { throw Refusal.needsAllNodes }
      let job = try caller.makeJobRunner().prepareResumption(direction)
      if let job { try caller.willResume(job) }
      outcome.job = try job?.run()
      return outcome
    }

    let editor = try caller.makeEditor()
    if let command = editor.unfinishedMove {
      if direction == .onward {
        guard reachesOtherNodes else { throw Refusal.needsAllNodes }
        try caller.willBegin(.move(command: command))
        outcome.move = try editor.finishMove()
        return outcome
      }
      // The move itself can't be undone. Only an open series of its members can, further below.
      if try editor.openSeries().isEmpty { throw Refusal.moveCannotBeUndone(command: command) }
    }

    try caller.willBegin(.changes)
    if editor.options.isDryRun {
      outcome.preview = try RecoveryPreview(going: direction, with: editor)
      return outcome
    }
    if let open = try? editor.openEntries(), !open.isEmpty {
      editor.observer.report(.planned(ChangePreview(editor.planToRecover(open, going: direction))))
    }
    outcome.changes = try editor.recover(isKeeping: direction == .stay)
    let series = try editor.openSeries().first
    caller.didRecover(outcome.changes, leaving: series)

    if let series {
      // A step that could not be verified is not tried again automatically.
      guard outcome.failedChanges(going: direction).isEmpty else {
        outcome.skippedSeries = series
        return outcome
      }
      try caller.willBegin(.series(series))
      let context =
        direction == .stay ? editor.context : editor.context.findingStoppedNodes(for: series)
      outcome.series = try SafeEditor(context).resume(series, direction)
    }
    if direction != .stay { outcome.suppliedNodes = editor.context.supplyStoppedNodes() }
    if direction == .onward { try startDevice(with: editor, &outcome) }
    return outcome
  }

  /// Starts the quorum device of a change whose command has not lived to do that.
  private func startDevice(with editor: SafeEditor, _ outcome: inout RecoveryOutcome)
    throws(SafeEditError)
  {
    let starter = DeviceStarter(context: editor.context, request: editor.request(for: []))
    guard let (former, review) = starter.unstartedDevice() else { return }
    guard review.deviceStart != nil else {
      outcome.tasksLeft = review.shown.afterwards
      return
    }
    switch starter.start(addedTo: former, after: nil, asks: true) {
    case .ran(let job): outcome.job = job
    case .refused(let error): throw error
    case .declined:
      outcome.tasksLeft = editor.tasks(afterChanging: former, to: try editor.liveConfiguration())
    }
  }
}
