import Glibc
import Synchronization

/// Sets the reactions to signals that all commands share.
///
/// ``StopSignals`` adds the reaction to Ctrl-C during a change.
enum CommonSignalSetup {
  /// True if the program continues although nobody reads its output.
  private static let outlivesReader = Atomic(false)

  /// Makes a write to a closed pipe or connection fail, instead of ending this program silently.
  ///
  /// This needs a handler, because programs that are started from here would inherit `SIG_IGN`.
  static func begin() {
    if isIgnored(SIGPIPE) {
      outlivesReader.store(true, ordering: .relaxed)
    } else {
      signal(SIGPIPE) { _ in }
    }
  }

  /// Ends the program with SIGPIPE if nobody reads its results any more, as with `| head`.
  ///
  /// A change that is in progress continues.
  static func endWithoutReader() {
    if outlivesReader.load(ordering: .relaxed) { return }
    signal(SIGPIPE, SIG_DFL)
    raise(SIGPIPE)
  }

  /// Lets the program continue without a reader or a terminal, so that a change can still be
  /// verified or undone.
  ///
  /// The connection often breaks just when the network of a cluster is changed.
  static func outliveTerminal() {
    outlivesReader.store(true, ordering: .relaxed)
    signal(SIGHUP, SIG_IGN)
  }

  /// Ignores some signals during `work`; call this on the main thread.
  ///
  /// They are also unblocked, because Linux queues an ignored signal that the main thread blocks.
  /// ``StopSignals`` could then receive it after `work` has ended.
  static func ignoring<Value>(_ numbers: [Int32], _ work: () throws -> Value) rethrows -> Value {
    let former = numbers.map { number in
      var ignoring = sigaction()
      var former = sigaction()
      ignoring.__sigaction_handler.sa_handler = SIG_IGN
      sigaction(number, &ignoring, &former)
      return (number, former)
    }
    var signals = sigset_t()
    var formerMask = sigset_t()
    sigemptyset(&signals)
    for number in numbers { sigaddset(&signals, number) }
    pthread_sigmask(SIG_UNBLOCK, &signals, &formerMask)
    defer {
      pthread_sigmask(SIG_SETMASK, &formerMask, nil)
      for (number, action) in former {
        var action = action
        sigaction(number, &action, nil)
      }
    }
    return try work()
  }

  static func isIgnored(_ number: Int32) -> Bool {
    var action = sigaction()
    sigaction(number, nil, &action)
    let handler = unsafeBitCast(action.__sigaction_handler.sa_handler, to: Int.self)
    return handler == unsafeBitCast(SIG_IGN, to: Int.self)
  }
}
