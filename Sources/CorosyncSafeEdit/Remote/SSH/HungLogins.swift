import CorosyncStore
import Synchronization

/// The ssh targets at which a login has just used up all of its time without an answer.
///
/// A command logs in several times, and would otherwise wait that long for each login.
final class HungLogins: Sendable {
  /// The time after which such a machine is tried again.
  private static let pause = Duration.seconds(30)

  private let nextAttempts = Mutex<[SSHTarget: Duration]>([:])

  func note(_ target: SSHTarget, by clock: any StoreClock) {
    let next = clock.uptime() + Self.pause
    nextAttempts.withLock { $0[target] = next }
  }

  /// Returns one of the targets that has just hung; nil if none has.
  func first(of targets: [SSHTarget], by clock: any StoreClock) -> SSHTarget? {
    let nextAttempts = nextAttempts.withLock { $0 }
    return targets.first { target in
      guard let next = nextAttempts[target] else { return false }
      return clock.uptime() < next
    }
  }
}
