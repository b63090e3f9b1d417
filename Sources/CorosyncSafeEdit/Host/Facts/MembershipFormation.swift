import CorosyncConf
import CorosyncRuntime
import Synchronization

/// Watches whether the corosync of this machine is forming a membership.
///
/// It delivers no messages meanwhile, so writes to `/etc/pve` wait, and lookups queue behind them.
final class MembershipFormation: Sendable {
  /// The time that pmxcfs gets to synchronize after a new membership.
  private static let aftermath = Duration.seconds(10)

  /// The time limit of a question; corosync answers none while the new members synchronize.
  private static let answerLimit = Duration.seconds(2)

  /// The milliseconds that the token may take beyond the time for which an idle ring holds it.
  private static let tokenMargin: UInt64 = 1000

  /// The watch of this process, which remembers what earlier waits have seen.
  static let here = MembershipFormation()

  private let lastSeen = Mutex<ContinuousClock.Instant?>(nil)

  /// True if corosync is forming a membership, or was seen to do so a moment ago.
  var isRecent: Bool {
    if Self.isInProgress { lastSeen.withLock { $0 = .now } }
    guard let time = lastSeen.withLock({ $0 }) else { return false }
    return .now - time < Self.aftermath
  }

  /// True if the token has been away for longer than an idle ring holds it; all in milliseconds.
  ///
  /// Up to 3.1.8, corosync subtracts a time of 32 bits from one of 64 bits. So the silence that it
  /// reports grows by 2^32 with each 49.7 days of uptime, and only its low 32 bits count.
  static func isTokenOverdue(reportedSilence: UInt64, hold: UInt64) -> Bool {
    let silence = UInt64(UInt32(truncatingIfNeeded: reportedSilence))
    return silence > hold && silence - hold > tokenMargin
  }

  /// The list of members shows a lost node only at the end, but the token stops at once.
  private static var isInProgress: Bool {
    // Without a process, there is nothing to wait for.
    guard let daemon = RuntimeTrait.daemon(), LocalDaemonProcess.find() != nil else { return false }
    do throws(RuntimeError) {
      let hold = try daemon.value(
        of: "runtime.config.totem.hold", in: .configuration, within: answerLimit)
      let silence = try daemon.value(
        of: "stats.srp.time_since_token_last_received", in: .statistics, within: answerLimit)
      guard let hold = hold?.unsigned, let silence = silence?.unsigned else { return false }
      return isTokenOverdue(reportedSilence: silence, hold: hold)
    } catch {
      return error.isOfBusyDaemon
    }
  }
}
