import CorosyncReport
import CorosyncSafeEdit
import Dispatch
import Glibc
import SystemPackage

/// This process, on the real machine.
struct ProcessEnvironment: CommandEnvironment {
  var arguments: [String] { Array(CommandLine.arguments.dropFirst()) }
  var machine: LocalMachine { .real }

  func isTerminal(_ file: Int32) -> Bool { isatty(file) == 1 }

  func write(result bytes: [UInt8]) { StandardOutput.write(bytes) }

  var hasWrittenResult: Bool { StandardOutput.hasOutput }

  func write(message bytes: [UInt8]) {
    ProgressLine.end()
    // If the reader is gone or the disk is full, there is no other place for a message.
    _ = try? FileDescriptor.standardError.writeAll(bytes)
  }

  func read(_ path: String) throws -> [UInt8] {
    // The user may type the input at the terminal, so the "working" notice must not appear.
    if path == "-" { ProgressLine.end() }
    return try InputReader.content(of: path)
  }

  func textEditor() throws -> any TextEditor { try UserTextEditor() }

  func outliveTerminal() { CommonSignalSetup.outliveTerminal() }

  func exit(with status: ExitStatus) { _exit(status.rawValue) }

  // MARK: Signals

  /// Blocks the signals on all threads, and receives them on a separate one.
  func sendStopSignals(to handler: any StopSignalHandler) {
    let watched = Self.signals()
    var signals = watched
    pthread_sigmask(SIG_BLOCK, &signals, nil)
    for number in [SIGINT, SIGTERM] where sigismember(&signals, number) == 1 {
      Self.blockWhereItArrives(number)
    }
    DispatchQueue(label: "signals").async {
      var signals = watched
      var number: Int32 = 0
      while sigwait(&signals, &number) == 0 {
        // While the user's editor runs, Ctrl-C is meant for the editor.
        if !CommonSignalSetup.isIgnored(number) {
          handler.handle(signal: number == SIGTERM ? "SIGTERM" : "SIGINT")
        }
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
}
