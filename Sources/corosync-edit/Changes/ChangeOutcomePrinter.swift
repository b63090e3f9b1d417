import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

/// Prints the result of a command that changes a file.
struct ChangeOutcomePrinter: Sendable {
  /// The last words if the program ends between a change and its restart.
  static var stateBeforeRestart: String {
    "the file is in place, but no node was restarted; to do that: "
      + "\(here: "corosync-edit restart --if-needed")"
  }

  let target: TargetFile
  let options: ChangeOptions
  let editor: SafeEditor

  /// The file whose lines the findings name.
  let source: String

  /// The notes that come before the question, which a dry run does not ask.
  let beforehand: [String]

  /// The network to which a link is moved; nil if none was given.
  let network: IPNetwork?

  private var console: Console { target.console }

  /// Prints an outcome, in JSON as one value; throws the exit code unless it is a success.
  func show(_ outcome: ChangeOutcome) throws {
    if let file = outcome.file {
      if file.showsNotesOfDryRun {
        // A restart that was tried has printed its own notes.
        let restartNotes = outcome.restart == nil ? file.checkedEdit?.restartNotes ?? [] : []
        console.note(beforehand + restartNotes)
      }
      if let path = options.output, case .single(let change) = file {
        return try write(change, to: path)
      }
      let wasShownBeforeRestart = outcome.restart != nil && !options.dryRun
      if !wasShownBeforeRestart { showText(file) }
      if outcome.restart == nil { try console.printIfJSON(file) }
      try file.exitStatus.throwUnlessDone()
    }
    if let restart = outcome.restart { try show(restart, after: outcome.file) }
  }

  /// Prints the outcome for people; if the output is JSON, only the errors and advice of a series.
  func showText(_ file: FileOutcome) {
    switch file {
    case .single(let outcome): if console.format == .text { show(outcome) }
    case .series(let outcome):
      if case .dryRun = outcome.ending, let edit = outcome.checkedEdit, console.format == .text {
        let text = text(of: edit)
        console.output(text.previewOfMove(withLines: false))
        console.note(text.warnings)
      }
      SeriesRunner(target: target, editor: editor).show(outcome, network: network)
    }
  }

  private func show(_ restart: ChangeOutcome.Restart, after file: FileOutcome?) throws {
    var printer = JobPrinter(path: target.path, console: console)
    if file != nil, !options.dryRun { printer.stateIfRefused = Self.stateBeforeRestart }
    switch restart {
    case .refused(let error):
      // If corosync is still stopped, that is the reason, and has an exit code of its own.
      if target.cluster == nil { try TargetFile(target.files, console).requireAllNodes() }
      try printer.refuse(error)
    case .declined: try printer.decline()
    case .ran(let job):
      guard let file, job.exitStatus == .done else {
        try printer.show(job)
        return try job.exitStatus.throwUnlessDone()
      }
      try console.printIfJSON(CombinedJSONObject(parts: [file, ["job": job] as JSONObject]))
      if job.result != .unchanged { printer.showText(job) }
    }
  }

  /// Writes the new content to the file of `--output`.
  private func write(_ outcome: EditOutcome, to path: String) throws {
    try NewFileWriter.write(
      outcome.edit.bytes, to: path, console, note: "; the live file is unchanged",
      permissions: .init(rawValue: CModeT(outcome.edit.snapshot.status.permissions)))
    try console.printIfJSON(outcome)
    guard console.format == .text else { return }
    // The file is not in place yet, so its warnings are shown now.
    let text = PreparedChangeText(edit: outcome.edit, path: path == "-" ? "<stdout>" : path)
    console.note(text.warnings + outcome.warnings.map { "warning: \($0)" })
  }

  private func text(of edit: PreparedEdit) -> PreparedChangeText {
    PreparedChangeText(edit: edit, path: source, isOwnText: source != target.path)
  }

  private func show(_ outcome: EditOutcome) {
    let text = text(of: outcome.edit)
    let ending = OutcomeText(
      outcome: outcome, path: target.path,
      reasonForNoCluster: options.noReload ? nil : target.reasonForNoCluster)
    // For every other outcome the differences were shown before the change was made.
    let isDryRun = outcome.result == .dryRun
    if isDryRun { console.note(outcome.edit.linesAboutReplacedEdits) }
    if isDryRun { console.output(text.preview(withLines: true)) }
    console.complain(ending.failureLines)
    // After a loss of quorum, that it is back matters most.
    let startsWithSummary = outcome.quorumChange == .restored
    if startsWithSummary { console.output(ending.summary) }
    console.output(ending.memberLines(evenIfHealthy: console.isVerbose))
    let wasAsked = !options.yes && outcome.result != .unchanged
    if isDryRun {
      console.note(text.warnings)
    } else if !wasAsked {
      console.note(text.warningsOnFile)
    }
    let shown =
      outcome.edit.rebuildWarnings
      + (isDryRun ? [] : outcome.edit.warningsOfChecks + outcome.edit.delivery.warnings)
    console.note(outcome.warnings.filter { !shown.contains($0) }.map { "warning: \($0)" })
    if !startsWithSummary { console.output(ending.summary) }
    if !options.restart { console.note(ending.restartAdvice) }
    if options.nodes.reach(for: console) != nil {
      let away = ending.awayNodes
      console.note(ending.advice(for: away, editor.reports(of: away)))
    }
    console.complain(ending.nextStep)
  }
}

extension FileOutcome {
  fileprivate var exitStatus: ExitStatus {
    switch self {
    case .single(let outcome): outcome.result.exitStatus
    case .series(let outcome): outcome.exitStatus
    }
  }

  /// The change as it was checked; nil for a series that was continued.
  var checkedEdit: PreparedEdit? {
    switch self {
    case .single(let outcome): outcome.edit
    case .series(let outcome): outcome.checkedEdit
    }
  }

  fileprivate var showsNotesOfDryRun: Bool {
    switch self {
    case .single(let outcome): outcome.result == .dryRun && !outcome.edit.delivery.stopsAllNodes
    case .series(let outcome): if case .dryRun = outcome.ending { true } else { false }
    }
  }
}
