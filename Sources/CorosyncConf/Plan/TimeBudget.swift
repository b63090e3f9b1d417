/// The longest outage that a failed change can cause, and the outage that a watchdog allows.
///
/// An outage lasts from the failure of a network until the rollback has restored quorum. The budget
/// assumes that the previous configuration still works, and that no machine is overloaded.
package struct TimeBudget: Sendable, Hashable {
  /// The time after a split for which a node without quorum waits for the command.
  package static let patienceWithoutQuorum = Duration.seconds(12)

  /// The time in which a guard takes a change over and reloads, and pmxcfs notices the quorum.
  private static let timeToAct = Duration.seconds(3)

  /// The longest outage if the command responds throughout.
  package let outageWithCommand: Duration

  /// The outage that every node survives; nil without a watchdog.
  package let allowed: Duration?

  /// Computes the budget of a change; either configuration may have the timers that are in effect.
  package init(from old: Configuration, to new: Configuration, watchdog: HAWatchdog? = nil) {
    outageWithCommand =
      max(Self.timeToSettle(old), Self.timeToSettle(new)) + Self.timeToAct
      + max(Self.timeToReconnect(old), Self.timeToReconnect(new))
    allowed = watchdog.map(Self.outageAllowed(by:))
  }

  /// The longest outage.
  package var outage: Duration { outageWithCommand + Self.patienceWithoutQuorum }

  /// True if a rollback is complete before a watchdog can fire.
  package var fits: Bool { allowed.map { outage <= $0 } ?? true }

  /// Returns the outage that every node survives.
  ///
  /// The LRM of Proxmox VE feeds its watchdog after renewing a lock in `/etc/pve`. It does that
  /// every 10 seconds, and retries every 5 seconds. Source: pve-ha-manager.
  package static func outageAllowed(by watchdog: HAWatchdog) -> Duration {
    switch watchdog.owner {
    case .proxmoxHA: .seconds(watchdog.seconds) - .seconds(10 + 5)
    case .sbd: .seconds(watchdog.seconds)
    }
  }

  /// Returns the outage of the other nodes when one node fails.
  static func timeToFormMembership(_ timers: Timers) -> Duration {
    .milliseconds(timers.token.rawValue) + .milliseconds(timers.consensus.rawValue)
  }

  /// Returns the time from the failure of a network until corosync can process the rollback.
  ///
  /// Reloads travel through totem. So the change waits up to a token timeout for the failover to
  /// another link, and its rollback for the membership after the split. That membership also waits
  /// for corosync-qdevice, which gives up a lost server after two heartbeats of 0.8 `timeout` each.
  private static func timeToSettle(_ configuration: Configuration) -> Duration {
    let timers = configuration.timers
    let heartbeats = deviceTimeout(of: configuration) * 16 / 10
    return max(.milliseconds(timers.token.rawValue) + timeToFormMembership(timers), heartbeats)
  }

  /// Returns the time from the reload of the rollback until the nodes have quorum.
  ///
  /// knet needs one pong more than `knet_pong_count`, and the first ping may reach a peer that has
  /// not reloaded yet. Then the membership waits for the next poll of corosync-qdevice.
  private static func timeToReconnect(_ configuration: Configuration) -> Duration {
    let links = configuration.timers.pings.values.map { ping in
      Duration.milliseconds(ping.interval.rawValue) * (UInt64(ping.pongCount) + 2)
    }
    return (links.max() ?? .zero) + deviceTimeout(of: configuration) / 2
  }

  /// Returns the `timeout` of the quorum device; zero without a device.
  private static func deviceTimeout(of configuration: Configuration) -> Duration {
    guard let device = configuration.quorum.device else { return .zero }
    return .milliseconds(device.effectiveTimeout)
  }
}

extension TimeBudget {
  /// Both figures as a clause.
  var comparison: String {
    let limit = allowed.map { ", but the watchdog allows only \($0.components.seconds) s" } ?? ""
    let seconds = (outage + .milliseconds(999)).components.seconds
    return "a rollback can take \(seconds) s\(limit)"
  }
}
