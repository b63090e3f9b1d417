import Glibc

/// The clock of the store, for the names of journal entries and the limits of all waits.
public protocol StoreClock: Sendable {
  /// The time of day.
  func now() -> UTCTime

  /// A monotonic time, for measuring waits.
  func uptime() -> Duration

  /// Waits for at least this time.
  func sleep(for duration: Duration)
}

extension StoreClock {
  /// The time from now until `deadline`, a moment of ``uptime()``; zero if it has passed.
  package func remaining(until deadline: Duration) -> Duration { max(.zero, deadline - uptime()) }

  /// Repeats `attempt` every `interval` until it returns a value; returns nil after `limit`.
  ///
  /// Even with a limit of zero there is one attempt.
  package func poll<Value, Failure>(
    every interval: Duration, within limit: Duration, _ attempt: () throws(Failure) -> Value?
  ) throws(Failure) -> Value? {
    let deadline = uptime() + limit
    while true {
      if let value = try attempt() { return value }
      let left = deadline - uptime()
      guard left > .zero else { return nil }
      sleep(for: min(interval, left))
    }
  }
}

/// The clocks of this machine.
public struct SystemClock: StoreClock {
  /// Creates a value for the clocks of this machine.
  public init() {}

  public func now() -> UTCTime {
    UTCTime(secondsSince1970: read(CLOCK_REALTIME).components.seconds)
  }

  public func uptime() -> Duration { read(CLOCK_MONOTONIC) }

  public func sleep(for duration: Duration) {
    let (seconds, attoseconds) = duration.components
    guard seconds >= 0, attoseconds >= 0 else { return }
    var left = timespec(tv_sec: Int(seconds), tv_nsec: Int(attoseconds / 1_000_000_000))
    while true {
      var remaining = timespec()
      guard nanosleep(&left, &remaining) == -1, errno == EINTR else { return }
      left = remaining
    }
  }

  /// The time of a clock of clock_gettime(2).
  package func read(_ clock: Int32) -> Duration {
    var time = timespec()
    clock_gettime(clock, &time)
    return .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec)
  }
}
