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
      return silence > hold + tokenMargin
    } catch {
      return error.isOfBusyDaemon
    }
  }
}
