import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit
import Synchronization

/// Shows the steps and stages of a change.
///
/// On a terminal they share one line, which disappears. Elsewhere, and with `--verbose`, each step
/// gets a line of its own, as a log needs it.
final class StepProgress: Sendable {
  private struct State {
    /// The heading of the current step; nil outside of steps.
    var heading: StepHeading?

    /// The heading of the latest step that is not a part of another one.
    var outerHeading: StepHeading?
    var skipped = SkippedSteps()

    /// Makes a step the current one, and returns its heading.
    mutating func enter(_ step: SeriesStep) -> StepHeading {
      if !step.isPartOfJob { outerHeading = StepHeading(step) }
      let part = step.isPartOfJob ? outerHeading?.part(step) : nil
      let current = part ?? StepHeading(step)
      heading = current
      return current
    }
  }

  private let console: Console
  private let state = Mutex(State())

  init(_ console: Console) { self.console = console }

  func begin(_ step: SeriesStep) {
    let (heading, skipped) = state.withLock { state in
      (state.enter(step), state.skipped.lines(before: step.number, of: step.titles))
    }
    if console.showsProgress {
      LongWaitNotice.show { [self] names in showOnProgressLine(Console.waitText(for: names)) }
    }
    if let reason = step.reasonsForRetry.first { console.note("trying again after: \(reason)") }
    // A rollback stays on the screen, because something has gone wrong.
    if step.isUndone { return console.note(SeriesText.heading(step)) }
    // So do the steps that are skipped, which would otherwise be a gap in the numbers.
    console.note(skipped)
    if isTransient { return console.progress(heading.description) }
    console.note(SeriesText.heading(step))
  }

  /// Shows the following stages as those of the rollback of the current step, if there is one.
  func beginRollback() { state.withLock { $0.heading?.isUndone = true } }

  /// Shows the following stages without a step.
  func end() { state.withLock { $0.heading = nil } }

  /// Ends a job whose steps are all done.
  func finish(steps titles: [String]) {
    end()
    let skipped = state.withLock { $0.skipped.lines(before: titles.count + 1, of: titles) }
    if !isTransient { console.note(skipped) }
  }

  private var isTransient: Bool { console.showsProgress && !console.isVerbose }

  /// Shows a stage of the current step; with `--verbose` as a line that stays.
  func stage(_ text: String) { console.isVerbose ? console.note(text) : showOnProgressLine(text) }

  private func showOnProgressLine(_ stage: String) {
    let heading = state.withLock { $0.heading }
    console.progress(heading?.line(with: stage, width: console.progressWidth) ?? stage)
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
