import Synchronization
package import SystemPackage

/// Passes one value from a thread to another one, which waits for it until a deadline.
package final class ThreadReply<Value: Sendable>: Sendable {
  private let value = Mutex<Value?>(nil)
  private let isReady: ThreadWakeup

  package init() throws(Errno) { isReady = try ThreadWakeup() }

  package func deliver(_ value: Value) {
    self.value.withLock { $0 = value }
    isReady.raise()
  }

  /// Waits for the value; returns nil if there is none by the deadline.
  package func wait(until deadline: ContinuousClock.Instant) -> Value? {
    // `raise` is called only once, so the signal is no longer needed. Either thread can drop the
    // last reference. Closing the signal here keeps the program's system calls in a fixed order.
    if isReady.wait(until: deadline) { isReady.close() }
    return value.withLock { $0 }
  }
}
