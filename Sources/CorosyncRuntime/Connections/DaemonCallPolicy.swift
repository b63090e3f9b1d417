#if Runtime
import CCorosync
import CorosyncStore

/// The rules by which calls to corosync are made, repeated and given up.
struct DaemonCallPolicy: Sendable {
  private static let shortestPause = Duration.milliseconds(10)
  private static let longestPause = Duration.milliseconds(250)

  let ticket: DaemonCallProgress
  let deadline: ContinuousClock.Instant

  func run(_ site: CallSite, _ call: () -> cs_error_t) throws(RuntimeError) {
    let code = try attempt(site, call)
    guard code == .ok else { throw .callFailed(site, code) }
  }

  /// Makes a call; returns false instead of throwing if the daemon answers with this error.
  func run(
    _ site: CallSite, tolerating error: CorosyncErrorCode, _ call: () -> cs_error_t
  ) throws(RuntimeError) -> Bool {
    let code = try attempt(site, call)
    guard code == .ok || code == error else { throw .callFailed(site, code) }
    return code == .ok
  }

  /// Makes a call and returns the daemon's answer.
  ///
  /// While the daemon is starting or busy, the call is repeated with growing pauses until the
  /// deadline.
  func attempt(
    _ site: CallSite, _ call: () -> cs_error_t
  ) throws(RuntimeError) -> CorosyncErrorCode {
    var pause = DaemonCallPolicy.shortestPause
    var mayBeSent = false
    while true {
      guard deadline > .now, ticket.begin(site) else {
        throw .deadlinePassed(site: site, wasSent: false)
      }
      let answer = call()
      guard answer != CS_NO_LIBRARY else { throw .noLibrary(site) }
      let code = CorosyncErrorCode(rawValue: answer.rawValue)
      guard code == .tryAgain || code == .interrupt else { return code }
      // A busy daemon has not accepted the call, but a signal can come while the answer is awaited.
      mayBeSent = mayBeSent || code == .interrupt
      if !mayBeSent { ticket.wasTurnedAway() }
      let remaining = deadline - .now
      guard remaining > .zero else { throw .deadlinePassed(site: site, wasSent: mayBeSent) }
      SystemClock().sleep(for: min(pause, remaining))
      pause = min(pause * 2, DaemonCallPolicy.longestPause)
    }
  }
}

extension ContinuousClock.Instant {
  /// The moment `limit` from now, but at most a year from now.
  static func after(_ limit: Duration) -> ContinuousClock.Instant {
    // A longer limit could overflow the clock.
    .now + min(limit, .seconds(365 * 86_400))
  }
}
#endif
