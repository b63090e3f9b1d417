import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import Dispatch
import Glibc
import Synchronization

/// Handles SIGINT and SIGTERM while a live file is changed.
///
/// As long as the program has written nothing, a signal ends it at once. After that the first
/// signal undoes the change, and a second one ends the program and leaves everything as it is.
final class StopSignals: Sendable {
  private struct State {
    /// The message if a signal ends the program at once; `status` is the exit status in that case.
    var finalLines: [String]
    var status: ExitStatus

    var isWriting = false

    /// The reason to undo the change; nil before the first signal.
    var reason: String?
  }

  private let state: Mutex<State>
  private let console: Console

  /// What the first signal leads to, once the program writes.
  private let consequence: String

  /// Describes the state of the file if the program ends in the middle of a change.
  private let fileState: @Sendable () -> String

  /// Handles the signals from now on, for as long as the program runs.
  ///
  /// If a signal arrives before anything is written, the program prints `finalLines` and exits with
  /// `status`.
  convenience init(_ target: TargetFile, finalLines: [String], status: ExitStatus = .refused) {
    let store = target.store
    let path = target.path
    let release = target.release
    let state = State(finalLines: finalLines, status: status)
    self.init(target.console, state, consequence: "an unverified change is rolled back") {
      let bytes = try? store.read().bytes
      let live = bytes.map { Configuration(Document($0, release: release)) }
      let version = live?.totem.configVersion.map { String($0.value) } ?? "unknown"
      return
        "aborted: \(path) has config_version \(version), and it is not known if the cluster "
        + "runs it; to find out: \(here: "corosync-edit recover")"
    }
  }

  /// Handles the signals during a job.
  convenience init(ofJob console: Console) {
    let state = State(finalLines: ["nothing was changed"], status: .refused)
    // A repair, and a job past its point of no return, would leave nodes down if they stopped.
    self.init(console, state, consequence: "the job is rolled back if possible, or else finished") {
      "aborted: the job is not finished; to finish it, run the same command again"
    }
  }

  private init(
    _ console: Console, _ state: State, consequence: String,
    fileState: @escaping @Sendable () -> String
  ) {
    self.consequence = consequence
    self.state = Mutex(state)
    self.console = console
    self.fileState = fileState
    watch()
  }

  /// The reason to undo the change; nil if there was no signal.
  var reason: String? { state.withLock { $0.reason } }

  /// Makes later signals undo the change instead of ending the program.
  func willWrite() { state.withLock { $0.isWriting = true } }

  /// Makes later signals end the program at once, with this message.
  func mayEnd(saying finalLines: [String]? = nil, _ status: ExitStatus = .refused) {
    state.withLock { state in
      state.isWriting = false
      guard let finalLines else { return }
      state.finalLines = finalLines
      state.status = status
    }
  }

  /// Blocks the signals on all threads, and receives them on a separate one.
  private func watch() {
    let watched = Self.signals()
    var signals = watched
    pthread_sigmask(SIG_BLOCK, &signals, nil)
    for number in [SIGINT, SIGTERM] where sigismember(&signals, number) == 1 {
      Self.blockWhereItArrives(number)
    }
    DispatchQueue(label: "signals").async { [self] in
      var signals = watched
      var number: Int32 = 0
      while sigwait(&signals, &number) == 0 {
        // While the user's editor runs, Ctrl-C is meant for the editor.
        if !CommonSignalSetup.isIgnored(number) { take(number == SIGTERM ? "SIGTERM" : "SIGINT") }
      }
    }
  }

  /// Installs a handler for threads that were started before the signal was blocked.
  ///
  /// The handler blocks the signal on its thread and sends it to the process again, so that it
  /// reaches the thread that waits for it.
  private static func blockWhereItArrives(_ number: Int32) {
    var action = sigaction()
    action.sa_flags = SA_SIGINFO | SA_RESTART
    action.__sigaction_handler.sa_sigaction = { number, _, context in
      guard let context = context?.assumingMemoryBound(to: ucontext_t.self) else { return }
      // The thread blocks these signals once this function returns.
      sigaddset(&context.pointee.uc_sigmask, number)
      kill(getpid(), number)
    }
    sigaction(number, &action, nil)
  }

  /// SIGINT and SIGTERM, without those that the parent process has set to be ignored.
  private static func signals() -> sigset_t {
    var signals = sigset_t()
    sigemptyset(&signals)
    for number in [SIGINT, SIGTERM] where !CommonSignalSetup.isIgnored(number) {
      sigaddset(&signals, number)
    }
    return signals
  }

  /// Handles a signal; the lock is held to the end, so that nothing is written meanwhile.
  private func take(_ name: String) {
    state.withLock { state in
      if console.isInteractive { console.complain("") }
      guard state.isWriting else {
        console.complain("error: stopped by \(name)")
        console.complain(state.finalLines)
        _exit(state.status.rawValue)
      }
      guard state.reason == nil else {
        console.complain("error: \(fileState())")
        _exit(ExitStatus.uncertain.rawValue)
      }
      state.reason = "stopped by \(name)"
      console.complain("stopping: \(consequence); a second signal aborts immediately")
    }
  }
}
