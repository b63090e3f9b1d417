import Synchronization
package import SystemPackage

/// Calls with a time limit, for code that may never return.
package enum TimeLimitedCall {
  /// The deadlines of the reads that have not returned, by their file system.
  private static let openReads = Mutex<[FilePath: [ContinuousClock.Instant]]>([:])

  /// The limit for a read while an earlier one still hangs.
  private static let limitWhileHanging = Duration.milliseconds(200)

  /// Runs `body` on its own thread; returns nil if it takes longer than `limit`.
  ///
  /// The thread is left behind in this case. If no thread can be started, `body` runs on the
  /// caller's thread without a limit.
  package static func run<Value: Sendable>(
    within limit: Duration, _ body: @escaping @Sendable () -> Value
  ) -> Value? {
    run(body) { reply in reply.wait(until: .now + limit) }
  }

  private static func run<Value: Sendable>(
    _ body: @escaping @Sendable () -> Value, waiting wait: (ThreadReply<Value>) -> Value?
  ) -> Value? {
    guard let reply = try? ThreadReply<Value>(),
      (try? DetachedThread.start { reply.deliver(body()) }) != nil
    else { return body() }
    return wait(reply)
  }

  /// Like ``run(within:_:)``, for a call that reads from the file system at `root`.
  ///
  /// A command reads dozens of files there. So that their limits don't add up to minutes, a read
  /// gets little time as long as an earlier one is overdue. ``PmxcfsPatience`` extends the limit.
  package static func read<Value: Sendable>(
    below root: FilePath, within limit: Duration = .seconds(5),
    _ body: @escaping @Sendable () -> Value
  ) -> Value? {
    let now = ContinuousClock.now
    let deadline = now + limit
    let isHanging = openReads.withLock { reads in
      defer { reads[root, default: []].append(deadline) }
      return reads[root]?.contains { $0 <= now } == true
    }
    let usualLimit = isHanging ? min(limit, limitWhileHanging) : limit
    return run {
      defer { openReads.withLock { $0[root]?.removeAll { $0 == deadline } } }
      return body()
    } waiting: { reply in
      PmxcfsPatience.wait(for: reply, usually: usualLimit).value
    }
  }
}
