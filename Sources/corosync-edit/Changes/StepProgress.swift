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

    /// The number of the latest step, by the number of steps: a step of a job can have steps too.
    var latest: [Int: Int] = [:]
  }

  private let console: Console
  private let state = Mutex(State())

  init(_ console: Console) { self.console = console }

  func begin(_ step: SeriesStep) {
    let heading = SeriesText.heading(step)
    let previous = state.withLock { state in
      state.heading = heading
      return state.latest.updateValue(step.number, forKey: step.count) ?? 0
    }
    // A rollback stays on the screen, because something has gone wrong.
    if step.isUndone { return console.note(heading) }
    if console.showsProgress, !console.isVerbose { return console.progress(heading) }
    // Steps that have nothing to do are not announced, and would leave gaps in the numbers.
    for number in stride(from: previous + 1, to: step.number, by: 1) {
      console.note("step \(number) of \(step.count): already done")
    }
    console.note(heading)
  }

  /// Shows a stage of the current step.
  func stage(_ text: String) {
    guard !console.isVerbose, let heading = state.withLock({ $0.heading }) else {
      return console.stage(text)
    }
    console.progress("\(heading): \(text)")
  }
}
