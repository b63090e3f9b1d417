import CorosyncRuntime
import CorosyncStore
import Dispatch
import Synchronization

/// The result of work that begins before anyone waits for it.
final class BackgroundResult<Value: Sendable>: Sendable {
  private let work: @Sendable () -> Value
  private let isOnThread: Bool
  private let result = Mutex<Value?>(nil)
  private let isDone = DispatchGroup()

  /// Begins the work on a new thread; if `onThread` is false, the first use of the value does the
  /// work.
  init(onThread: Bool, _ work: @escaping @Sendable () -> Value) {
    self.work = work
    isOnThread = onThread
    guard onThread else { return }
    isDone.enter()
    // A queue of its own gets a thread at once, however many others wait.
    DispatchQueue(label: "corosync-edit.awaited").async { [self] in
      let value = work()
      result.withLock { $0 = value }
      isDone.leave()
    }
  }

  /// True if ``value`` is returned at once, or is computed on the caller's thread.
  var isThere: Bool { !isOnThread || result.withLock { $0 != nil } }

  /// The result; waits for it if needed.
  var value: Value {
    isDone.wait()
    if let value = result.withLock({ $0 }) { return value }
    let value = work()
    result.withLock { $0 = value }
    return value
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
