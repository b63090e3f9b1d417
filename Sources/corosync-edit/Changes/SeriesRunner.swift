import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// Runs changes in steps, and shows how far they got.
struct SeriesRunner {
  let workspace: Workspace
  let editor: SafeEditor
  let output: OutputOptions

  private var console: Console { output.console }

  /// Prints the result of a series; throws the exit code unless it succeeded.
  func finish(_ outcome: SeriesOutcome) throws {
    if output.format == .json { try console.output(json: outcome) }
    try show(outcome)
  }

  /// Continues an unfinished series or undoes it, without printing the result.
  func resume(
    _ series: ChangeSeries, _ direction: SeriesDirection
  ) throws -> SeriesOutcome {
    console.note("\"\(series.plan.purpose)\" was left unfinished")
    do throws(SafeEditError) {
      return try editor.resume(series, direction)
    } catch {
      try output.printFailure(workspace.path, [error.description])
      console.complain(SeriesText.explanation(of: error, workspace.path))
      console.complain(error.advice)
      throw error.exitStatus.code
    }
  }

  /// Shows the result of a series as text; throws the exit code unless it succeeded.
  func show(_ outcome: SeriesOutcome) throws {
    let text = SeriesText(
      outcome: outcome, path: workspace.path, forced: editor.options.forced)
    if output.format == .text {
      if case .dryRun = outcome.ending { showSteps(of: outcome.series, from: outcome.position) }
      if let last = outcome.lastStep {
        console.output(OutcomeText(outcome: last, path: workspace.path).memberLines)
      }
      console.output(text.summary)
    }
    // Only the warnings of the last step still apply.
    let warnings = outcome.warnings + (outcome.lastStep?.warnings ?? [])
    console.note(warnings.map { "warning: \($0)" })
    if case .stopped(let error) = outcome.ending {
      console.complain(SeriesText.explanation(of: error, workspace.path))
    } else if case .failed(let step) = outcome.ending, case .rolledBack = step.result {
      // The reasons were printed when the rollback began.
    } else {
      console.complain(outcome.reasons.map { "error: \($0)" })
    }
    console.complain(text.advice)
    if outcome.exitStatus != .done { throw outcome.exitStatus.code }
  }

  /// Shows the remaining steps, with the lines that each one changes.
  private func showSteps(of plan: ChangeSeries.Plan, from position: Int) {
    let contents = numbered(plan.contents, from: position)
    for (index, title) in plan.titles.enumerated().dropFirst(position) {
      console.output("step \(index + 1) of \(plan.titles.count): \(title)")
      let lines = LineDifference(from: contents[index], to: contents[index + 1]).lines
      console.output(lines.map { "  \($0)" })
    }
    console.output(
      "each step is loaded, and seen on every node with every link connected, before the next")
  }

  /// Returns the contents, in which each one after `position` has the next higher `config_version`.
  private func numbered(_ contents: [[UInt8]], from position: Int) -> [[UInt8]] {
    let documents = contents.map { Document($0, release: workspace.release) }
    guard let version = Configuration(documents[position]).totem.configVersion?.value,
      version <= UInt64.max - UInt64(contents.count)
    else { return contents }
    return documents.enumerated().map { index, document in
      guard index > position else { return document.bytes }
      let raise = SetConfigVersion(version + UInt64(index - position))
      return (try? raise.apply(to: document).bytes) ?? document.bytes
    }
  }
}

struct SeriesText {
  /// The steps of a change, shown before it begins.
  static func steps(_ titles: [String]) -> [String] {
    ["in \(counted(titles.count, "step")), each loaded and proved on every node before the next:"]
      + numbered(titles)
  }

  /// The lines that offer to make a refused change in steps; `option` is the option that asks for
  /// steps.
  static func offer(_ titles: [String], option: String? = nil) -> [String] {
    let way = option.map { "add \($0) to make this change" } ?? "possible"
    return ["\(way) in \(counted(titles.count, "step")), each proved before the next:"]
      + numbered(titles)
  }

  private static func numbered(_ titles: [String]) -> [String] {
    titles.enumerated().map { "  \($0 + 1). \($1)" }
  }

  static func heading(_ step: SeriesStep) -> String {
    let what = step.isUndone ? "undoing" : "step"
    return "\(what) \(step.number) of \(step.count): \(step.title)"
  }

  let outcome: SeriesOutcome
  let path: String

  /// The checks that the user overrides, and has to override again to continue.
  var forced: Set<String> = []

  private var count: Int { outcome.series.titles.count }

  var summary: String {
    switch outcome.ending {
    case .completed where outcome.position == count: "done: \(count) of \(counted(count, "step"))"
    case .completed: "done: all steps are undone"
    case .unconfirmed: "rolled back: nobody confirmed it in time, and all steps are undone"
    case .dropped: "\(positionText); the other steps are dropped"
    case .dryRun: "dry run: nothing was written"
    case .paused, .stopped: "stopped: \(positionText)"
    case .failed(let step): "\(Self.word(for: step.result)): \(positionText)"
    case .overtaken:
      "someone else changed \(path) since; their content stays, and the other steps are dropped"
    }
  }

  private static func word(for result: EditOutcome.Result) -> String {
    if case .rolledBack = result { "the step was rolled back" } else { "the outcome is uncertain" }
  }

  private var positionText: String { Self.positionText(outcome.position, of: count, path) }

  private static func positionText(_ position: Int, of count: Int, _ path: String) -> String {
    position == 0
      ? "no step is made, and \(path) is as it was"
      : "step \(position) of \(count) is made"
        + (position == count ? "" : ", and the cluster runs it")
  }

  /// The message if the program ends before a step.
  static func finalLines(before step: SeriesStep, _ path: String) -> [String] {
    let position = step.isUndone ? step.number : step.number - 1
    return ["stopped: \(positionText(position, of: step.count, path))"] + advice
  }

  var advice: [String] {
    switch outcome.ending {
    case .completed, .unconfirmed, .dryRun, .dropped, .overtaken: []
    case .stopped(let error): Self.advice(overriding: forced.union(error.forcible))
    case .paused, .failed: Self.advice(overriding: forced)
    }
  }

  static let advice = advice(overriding: [])

  /// The commands to type next, with the checks that they have to override.
  private static func advice(overriding checks: Set<String>) -> [String] {
    let force = checks.sorted().flatMap { ["--force", $0] }
    let recover: ShellCommand = "corosync-edit recover"
    return [
      "to go on: \(here: recover.appending(force))",
      "to go back: \(here: recover.appending(["--back"] + force))",
      "to leave it as it is: \(here: recover.appending(["--keep"]))",
    ]
  }

  /// The reason why a step could not begin, with all objections.
  static func explanation(of error: SafeEditError, _ path: String) -> [String] {
    let details =
      switch error {
      case .refused(let edit): EditText(edit: edit, path: path).objections
      case .unfinished(_, let recovery): recovery.result.reasons.map { "error: \($0)" }
      default: error.details
      }
    return details + ["error: \(error)"]
  }

}

extension SafeEditError {
  /// The names of the failed cluster checks; empty unless `--force` can override all objections and
  /// they all come from these checks.
  fileprivate var forcible: [String] {
    guard case .refused(let edit) = self, edit.objections.findings.isEmpty,
      edit.objections.hazards.isEmpty, edit.objections.preflight.allSatisfy(\.isForcible)
    else { return [] }
    return edit.objections.preflight.map(\.check.rawValue)
  }
}
