import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// Shows the progress and the result of `recover`.
///
/// The recovery calls either ``makeJobRunner()`` or ``makeEditor()``, which set ``job`` or
/// ``file``.
struct RecoveryReporter: RecoveryCaller {
  private let direction: SeriesDirection
  private let options: EditOptions
  private let files: TargetFileOptions
  private let console: Console

  /// The reporter of the unfinished job; nil if there is none.
  private var job: JobReporter?

  /// The file with its editor; nil if a job is recovered.
  private var file: (target: TargetFile, editor: SafeEditor)?

  /// The stage of the recovery that has begun last; nil before the first one.
  private var stage: RecoveryRunner.Stage?

  /// The copies of unfinished edits, as they were found after the recovery of the changes.
  private var keptCopies: [UnfinishedEditCopy] = []

  init(
    _ direction: SeriesDirection, _ options: EditOptions, _ files: TargetFileOptions,
    _ console: Console
  ) {
    self.direction = direction
    self.options = options
    self.files = files
    self.console = console
  }

  // MARK: Progress

  mutating func makeJobRunner() throws -> JobRunner {
    let reporter = try JobReporter(options, files, console, isConfirmed: true)
    job = reporter
    return reporter.runner
  }

  func willResume(_ unfinished: PreparedJob) throws {
    try unfinished.requireResumable()
    try job?.confirm(unfinished)
  }

  mutating func makeEditor() throws -> SafeEditor {
    let target = try TargetFile(files, console, isDryRun: options.isDryRun)
    try target.requireReadableJournal()
    let signals = StopSignals(
      target,
      finalLines: UnfinishedWorkAdvisor(stopped: .change).lines,
      status: .uncertain)
    let editor = target.editor(options, signals: signals, recovers: true)
    file = (target, editor)
    return editor
  }

  mutating func willBegin(_ stage: RecoveryRunner.Stage) throws {
    self.stage = stage
    switch stage {
    case .move(let command): console.note("\"\(escaped(command))\" was left unfinished")
    case .series: break
    case .changes:
      for damaged in try file?.target.store.journal.list().damaged ?? [] {
        console.complain("warning: \(damaged.error); it is left as it is")
      }
    }
  }

  mutating func didRecover(_ changes: [Recovery], leaving series: ChangeSeries?) {
    if let file { keptCopies = UnfinishedEditCopy.all(in: file.target) }
    guard console.format == .text else { return }
    for change in changes {
      let name = file?.target.store.name(ofChange: change.entry.id) ?? "\(change.entry.id)"
      console.output("change \(name): \(change.summary)")
      console.output(change.removedFiles.map { "  removed \($0)" })
      console.complain(change.result.reasons.map { "  error: \($0)" })
      console.note(change.warnings.map { "  warning: \($0)" })
    }
    // Only the first advice is printed, because a rollback and the change that it undoes need the
    // same advice.
    console.complain(changes.first?.result.advice ?? [])
    if changes.isEmpty, series == nil { console.output("no interrupted change found") }
    // No copy can be applied while a series is unfinished.
    if series == nil { console.output(keptCopies.flatMap(\.lines)) }
  }

  // MARK: The result

  /// Prints the error of the stage that has begun last, and ends the command.
  func fail(with error: SafeEditError) throws -> Never {
    if let job { try job.printer.refuse(error) }
    guard let stage, let path = file?.target.path else { throw error }
    switch stage {
    case .changes:
      guard case .objected(let objections) = error else { throw error }
      console.complain(objections.lines)
      throw error.exitStatus.code
    case .move:
      try console.printIfJSON(JSONObject(failed: path, error.reasons.map(\.description)))
      console.complain(error.lines(for: path) + error.advice)
    case .series:
      // The stage before may have finished or undone a step.
      try console.printIfJSON(JSONObject(failed: path, [error.problem]))
      console.complain(error.linesOfLaterStep(for: path) + error.advice)
    }
    throw error.exitStatus.code
  }

  /// Prints the result; throws the exit code unless it is a success.
  func show(_ outcome: RecoveryOutcome) throws {
    if let job { return try showJob(outcome.job, job) }
    guard let (target, editor) = file else { return }
    if let preview = outcome.preview { return try show(preview, on: target.screen) }
    if case .move = stage {
      try showMove(outcome.move, target)
    } else {
      defer { target.screen.show(outcome.suppliedNodes) }
      try showChanges(outcome, target, editor)
    }
    if let start = outcome.job {
      JobPrinter(path: target.path, screen: target.screen).showText(start)
      try start.exitStatus.throwUnlessDone()
    }
    let finished = outcome.move ?? outcome.series.map(FileOutcome.series)
    if finished == nil { console.note(leftToDo: outcome.tasksLeft) }
    if !options.isDryRun, let finished {
      console.note(
        leftToDo: editor.tasksLeft(afterFinishing: finished, besides: outcome.suppliedNodes))
    }
  }

  private func show(_ preview: RecoveryPreview, on screen: PlanScreen) throws {
    for plan in preview.plans { screen.show(plan) }
    let steps = preview.series?.steps?.map { step -> JSONObject in
      ["number": step.number, "title": step.title]
    }
    let json: JSONObject = [
      "result": "dry-run", "openChanges": preview.changes.map { "\($0.id)" },
      "purpose": preview.series?.purpose, "steps": steps ?? [],
    ]
    try screen.printIfJSON(json)
    guard console.format == .text else { return }
    console.output(
      preview.plans.isEmpty ? "no interrupted change found" : "dry run: nothing was written")
  }

  private func showJob(_ outcome: JobOutcome?, _ reporter: JobReporter) throws {
    if let outcome { reporter.didEnd(outcome) }
    let json: JSONObject = ["changes": [String](), "keptCopies": [String](), "job": outcome]
    try reporter.printer.screen.printIfJSON(json)
    guard let outcome else { return }
    reporter.printer.showText(outcome)
    let isRequestedRollback = direction == .back && outcome.result == .rolledBack
    if isRequestedRollback { return }
    try outcome.exitStatus.throwUnlessDone()
  }

  private func showMove(_ move: FileOutcome?, _ target: TargetFile) throws {
    let json: JSONObject = ["changes": [String](), "keptCopies": [String](), "move": move]
    try target.screen.printIfJSON(json)
    guard case .single(let outcome) = move else { return }
    let text = OutcomeText(outcome: outcome, path: target.path)
    console.complain(text.failureLines)
    if console.format == .text {
      target.screen.warn(outcome.warnings)
      console.output(text.summary)
    }
    console.complain(text.nextStep)
    try outcome.exitStatus.throwUnlessDone()
  }

  private func showChanges(_ outcome: RecoveryOutcome, _ target: TargetFile, _ editor: SafeEditor)
    throws
  {
    let json: JSONObject = [
      "changes": outcome.changes, "series": outcome.series, "keptCopies": keptCopies,
      "job": outcome.job,
    ]
    try target.screen.printIfJSON(json)
    let failures = outcome.failedChanges(going: direction)
    // Short timers that a change has left behind do no harm, so an error of this check is ignored.
    if failures.isEmpty, let warning = try? editor.warningOfLeftoverTimers() {
      console.note("warning: \(warning)")
    }
    // If `--back` has found no steps to roll back, the user probably means another change, so the
    // command for that is named. An error in finding that command is ignored.
    let hadSteps = outcome.series != nil || outcome.skippedSeries != nil
    if direction == .back, !hadSteps, let undo = try? editor.undoCommand(), undo != .recover {
      console.complain("hint: \(undo.advice)")
    }
    if let series = outcome.series {
      SeriesOutcomePrinter(target: target, editor: editor).show(series)
      try series.exitStatus.throwUnlessDone()
    }
    // Advice on a failed change has to be followed first, so the series then gets no advice yet.
    let hasAdviceOnChange = failures.contains { !$0.result.advice.isEmpty }
    if outcome.skippedSeries != nil, !hasAdviceOnChange {
      console.complain(editor.adviceOnSkippedSeries())
    }
    if let worst = failures.map(\.result.exitStatus.rawValue).max() { throw ExitCode(worst) }
  }
}
