import CorosyncSafeEdit
import Synchronization

/// Shows the steps and stages of a change.
///
/// On a terminal they share one line, which disappears. Elsewhere, and with `--verbose`, each step
/// gets a line of its own, as a log needs it.
final class StepProgress: Sendable {
  private struct State {
    /// The heading of the current step; nil before the first one.
    var heading: String?
    var skipped = SkippedSteps()
  }

  private let console: Console
  private let state = Mutex(State())

  init(_ console: Console) { self.console = console }

  func begin(_ step: SeriesStep) {
    let heading = SeriesText.heading(step)
    let skipped = state.withLock { state in
      state.heading = heading
      return state.skipped.lines(before: step.number, of: step.titles)
    }
    if let reason = step.reasonsForRetry.first { console.note("trying again after: \(reason)") }
    // A rollback stays on the screen, because something has gone wrong.
    if step.isUndone { return console.note(heading) }
    if isTransient { return console.progress(heading) }
    console.note(skipped + [heading])
  }

  /// Ends a job whose steps are all done.
  func finish(steps titles: [String]) {
    let skipped = state.withLock { $0.skipped.lines(before: titles.count + 1, of: titles) }
    if !isTransient { console.note(skipped) }
  }

  private var isTransient: Bool { console.showsProgress && !console.isVerbose }

  /// Shows a stage of the current step.
  func stage(_ text: String) {
    guard !console.isVerbose, let heading = state.withLock({ $0.heading }) else {
      return console.stage(text)
    }
    console.progress("\(heading): \(text)")
  }
}

/// Finds the steps that had nothing to do, which are not announced and would leave gaps in a log.
struct SkippedSteps {
  /// The number of the latest step, by the titles of all steps: a step of a job can have steps too.
  private var latest: [[String]: Int] = [:]

  /// Returns a line for each step between the latest one and step `number`.
  mutating func lines(before number: Int, of titles: [String]) -> [String] {
    let previous = latest.updateValue(number, forKey: titles) ?? 0
    return stride(from: previous + 1, to: number, by: 1).map { skipped in
      "step \(skipped) of \(titles.count): \(titles[skipped - 1]) (already done)"
    }
  }
}
