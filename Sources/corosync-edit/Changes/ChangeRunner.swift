import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

/// Runs a command that changes a file, and shows the result.
struct ChangeRunner {
  let workspace: TargetFile
  let options: ChangeOptions

  /// Notes for the user about a change that passes all checks.
  ///
  /// They are shown before the change is made, and before the question if there is one.
  var beforehand: [String]

  /// More advice if the change would end quorum; nil for none.
  var adviceWithoutQuorum: String?

  /// True to throw the error to the caller, and not show it, if others have changed the file
  /// meanwhile.
  var throwsStaleCandidates = false

  /// The meaning of the `config_version` in a complete file.
  var versionRole = EditRequest.ConfigVersionTreatment.content

  /// True if nodes may have different files before the change.
  var unifiesFiles = false

  /// The link that the change moves, with its new addresses; nil for other changes.
  var movedLink: (link: LinkNumber, addresses: LinkAddresses)?

  /// The signals that can interrupt the change; nil if none are handled yet.
  ///
  /// The handling of signals can be set up only once in a process.
  var signals: StopSignals?

  private var console: Console { workspace.console }

  init(_ workspace: TargetFile, _ options: ChangeOptions, beforehand: [String] = []) {
    self.workspace = workspace
    self.options = options
    self.beforehand = beforehand
  }

  /// The editor of the file; it does not use the daemon if `--no-reload` is given.
  var editor: SafeEditor { editor(stoppedBy: nil, notes: beforehand) }

  private func editor(stoppedBy signals: StopSignals?, notes: [String]) -> SafeEditor {
    var editOptions = EditOptions(
      reach: options.nodes.reach(for: console), forced: options.overridden.force,
      limit: options.proof.limit, isDryRun: options.dryRun || options.output != nil)
    editOptions.isLoaded = !options.noReload
    editOptions.confirmWithin = options.confirmWithin
    editOptions.leavesOthers = options.nodes.here
    editOptions.unifiesFiles = unifiesFiles
    return workspace.editor(
      editOptions, isConfirmed: options.yes, asksAtEachStep: options.oneStepAtATime,
      beforehand: notes, signals: signals)
  }

  /// Runs the change and prints the outcome; throws the exit code unless it succeeded.
  ///
  /// Findings name the lines of the file at `source`, or of the live file if `source` is nil. If a
  /// single reload can't make a change of the running cluster, it is made in steps, but only with
  /// `inSteps` or the option `--in-steps`.
  func run(
    _ content: EditRequest.Content, from source: String? = nil, inSteps: Bool = false
  ) throws {
    CommonSignalSetup.outliveTerminal()
    if options.output == "-", console.format == .json {
      throw ValidationError(
        "--output - prints the file, --format json does not; choose one of them")
    }
    if options.noReload, workspace.cluster != nil, workspace.store.backend.distributes {
      throw CommandError(
        .refused,
        "--no-reload is not possible here: Proxmox VE loads the file on every node by itself; to "
          + "write another file: --output FILE")
    }
    var request = EditRequest(content)
    request.versionRole = versionRole
    let kept = source.map { ["the new content is in \($0)"] } ?? []
    let signals = signals ?? StopSignals(workspace, finalLines: ["nothing was written"] + kept)
    let source = source ?? workspace.path
    if options.restart { return try changeAndRestart(request, source, inSteps: inSteps, signals) }
    try change(request, source, inSteps: inSteps, signals) { try console.printIfJSON($0) }
  }

  /// Makes a change and the restart that it needs, and prints one JSON value for both.
  private func changeAndRestart(
    _ request: EditRequest, _ source: String, inSteps: Bool, _ signals: StopSignals
  ) throws {
    var reporter = try JobReporter(options, workspace, signals: signals)
    var notes: [String] = []
    // Nothing may be written if the restart would be refused, so both are checked beforehand.
    let edit = try explainingErrors(of: editor.prepare(request), source)
    if edit.needsAllStopped {
      return try reporter.perform(
        .restart(with: request.content), asking: "Stop all nodes for this?")
    }
    if !edit.isUnchanged {
      notes = try reporter.check(.restart(after: edit)).notes.map { "then: \($0)" }
    }
    var runner = self
    runner.beforehand += notes
    var result: (any Encodable)?
    do {
      try runner.change(request, source, inSteps: inSteps, signals) { result = $0 }
    } catch {
      if let result { try console.printIfJSON(result) }
      throw error
    }
    guard let result else { return }

    let state =
      "the file is in place, but no node was restarted; to do that: "
      + "\(here: "corosync-edit restart --if-needed")"
    signals.mayEnd(saying: [state])
    reporter.stateIfRefused = state
    // The user has seen the notes, and so has agreed to the restart with the change.
    if !notes.isEmpty { reporter.asks = false }
    // Only now can the nodes tell which of them need a restart.
    let job = try reporter.prepare(.restart(onlyIfNeeded: true), asking: "Restart?")
    let outcome = try reporter.run(job)
    try console.printIfJSON(CombinedJSONObject(parts: [result, ["job": outcome] as JSONObject]))
    if job.hasWork { reporter.showText(outcome) }
  }

  /// Makes a change and prints its outcome as text; `report` gets the outcome for JSON.
  private func change(
    _ request: EditRequest, _ source: String, inSteps: Bool, _ signals: StopSignals,
    report: (any Encodable) throws -> Void
  ) throws {
    if let outcome = try followMovedNetwork(for: request, signals) {
      return try finish(outcome, source, report)
    }
    let editor = editor(stoppedBy: signals, notes: beforehand)
    let isInSteps =
      (inSteps || options.inSteps) && editor.cluster != nil && options.output == nil
    if isInSteps,
      let series = try explainingErrors(of: editor.runInSteps(request), source, inSteps: true)
    {
      if case .dryRun = series.ending { console.note(beforehand) }
      try report(series)
      return try SeriesRunner(workspace: workspace, editor: editor).show(series)
    }
    let outcome = try explainingErrors(of: editor.run(request), source)
    if outcome.result == .dryRun { console.note(beforehand) }
    try finish(outcome, source, report)
  }

  /// Repairs the cluster if its machines have lost the old addresses of ``movedLink``; else returns nil.
  private func followMovedNetwork(
    for request: EditRequest, _ signals: StopSignals
  ) throws -> EditOutcome? {
    guard let (link, addresses) = movedLink, options.output == nil else { return nil }
    // The notes are about a move in steps.
    let editor = editor(stoppedBy: signals, notes: [])
    return try explainingErrors(
      of: editor.followMovedNetwork(of: link, to: addresses, for: request), workspace.path)
  }

  /// Prints the outcome; throws the exit code unless the change succeeded.
  private func finish(
    _ outcome: EditOutcome, _ source: String, _ report: (any Encodable) throws -> Void
  ) throws {
    if let path = options.output {
      try NewFileWriter.write(
        outcome.edit.bytes, to: path, console, note: "; the live file is as it was",
        permissions: .init(rawValue: CModeT(outcome.edit.snapshot.status.permissions)))
    }
    try report(outcome)
    if console.format == .text, let path = options.output {
      // The file is not in place yet, so its warnings are shown now.
      let text = PreparedChangeText(edit: outcome.edit, path: path == "-" ? "<stdout>" : path)
      console.note(text.warnings + outcome.warnings.map { "warning: \($0)" })
    } else if console.format == .text {
      show(outcome, source)
    }
    try outcome.result.exitStatus.throwUnlessDone()
  }

  /// Runs `body`, which can fail before anything is written, and shows its error.
  func explainingErrors<Outcome>(
    of body: @autoclosure () throws(SafeEditError) -> Outcome, _ source: String,
    inSteps: Bool = false
  ) throws -> Outcome {
    do throws(SafeEditError) {
      return try body()
    } catch {
      if throwsStaleCandidates, case .staleCandidate = error { throw error }
      try show(error, source, inSteps: inSteps)
      throw error.exitStatus.code
    }
  }

  private func text(_ edit: PreparedEdit, _ source: String) -> PreparedChangeText {
    PreparedChangeText(edit: edit, path: source, isOwnText: source != workspace.path)
  }

  private func show(_ outcome: EditOutcome, _ source: String) {
    let text = text(outcome.edit, source)
    let ending = OutcomeText(
      outcome: outcome, path: workspace.path,
      reasonForNoCluster: options.noReload ? nil : workspace.reasonForNoCluster)
    // For every other outcome the differences were shown before the change was made.
    let isDryRun = outcome.result == .dryRun
    if isDryRun { console.output(text.difference + text.plan) }
    console.output(ending.memberLines)
    console.note(isDryRun ? text.warnings : text.warningsOnFile)
    let shown = isDryRun ? [] : outcome.edit.caveats
    console.note(outcome.warnings.filter { !shown.contains($0) }.map { "warning: \($0)" })
    if let id = outcome.entry, outcome.result.exitStatus != .done {
      console.note(
        "to see the change and the content from before: \(here: "corosync-edit history \(id.description)")"
      )
    }
    console.output(ending.summary)
    if !options.restart { console.note(ending.restartAdvice) }
    if options.nodes.reach(for: console) != nil {
      let away = ending.awayNodes
      console.note(ending.advice(for: away, editor.reports(of: away)))
    }
    if case .uncertain(let reasons) = outcome.result {
      console.complain(reasons.map { "error: \($0)" })
      console.complain(
        "to see every node: \(here: "corosync-edit status --all"); to try again: \(here: "corosync-edit recover")"
      )
    }
  }

  /// Shows an error.
  ///
  /// With `inSteps` the steps of the change are not offered, because they were shown before the
  /// question.
  func show(_ error: SafeEditError, _ source: String, inSteps: Bool = false) throws {
    if console.format == .json { try console.output(json: json(of: error)) }
    var advice = error.advice
    switch error {
    case .refused(let edit):
      console.complain(text(edit, source).objections)
      if let advice = adviceWithoutQuorum,
        edit.objections.hazards.contains(where: { $0.id == "quorum-lost" })
      {
        console.complain(advice)
      }
      if edit.needsAllStopped, edit.state != nil, edit.objections.findings.isEmpty {
        console.complain("to stop all nodes for the change, and start them again: add --restart")
      }
      // Steps are not offered if the new content has faults, because steps can't avoid these.
      let isOffered =
        !inSteps && edit.objections.findings.isEmpty && edit.plan.isImpossibleInOneReload
        && !edit.objections.hazards.hasWrongAddress
      let steps = isOffered ? PlanText(edit.plan, from: edit.live, to: edit.candidate).steps : []
      if !steps.isEmpty { console.complain(SeriesText.offer(steps, option: "--in-steps")) }
    case .staleCandidate(let base?, let live, _): console.showChanges(from: base, to: live.bytes)
    case .unfinished(let entry, let recovery):
      console.complain(recovery.result.reasons.map { "error: \($0)" })
      console.complain("change \(entry.id): \(recovery.explanation)")
    case .declined(let edit) where !console.isInteractive && !inSteps:
      let text = text(edit, source)
      console.complain(text.difference + text.plan + text.warnings)
      console.complain("error: \(Self.notConfirmed)")
      return
    case .declined:
      // The user answered "no", which is not shown as an error.
      console.complain("\(error)")
      return
    case .edit(.notWellFormed):
      let document = try workspace.configuration().document
      console.complain(FindingText(path: workspace.path, document: document).syntaxErrors)
      advice = ["to see what can be repaired: \(command: "corosync-edit lint \(workspace.path)")"]
    default: console.complain(error.details)
    }
    console.complain("error: \(error)")
    console.complain(advice)
  }

  private func json(of error: SafeEditError) -> JSONObject {
    switch error {
    case .refused(let edit): return JSONObject("refused", edit)
    case .declined(let edit):
      let reason = console.isInteractive ? error.description : Self.notConfirmed
      return JSONObject("declined", edit, reasons: [reason])
    default: return JSONObject(failed: workspace.path, error.objections + [error.description])
    }
  }

  private static let notConfirmed = "not confirmed; give --yes to write without being asked"
}

extension Console {
  func showChanges(from base: [UInt8], to live: [UInt8]) {
    complain("what was changed meanwhile:")
    complain(LineDifference(from: base, to: live).lines)
  }
}
