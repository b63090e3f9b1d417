import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// Prints the refusal of a job, or its result.
struct JobPrinter {
  let path: String
  let screen: PlanScreen

  /// The last words if the job does not begin; nil to say that nothing was changed.
  var stateIfRefused: String?

  var console: Console { screen.console }

  /// Ends the command because the user has not agreed.
  func decline() throws -> Never {
    if console.isInteractive {
      throw CommandError(.refused, stateIfRefused ?? "nothing was changed")
    }
    try screen.printIfJSON(JSONObject(failed: path, [console.inabilityToAsk.description]))
    throw console.inabilityToAsk
  }

  /// Ends the command because the job is refused.
  func refuse(_ error: SafeEditError) throws -> Never {
    try refuse(error, saying: error.lines(for: path, state: stateIfRefused))
  }

  /// Ends the command because a step of a job is refused, after which the job was rolled back.
  func refuse(_ error: SafeEditError, after outcome: JobOutcome) throws -> Never {
    guard outcome.hasMadeSteps else { try refuse(error) }
    screen.warn(outcome.warnings)
    // The step was refused in a state that the job has made, so an override is no advice for a
    // new attempt.
    let objections = error.hasObjections ? error.reasons.map(\.withoutOverride) : nil
    let shown = objections.map(SafeEditError.objected) ?? error
    try refuse(error, saying: shown.linesOfLaterStep(for: path) + [outcome.summary])
  }

  private func refuse(_ error: SafeEditError, saying lines: [String]) throws -> Never {
    if case .refused(let edit) = error {
      try console.printIfJSON(JSONObject(refused: edit))
    } else {
      try console.printIfJSON(JSONObject(failed: path, error.reasons.map(\.description)))
    }
    console.complain(lines)
    // A job is more than its file, so copying that by hand does not help.
    if case .unreachable = error {} else { console.complain(error.advice) }
    throw error.exitStatus.code
  }

  /// Prints a result; in JSON, `more` adds fields to it or replaces them.
  func show(_ outcome: JobOutcome, adding more: [any Encodable] = []) throws {
    try screen.printIfJSON(
      CombinedJSONObject(parts: [outcome] + more), warnings: outcome.warnings.map(\.description))
    showText(outcome)
  }

  /// Prints a result for people; if the output is JSON, only its errors and advice.
  func showText(_ outcome: JobOutcome) {
    // A new attempt has checks of its own, but an unfinished job can override the one that stops it.
    let isOver = outcome.result == .rolledBack
    console.complain(
      isOver ? outcome.reasons.flatMap(\.linesWithoutOverride) : outcome.reasons.lines)
    if console.format == .text { console.output(Self.steps(of: outcome) + [outcome.summary]) }
    screen.warn(outcome.warnings)
    console.complain(outcome.advice)
  }

  /// Returns the state of each step if the job was left unfinished; otherwise nothing.
  private static func steps(of outcome: JobOutcome) -> [String] {
    guard outcome.result == .uncertain || outcome.result == .closed else { return [] }
    return outcome.steps.enumerated().map { index, step in
      let state =
        switch step.isDone {
        case true?: "done"
        case false?: "not done"
        case nil: "unknown"
        }
      return "step \(index + 1) of \(outcome.steps.count): \(step.title) (\(state))"
    }
  }
}
