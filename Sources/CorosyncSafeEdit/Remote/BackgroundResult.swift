import CorosyncRuntime
import CorosyncStore
import Dispatch
import Synchronization

/// The result of work that begins before anyone waits for it.
final class BackgroundResult<Value: Sendable>: Sendable {
  private enum State {
    case begun
    case delayed(@Sendable () -> Value)
    case done(Value)
  }

  private let state: Mutex<State>
  private let isDone = DispatchGroup()

  /// Begins the work on a new thread; if `onThread` is false, the first use of the value does the
  /// work.
  init(onThread: Bool, _ work: @escaping @Sendable () -> Value) {
    state = Mutex(onThread ? .begun : .delayed(work))
    guard onThread else { return }
    isDone.enter()
    // A queue of its own gets a thread at once, however many others wait.
    DispatchQueue(label: "corosync-edit.awaited").async { [self] in
      let value = work()
      state.withLock { $0 = .done(value) }
      isDone.leave()
    }
  }

  /// True if ``value`` is returned at once, or is computed on the caller's thread.
  var isThere: Bool { state.withLock { if case .begun = $0 { false } else { true } } }

  /// The result; waits for it if needed.
  var value: Value {
    isDone.wait()
    switch state.withLock({ $0 }) {
    case .done(let value): return value
    case .delayed(let work):
      let value = work()
      state.withLock { $0 = .done(value) }
      return value
    case .begun: preconditionFailure("the work ended without a result")
    }
  }

  /// Returns all values in their order; tells the user the names of those that take long.
  static func values(of all: [(name: String, value: BackgroundResult)]) -> [Value] {
    let clock = SystemClock()
    var notice = LongWaitNotice(from: clock.uptime())
    while all.contains(where: { !$0.value.isThere }) {
      notice.tell(at: clock.uptime(), all.filter { !$0.value.isThere }.map(\.name))
      clock.sleep(for: .milliseconds(2))
    }
    return all.map(\.value.value)
  }
}
