import Glibc

/// Repeats a question until it has an answer; returns nil if there is none within the limit.
///
/// The pauses are as long as the question takes: most questions start programs, and the awaited
/// event needs the machine too.
public func poll<Value>(
  within limit: Duration, _ question: () throws -> Value?
) rethrows -> Value? {
  let deadline = ContinuousClock.now + limit
  while true {
    let start = ContinuousClock.now
    if let value = try question() { return value }
    let end = ContinuousClock.now
    if end >= deadline { return nil }
    usleep(UInt32(min(max((end - start) / .microseconds(1), 1000), 200_000)))
  }
}
