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
      return state.skipped.lines(before: step.number, of: step.count)
    }
    // A rollback stays on the screen, because something has gone wrong.
    if step.isUndone { return console.note(heading) }
    if isTransient { return console.progress(heading) }
    console.note(skipped + [heading])
  }

  /// Ends a job whose steps are all done.
  func finish(steps count: Int) {
    let skipped = state.withLock { $0.skipped.lines(before: count + 1, of: count) }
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
  /// The number of the latest step, by the number of steps: a step of a job can have steps too.
  private var latest: [Int: Int] = [:]

  /// Returns a line for each step between the latest one and step `number`.
  mutating func lines(before number: Int, of count: Int) -> [String] {
    let previous = latest.updateValue(number, forKey: count) ?? 0
    return stride(from: previous + 1, to: number, by: 1).map {
      "step \($0) of \(count): already done"
    }
  }
}
