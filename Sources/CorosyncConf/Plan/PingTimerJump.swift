/// A change of knet's ping timers that is too large for one reload, or for its rollback.
///
/// knet uses a new interval at once. It takes a new timeout over up to a second later, and then
/// applies it to the last pong, however old that is. So a working link can go down unless each of
/// the two timeouts is longer than each of the two intervals. Source: libknet's
/// `threads_heartbeat.c`.
package enum PingTimerJump {
  /// The milliseconds by which a busy machine may be late with a ping.
  private static let margin: Int64 = 100

  /// Returns the links that a reload of `new`, or its rollback to `old`, can take down.
  static func links(from old: Configuration, to new: Configuration) -> [LinkNumber] {
    pings(from: old, to: new).compactMap { link, before, after in
      // Up to corosync 3.1.10, the first reload derives the timers from the previous token timeout.
      let onTheWay = [
        Timers.Ping(new.interfaces[link], token: old.timers.token.rawValue),
        Timers.Ping(old.interfaces[link], token: new.timers.token.rawValue),
      ]
      return isJump(from: before, to: after, through: onTheWay) ? link : nil
    }
  }

  /// The time that daemons need with the file between two others, before they load the next one.
  ///
  /// It is zero unless knet could otherwise mix the timers of those two files.
  package static func pause(between earlier: Configuration, and later: Configuration) -> Duration {
    let canMix = pings(from: earlier, to: later).contains { _, before, after in
      isJump(from: before, to: after, through: [])
    }
    return canMix ? .seconds(2) : .zero
  }

  /// Returns the timers of the links that both files have.
  private static func pings(from old: Configuration, to new: Configuration)
    -> [(link: LinkNumber, before: Timers.Ping, after: Timers.Ping)]
  {
    guard old.totem.transport == .knet, new.totem.transport == .knet else { return [] }
    return old.links.filter(new.links.contains).compactMap { link in
      guard let before = old.timers.pings[link], let after = new.timers.pings[link] else {
        return nil
      }
      return (link, before, after)
    }
  }

  private static func isJump(
    from before: Timers.Ping, to after: Timers.Ping, through others: [Timers.Ping]
  ) -> Bool {
    // No order of reloads keeps a link up that goes down by itself.
    if before.timesOutBetweenPings || after.timesOutBetweenPings { return false }
    // Nor can the way leave more time for a pong than the two files do.
    let needed = min(margin, timeForPong([before]), timeForPong([after]))
    return timeForPong([before, after] + others) < needed
  }

  /// Returns the milliseconds that the shortest timeout leaves after the longest interval.
  private static func timeForPong(_ pings: [Timers.Ping]) -> Int64 {
    let shortestTimeout = pings.map { Int64($0.timeout.rawValue) }.min() ?? 0
    return shortestTimeout - (pings.map(\.period).max() ?? 0)
  }
}
