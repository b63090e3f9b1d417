import Glibc
import Synchronization

/// Calls with a time limit, for code that may never return.
package enum TimeLimitedCall {
  /// Runs `body` on its own thread; returns nil if it takes longer than `limit`.
  ///
  /// The thread is left behind in this case. If no thread can be started, `body` runs on the
  /// caller's thread without a limit.
  package static func run<Value: Sendable>(
    within limit: Duration, _ body: @escaping @Sendable () -> Value
  ) -> Value? {
    guard let reply = Reply<Value>(),
      start({
        reply.deliver(body())
      })
    else { return body() }
    return reply.wait(within: limit)
  }

  /// Passes a value from one thread to another.
  private final class Reply<Value: Sendable>: Sendable {
    private let value = Mutex<Value?>(nil)
    private let ends: (reading: CInt, writing: CInt)

    init?() {
      var ends: [CInt] = [0, 0]
      guard pipe(&ends) == 0 else { return nil }
      for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
      self.ends = (ends[0], ends[1])
    }

    deinit {
      close(ends.reading)
      close(ends.writing)
    }

    func deliver(_ value: Value) {
      self.value.withLock { $0 = value }
      var byte: UInt8 = 0
      while write(ends.writing, &byte, 1) < 0, errno == EINTR {}
    }

    func wait(within limit: Duration) -> Value? {
      let clock = SystemClock()
      let deadline = clock.uptime() + limit
      while true {
        let left = max(.zero, deadline - clock.uptime())
        var end = pollfd(fd: ends.reading, events: Int16(POLLIN), revents: 0)
        if poll(&end, 1, CInt((left / .milliseconds(1)).rounded(.up))) > 0 || left == .zero {
          return value.withLock { $0 }
        }
      }
    }
  }

  private final class Entry {
    let body: @Sendable () -> Void

    init(_ body: @escaping @Sendable () -> Void) { self.body = body }
  }

  /// Starts a detached thread, which receives no signals of the process.
  private static func start(_ body: @escaping @Sendable () -> Void) -> Bool {
    var (all, previous) = (sigset_t(), sigset_t())
    sigfillset(&all)
    pthread_sigmask(SIG_BLOCK, &all, &previous)
    defer { pthread_sigmask(SIG_SETMASK, &previous, nil) }
    let entry = Unmanaged.passRetained(Entry(body))
    var thread = pthread_t()
    guard pthread_create(&thread, nil, enter, entry.toOpaque()) == 0 else {
      entry.release()
      return false
    }
    pthread_detach(thread)
    return true
  }

  private static let enter: @convention(c) (UnsafeMutableRawPointer?) -> UnsafeMutableRawPointer? =
    {
      guard let pointer = $0 else { return nil }
      Unmanaged<Entry>.fromOpaque(pointer).takeRetainedValue().body()
      return nil
    }
}
