/// Calls with a time limit, for code that may never return.
package enum TimeLimitedCall {
  /// Runs `body` on its own thread; returns nil if it takes longer than `limit`.
  ///
  /// The thread is left behind in this case. If no thread can be started, `body` runs on the
  /// caller's thread without a limit.
  package static func run<Value: Sendable>(
    within limit: Duration, _ body: @escaping @Sendable () -> Value
  ) -> Value? {
    guard let reply = try? ThreadReply<Value>(),
      (try? DetachedThread.start { reply.deliver(body()) }) != nil
    else { return body() }
    return reply.wait(until: .now + limit)
  }
}
