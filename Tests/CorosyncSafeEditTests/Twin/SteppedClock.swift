import CorosyncStore
import Synchronization

/// A clock that advances only when somebody sleeps.
final class SteppedClock: StoreClock {
  private let elapsed = Mutex(Duration.zero)

  func now() -> UTCTime { UTCTime(secondsSince1970: uptime().components.seconds) }
  func uptime() -> Duration { elapsed.withLock { $0 } }
  func sleep(for duration: Duration) { elapsed.withLock { $0 += duration } }
}
