import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

/// Prints the result of a command that changes a file.
struct ChangeOutcomePrinter: Sendable {
  /// Returns the last words if the program ends between a change and its restart.
  static func stateBeforeRestart(after file: FileOutcome) -> String {
    if let edit = file.edit, edit.addsDevice, let host = edit.candidate.quorum.device?.net.host {
      return "the file is in place, but corosync-qdevice was not started; to do that: "
        + "\(here: "corosync-edit qdevice setup \(host.withoutSecret)")"
    }
    return "the file is in place, but no node was restarted; to do that: "
      + "\(here: "corosync-edit restart --if-needed")"
  }

  private static let stateAfterRestoredFiles =
    "the files on disk were reset to the running configuration, but the change was not made"

  let target: TargetFile
  let options: ChangeOptions
  let editor: SafeEditor

  let composer: PlanComposer

  /// The network to which a link is moved; nil if none was given.
  let network: IPNetwork?

  private var console: Console { target.console }
  private var screen: PlanScreen { target.screen }

  /// Prints an outcome, in JSON as one value; throws the exit code unless it is a success.
  func show(_ outcome: ChangeOutcome) throws {
    // The text of the file has the warnings, unless it was printed before a restart.
    defer { screen.show(outcome.suppliedNodes, withWarnings: outcome.restart != nil) }
    if let file = outcome.file {
      if let path = options.output, case .single(let change) = file {
        return try write(change, to: path)
      }
      if needsText(file, before: outcome.restart) { showText(file) }
      // With a restart, the JSON is printed together with the result of the restart.
      if outcome.restart == nil { try screen.printIfJSON(file, warnings: file.warnings) }
      try file.exitStatus.throwUnlessDone()
    }
    if let restart = outcome.restart { try show(restart, of: outcome) }
  }

  /// True if the outcome of the file still has to be printed as text.
  private func needsText(_ file: FileOutcome, before restart: ChangeOutcome.Restart?) -> Bool {
    guard let restart else { return true }
    let wasShownBeforeRestart = !options.dryRun && !file.isUnchanged
    if wasShownBeforeRestart { return false }
    // The result of the restart says it all, unless the restart had nothing to do.
    guard case .ran(let job) = restart else { return false }
    return job.result == .unchanged
  }

  /// Prints the result of a change that a restart will follow, unless nothing was changed.
  func showBeforeRestart(_ file: FileOutcome) { if !file.isUnchanged { showText(file) } }

  /// Prints the outcome for people; if the output is JSON, only the errors and advice of a series.
  private func showText(_ file: FileOutcome) {
    switch file {
    case .single(let outcome):
      if console.format == .text { show(outcome) }
    case .series(let outcome):
      SeriesOutcomePrinter(target: target, editor: editor, advisesRestart: !options.restart)
        .show(outcome, network: network)
    }
  }

  private func show(_ restart: ChangeOutcome.Restart, of outcome: ChangeOutcome) throws {
    let file = outcome.file
    var printer = JobPrinter(path: target.path, screen: screen)
    if let file, !options.dryRun { printer.stateIfRefused = Self.stateBeforeRestart(after: file) }
    if outcome.hasRestoredFiles { printer.stateIfRefused = Self.stateAfterRestoredFiles }
    switch restart {
    case .refused(let error):
      // corosync did not run when the command began. If a fresh look finds it still stopped, this
      // throws that as the reason, with an exit code of its own.
      if target.cluster == nil { try TargetFile(target.files, console).requireAllNodes() }
      try printer.refuse(error)
    case .declined: try printer.decline()
    case .ran(let job):
      // A restart alone, or one that has failed, is reported like any other job.
      guard let file, job.exitStatus == .done else {
        try printer.show(job)
        return try job.exitStatus.throwUnlessDone()
      }
      try screen.printIfJSON(
        CombinedJSONObject(parts: [file, ["job": job] as JSONObject]), warnings: file.warnings)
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
    var composer = PlanComposer()
    composer.outputPath = path == "-" ? "<stdout>" : path
    composer.onlyPrints = path == "-"
    composer.additions = self.composer.additions
    var plan = composer.plan(of: outcome.edit)
    plan.afterwards = []
    if outcome.edit.takesLinkSteps {
      let command: ShellCommand = "corosync-edit apply \(path == "-" ? "FILE" : path) --in-steps"
      plan.notes.append(
        "a single reload can't load this file; to put it in place: \(here: command)")
    }
    console.note(PlanLayout(plan: plan).remarks.joined().map(\.text))
  }

  private func show(_ outcome: EditOutcome) {
    // An unchanged file has no plan, but the command's own effects on daemons must be shown.
    if outcome.result == .unchanged, !composer.additions.daemons.isEmpty {
      screen.show(composer.additions)
    }
    let ending = OutcomeText(
      outcome: outcome, path: target.path,
      reasonForNoCluster: options.noReload ? nil : target.reasonForNoCluster)
    console.complain(ending.failureLines)
    // After a loss of quorum, that it is back matters most.
    let startsWithSummary = outcome.quorumChange == .restored
    if startsWithSummary { console.output(ending.summary) }
    console.output(ending.memberLines(evenIfHealthy: console.isVerbose))
    if outcome.result == .unchanged { console.note(remarksOnUnchangedFile(outcome.edit)) }
    screen.warn(outcome.warnings)
    if !startsWithSummary { console.output(ending.summary) }
    if !options.restart { console.note(ending.pendingRestart.advice) }
    console.note(leftToDo: FileOutcome.single(outcome).tasksAfterFailure)
    console.complain(ending.nextStep + editor.adviceOnHold(after: outcome))
  }

  /// Returns the lines about the findings of a file for which no plan was shown.
  private func remarksOnUnchangedFile(_ edit: PreparedEdit) -> [String] {
    PlanLayout(plan: composer.findings(in: edit)).remarks.joined().map(\.text)
  }
}

extension PlanScreen {
  /// Prints which stopped nodes have got the members' file, and what the others need.
  func show(_ supplied: SuppliedNodes, withWarnings: Bool = true) {
    if let summary = supplied.summary, console.format == .text { console.output(summary) }
    if withWarnings { warn(supplied.warnings) }
  }
}

extension FileOutcome {
  fileprivate var exitStatus: ExitStatus {
    switch self {
    case .single(let outcome): outcome.exitStatus
    case .series(let outcome): outcome.exitStatus
    }
  }

  /// The warnings that the JSON of the outcome has.
  var warnings: [String] {
    switch self {
    case .single(let outcome): outcome.warnings
    case .series(let outcome): outcome.warningsOfAllSteps
    }
  }

  fileprivate var isUnchanged: Bool {
    if case .single(let outcome) = self { outcome.result == .unchanged } else { false }
  }
}
