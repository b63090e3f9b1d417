import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore
import Dispatch
import Synchronization

/// Shows the steps and stages of a change.
///
/// On a terminal, a finished step stays as one line with its seconds, and the live line is below it.
/// Elsewhere, and with `--verbose`, a step gets a line when it begins and one when it ends.
final class StepProgress: Sendable {
  private struct RunningStep {
    var heading: StepHeading
    let start: Duration

    /// True if its failure is shown, and its rollback is running.
    var hasFailed = false

    /// What the step is doing or waiting for; nil until that is reported.
    var stage: String?
  }

  private struct State {
    /// The step in progress; nil outside of steps.
    ///
    /// The steps within a step of a job count as its stages.
    var running: RunningStep?
    var skipped = SkippedSteps()

    /// True once the timer that redraws the live line every second was started.
    var isTicking = false
  }

  private let console: Console
  private let clock = Invocation.machine.clock
  private let state = Mutex(State())

  init(_ console: Console) { self.console = console }

  /// True if a running step is shown only on the live line, which is overwritten.
  private var usesOnlyLiveLine: Bool { console.showsProgress && !console.isVerbose }

  /// Takes the steps of a plan, to tell of those that turn out to have nothing to do.
  func expect(_ steps: ShownPlan.Steps) {
    if !steps.list.isEmpty { state.withLock { $0.skipped = SkippedSteps(of: steps) } }
  }

  func begin(_ step: SeriesStep) {
    let heading = StepHeading(step)
    if let reason = step.reasonsForRetry.first { console.note("trying again after: \(reason)") }
    // A step within a step of a job is shown as a stage of the outer step.
    if step.isPartOfJob {
      if usesOnlyLiveLine { showOnLiveLine(step.title) } else { console.note(heading.description) }
      return
    }
    let running = RunningStep(heading: heading, start: clock.uptime())
    show(skipped: state.withLock { $0.skipped.steps(before: heading) })
    state.withLock { $0.running = running }
    if console.showsProgress {
      LongWaitNotice.show { [self] names in
        let isWithdrawn = names.isEmpty
        if isWithdrawn { ProgressLine.end() } else { showOnLiveLine(Console.waitText(for: names)) }
      }
    }
    guard usesOnlyLiveLine else { return console.note(heading.description) }
    console.progress(liveLine(of: running))
    startTicking()
  }

  func end(_ step: SeriesStep, succeeded: Bool) {
    guard !step.isPartOfJob, let running = state.withLock({ $0.running.take() }) else { return }
    show(result: succeeded ? Self.success(of: step) : "failed", of: running)
  }

  /// Shows that the current step has failed; the next result is that of its rollback.
  func fail() {
    let now = clock.uptime()
    let failed = state.withLock { state -> RunningStep? in
      guard let running = state.running, !running.hasFailed else { return nil }
      state.running = RunningStep(heading: running.heading, start: now, hasFailed: true)
      return running
    }
    if let failed { show(result: "failed", of: failed) }
  }

  /// Ends a step that has failed, and whose rollback has succeeded.
  func endRollback(of step: SeriesStep) {
    guard !step.isPartOfJob, let running = state.withLock({ $0.running.take() }) else { return }
    show(result: running.hasFailed ? "ok" : "failed", of: running)
  }

  private func show(result: String, of step: RunningStep) {
    let result = "\(result), \(elapsed(since: step.start))"
    console.note(usesOnlyLiveLine ? step.heading.line(with: result) : "  \(result)")
  }

  private static func success(of step: SeriesStep) -> String {
    if step.machinesLeftOut.isEmpty { return "ok" }
    return "ok except on \(list(step.machinesLeftOut.map { escaped($0) }))"
  }

  /// Shows the following stages as those of the rollback of the current step, if there is one.
  func beginRollback() { state.withLock { $0.running?.heading.isUndone = true } }

  /// Ends a job whose steps are all done.
  func finish(stepCount: Int) {
    show(skipped: state.withLock { $0.skipped.remainingSteps(of: stepCount) })
  }

  private func show(skipped steps: [StepHeading]) {
    let state = "nothing to do"
    console.note(steps.map { usesOnlyLiveLine ? $0.line(with: state) : "\($0) (\(state))" })
  }

  /// Shows a stage of the current step; with `--verbose` as a line that stays.
  func stage(_ text: String) { console.isVerbose ? console.note(text) : showOnLiveLine(text) }

  // MARK: The live line

  private func showOnLiveLine(_ stage: String) {
    guard console.showsProgress else { return }
    let running = state.withLock { state in
      state.running?.stage = stage
      return state.running
    }
    console.progress(running.map(liveLine) ?? stage)
  }

  private func liveLine(of step: RunningStep) -> String {
    let state = [step.stage, elapsed(since: step.start)].compactMap(\.self).joined(separator: ", ")
    return step.heading.line(with: state, width: console.progressWidth)
  }

  /// The time since `start`, rounded to whole seconds.
  private func elapsed(since start: Duration) -> String {
    "\((clock.uptime() - start + .milliseconds(500)).components.seconds) s"
  }

  private func startTicking() {
    let wasTicking = state.withLock { exchange(&$0.isTicking, with: true) }
    if !wasTicking { tick() }
  }

  /// Counts the seconds on the live line, for as long as the program runs.
  private func tick() {
    DispatchQueue.global().asyncAfter(deadline: .now() + 1) { [self] in
      if let running = state.withLock({ $0.running }) {
        console.refreshProgress(liveLine(of: running))
      }
      tick()
    }
  }
}
