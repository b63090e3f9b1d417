import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import Synchronization

/// Handles SIGINT and SIGTERM while a live file is changed.
///
/// As long as the program has written nothing, a signal ends it at once. After that the first
/// signal undoes the change, and a second one ends the program and leaves everything as it is.
final class StopSignals: StopSignalHandler {
  private struct State {
    /// The message if a signal ends the program at once; `status` is the exit status in that case.
    var finalLines: @Sendable () -> [String]
    var status: ExitStatus

    /// True while a signal has to undo the change; false while it can end the program at once.
    var isWriting = false

    /// True if the change is a step of a series whose earlier steps stay after a signal.
    var pausesSeries = false

    /// True from the moment at which the last step of a series waits for a confirmation.
    var awaitsConfirmation = false

    /// The reason to undo the change; nil before the first signal.
    var reason: String?
  }

  private let state: Mutex<State>
  private let console: Console

  /// What the first signal leads to, once the program writes.
  private let consequence: String

  /// Describes the state of the file if the program ends in the middle of a change.
  private let fileState: @Sendable () -> [String]

  /// Handles the signals from now on, for as long as the program runs.
  ///
  /// If a signal arrives before anything is written, the program prints `finalLines` and exits with
  /// `status`.
  convenience init(_ target: TargetFile, finalLines: [String], status: ExitStatus = .refused) {
    let store = target.store
    let path = target.path
    let release = target.release
    let state = State(finalLines: { finalLines }, status: status)
    self.init(target.console, state, consequence: "an unverified change is rolled back") {
      let bytes = try? store.read().bytes
      let live = bytes.map { Configuration(Document($0, release: release)) }
      let version = live?.totem.configVersion.map { String($0.value) } ?? "unknown"
      return [
        "error: aborted: \(path) has config_version \(version), and it is not known if the cluster "
          + "runs it",
        "to see what it runs: \(here: "corosync-edit status")",
        "to finish the change, with any remaining steps: \(here: "corosync-edit recover")",
        "to roll back the steps of a multi-step change: \(here: "corosync-edit recover --back")",
      ]
    }
  }

  /// Handles the signals during a job.
  convenience init(ofJob console: Console) {
    let state = State(finalLines: { ["nothing was changed"] }, status: .refused)
    // A repair, and a job past its point of no return, are finished despite the signal, because
    // stopping them would leave nodes down.
    self.init(console, state, consequence: "the job is rolled back if possible, or else finished") {
      ["error: aborted: the job is not finished; to finish it, run the same command again"]
    }
  }

  private init(
    _ console: Console, _ state: State, consequence: String,
    fileState: @escaping @Sendable () -> [String]
  ) {
    self.consequence = consequence
    self.state = Mutex(state)
    self.console = console
    self.fileState = fileState
    Invocation.current.sendStopSignals(to: self)
  }

  /// The reason to undo the change; nil if there was no signal.
  var reason: String? { state.withLock { $0.reason } }

  /// True if a signal stops a series at its last verified step.
  var pausesSeries: Bool { state.withLock { $0.pausesSeries } }

  /// Makes later signals undo the change instead of ending the program.
  func willWrite() { state.withLock { $0.isWriting = true } }

  /// Makes a later signal roll back all steps of a series, as the lack of a confirmation would.
  func willAwaitConfirmation() { state.withLock { $0.awaitsConfirmation = true } }

  /// Makes later signals end the program at once, with this message and status.
  ///
  /// Without `finalLines`, the earlier message and status stay.
  func mayEnd(saying finalLines: [String]? = nil, _ status: ExitStatus = .refused) {
    state.withLock { state in
      state.isWriting = false
      guard let finalLines else { return }
      state.finalLines = { finalLines }
      state.status = status
      state.pausesSeries = false
    }
  }

  /// Makes later signals end the program at once, until it writes the step of a series.
  func mayEnd(before step: SeriesStep, saying finalLines: @escaping @Sendable () -> [String]) {
    state.withLock { state in
      state.isWriting = false
      state.finalLines = finalLines
      state.status = .refused
      state.pausesSeries = step.canPause
    }
  }

  private static var linesOfBackgroundRollback: [String] {
    [
      "error: aborted: the nodes roll back the remaining steps in the background",
      "to see if they have finished: \(here: "corosync-edit status")",
    ]
  }

  /// Handles a signal; the lock is held to the end, so that nothing is written meanwhile.
  func handle(signal name: String) {
    state.withLock { state in
      // Ends the line on which the terminal has echoed "^C".
      if console.isInteractive { console.complain("") }
      guard state.isWriting else {
        console.complain("error: stopped by \(name)")
        console.complain(state.finalLines())
        return Invocation.current.exit(with: state.status)
      }
      let isSecondSignal = state.reason != nil
      if isSecondSignal {
        console.complain(state.awaitsConfirmation ? Self.linesOfBackgroundRollback : fileState())
        return Invocation.current.exit(with: .uncertain)
      }
      state.reason = "stopped by \(name)"
      if state.awaitsConfirmation {
        return console.complain(
          "\(name): rolling back all steps; after a second signal, that goes on in the background")
      }
      let next =
        if state.pausesSeries {
          "\(name): stopping at the last verified step"
        } else {
          "stopping: \(consequence)"
        }
      console.complain("\(next); a second signal aborts immediately")
    }
  }
}
