import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

struct RecoverCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "recover", abstract: "Complete or roll back an interrupted change or job.",
    discussion: """
      If the new content of a change is in the file, it is loaded and verified; if that fails, the \
      change is rolled back. A multi-step change is resumed, and so is a job such as "key renew". \
      If corosync is not running, start it afterwards, and run "recover" again.
      """)

  @Flag(
    help: "Roll back the completed steps of a job or a multi-step change, instead of continuing.")
  var back = false

  @Flag(
    help: """
      Leave the file as it is: cancel the remaining steps, and close a change that can't be \
      verified now.
      """)
  var keep = false

  @OptionGroup var overridden: ForceOptions
  @OptionGroup var timeouts: TimeoutOptions
  @OptionGroup var nodes: HereOrSSHOptions
  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func validate() throws {
    if back && keep { throw ValidationError("--back and --keep are mutually exclusive") }
    try overridden.check()
  }

  func run() throws {
    CommonSignalSetup.outliveTerminal()
    let options = EditOptions(
      reach: nodes.reach(for: console), forced: overridden.force, limit: timeouts.limit)
    if JobRunner.hasWork(path: files.file, state: files.stateDir.map { FilePath($0) }, direction) {
      return try endJob(options)
    }
    let target = try TargetFile(files, console)
    try target.requireReadableJournal()
    let signals = StopSignals(
      target,
      finalLines: ["to complete or roll back the change: \(here: "corosync-edit recover")"],
      status: .uncertain)
    let editor = target.editor(options, signals: signals)
    if let command = editor.unfinishedMove {
      if direction == .onward { return try finishMove(command, target, editor) }
      // The steps that the members have made can still be rolled back.
      guard try !editor.openSeries().isEmpty else {
        throw CommandError(
          .refused, "\"\(escaped(command))\" can't be undone, because the old addresses are gone",
          hints: [
            "to finish it: \(here: "corosync-edit recover")",
            "to give it up: \(here: "corosync-edit doctor --fix")",
          ])
      }
    }
    for damaged in try target.store.journal.list().damaged {
      console.complain("warning: \(damaged.error); it is left as it is")
    }
    let recoveries = try console.showingObjections(of: editor.recover(isKeeping: keep))
    let series = try editor.openSeries().first
    let copies = UnfinishedEditCopy.all(in: target)
    if console.format == .text {
      for recovery in recoveries { show(recovery) }
      // Only the first advice is printed, because a rollback and the change that it undoes need the
      // same advice.
      console.complain(recoveries.first?.result.advice ?? [])
      if recoveries.isEmpty, series == nil { console.output("no interrupted change found") }
      console.output(copies.flatMap(\.lines))
    }
    let failures = recoveries.map(\.result.exitStatus).filter { !successes.contains($0) }
    let worst = failures.map(\.rawValue).max() ?? 0
    let runner = SeriesRunner(target: target, editor: editor)
    // A step that could not be verified is not tried again automatically.
    let outcome = try worst == 0 ? series.map { try runner.resume($0, direction) } : nil
    let json: JSONObject = ["changes": recoveries, "series": outcome, "keptCopies": copies]
    try console.printIfJSON(json)
    // The timers do no harm, so a failed read must not change the result.
    if worst == 0, let warning = try? editor.warningOfLeftoverTimers() {
      console.note("warning: \(warning)")
    }
    // There were no steps to roll back, so the user probably means another change. The hint must not
    // change the result.
    if back, series == nil, let undo = try? editor.undoCommand(), undo != .recover {
      console.complain("hint: \(undo.advice)")
    }
    if let outcome {
      runner.show(outcome)
      try outcome.exitStatus.throwUnlessDone()
    }
    if worst != 0 {
      if series != nil { console.complain(SeriesText.advice) }
      throw ExitCode(worst)
    }
  }

  /// Finishes the move of a link whose nodes were renumbered first.
  private func finishMove(_ command: String, _ target: TargetFile, _ editor: SafeEditor) throws {
    guard editor.options.reach != nil else { throw Self.needsAllNodes }
    console.note("\"\(escaped(command))\" was left unfinished")
    let move: FileOutcome?
    do throws(SafeEditError) {
      move = try editor.finishMove()
    } catch {
      try console.printIfJSON(JSONObject(failed: target.path, error.reasons.map(\.description)))
      console.complain(error.lines(for: target.path) + error.advice)
      throw error.exitStatus.code
    }
    let json: JSONObject = ["changes": [String](), "keptCopies": [String](), "move": move]
    try console.printIfJSON(json)
    guard case .single(let outcome) = move else { return }
    if console.format == .text {
      console.note(outcome.warnings.map { "warning: \($0)" })
      console.output(OutcomeText(outcome: outcome, path: target.path).summary)
    }
    if case .uncertain(let reasons) = outcome.result {
      console.complain(reasons.map { "error: \($0)" })
    }
    try outcome.result.exitStatus.throwUnlessDone()
  }

  private static let needsAllNodes = CommandError(
    .refused, "the unfinished job needs all nodes",
    hints: ["leave out --here and COROSYNC_EDIT_HERE"])

  private func endJob(_ options: EditOptions) throws {
    guard options.reach != nil else { throw Self.needsAllNodes }
    let reporter = try JobReporter(options, files, console, isConfirmed: true)
    let outcome = try reporter.resume(direction)
    let json: JSONObject = ["changes": [String](), "keptCopies": [String](), "job": outcome]
    try console.printIfJSON(json)
    guard let outcome else { return }
    reporter.printer.showText(outcome)
    if !successes.contains(outcome.exitStatus) { throw outcome.exitStatus.code }
  }

  /// With `--back`, what was rolled back counts as a success.
  private var successes: [ExitStatus] { back ? [.done, .rolledBack] : [.done] }

  private var direction: SeriesDirection {
    if back { return .back }
    return keep ? .stay : .onward
  }

  private func show(_ recovery: Recovery) {
    console.output("change \(recovery.entry.id): \(recovery.summary)")
    console.output(recovery.removedFiles.map { "  removed \($0)" })
    console.complain(recovery.result.reasons.map { "  error: \($0)" })
    console.note(recovery.warnings.map { "  warning: \($0)" })
  }
}

extension Recovery.Result {
  var advice: [String] {
    switch self {
    case .notWritten, .verified, .completed, .rolledBack, .overtaken, .inProgress: []
    case .kept: ["\"\(here: "corosync-edit verify")\" shows what the cluster runs"]
    case .failed:
      [
        "to try again: \(here: "corosync-edit recover")",
        "to leave the file as it is: \(here: "corosync-edit recover --keep")",
      ]
    case .waitingForOthers:
      ["to bring this node back: \(here: "corosync-edit doctor --fix")"]
    case .waiting(_, let version):
      ["start corosync on this node, then run \"\(here: "corosync-edit recover")\""]
        + (version.map { Self.adviceAfterStop($0) } ?? [])
    }
  }

  /// Advice for nodes that share a file, if the other nodes may have loaded the new content without
  /// this node seeing it.
  private static func adviceAfterStop(_ version: UInt64) -> [String] {
    [
      "if corosync then exits with \"Received config version (\(version))\", the other nodes run the "
        + "new content:",
      "  \(here: "corosync-edit recover --keep")",
      "  corosync-edit set totem.config_version=\(version + 1) --here",
      "  start corosync", "  \(here: "corosync-edit reload")",
    ]
  }
}
