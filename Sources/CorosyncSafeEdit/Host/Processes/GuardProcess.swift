import CorosyncStore
import Subprocess
import Synchronization
import SystemPackage

/// A separate program that takes over a change if this program dies; it is restarted if it is
/// killed.
final class GuardProcess: GuardProcessHandle {
  static let command = "guard"

  /// The number of failures in a row after which the program is not restarted.
  ///
  /// A run that lasts longer than ``life`` starts the count again.
  static let attempts = 6
  static let life = Duration.seconds(2)

  private struct Flags {
    var isRunning = false
    var isWanted = true
  }

  private let state = Mutex(Flags())

  /// Frees the process with this id from the login session.
  private let release: @Sendable (Int32) async -> Void

  /// Starts the program; `executable` is `corosync-edit`, except in tests.
  init(
    for id: EntryID, state folder: FilePath, executable: FilePath = OwnExecutable.path,
    release: @escaping @Sendable (Int32) async -> Void = LoginSessionDetacher.release
  ) {
    self.release = release
    let arguments = Arguments([Self.command, id.description, "--state-dir", folder.string])
    Task.detached { [self] in
      var failures = 0
      while state.withLock({ $0.isWanted }), failures < Self.attempts {
        let start = ContinuousClock.now
        let hasEndedWell = await run(executable, arguments)
        state.withLock { $0.isRunning = false }
        if hasEndedWell { break }
        failures = ContinuousClock.now - start < Self.life ? failures + 1 : 1
        // The first pause takes 50 ms, and each further one twice as long.
        try? await Task.sleep(for: .milliseconds(25 << failures))
      }
      state.withLock { $0.isWanted = false }
    }
  }

  /// Runs the program until it ends; returns true if the change does not need it any more.
  private func run(_ executable: FilePath, _ arguments: Arguments) async -> Bool {
    var options = PlatformOptions()
    // The guard keeps running after this program, its terminal and its login have ended.
    options.createSession = true
    let outcome = try? await Subprocess.run(
      .path(executable), arguments: arguments, platformOptions: options, input: .none,
      output: .discarded, error: .discarded
    ) { [self] execution in
      await release(execution.processIdentifier.value)
      state.withLock { $0.isRunning = true }
    }
    return outcome?.terminationStatus.isSuccess ?? false
  }

  func isRunning(within limit: Duration) -> Bool {
    SystemClock().poll(every: .milliseconds(5), within: limit) {
      state.withLock { $0.isRunning } ? true : nil
    } ?? false
  }

  /// True while the program runs or will be restarted.
  var isWanted: Bool { state.withLock { $0.isWanted } }

  func dismiss() { state.withLock { $0.isWanted = false } }
}

/// A separate program that takes over a change if this program dies.
protocol GuardProcessHandle: Sendable {
  /// Returns true if the program runs now or starts within the limit.
  func isRunning(within limit: Duration) -> Bool

  /// Stops restarting the program, which ends by itself once the change is closed.
  func dismiss()
}
