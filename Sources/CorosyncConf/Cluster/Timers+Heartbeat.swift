/// The timers as libknet keeps them. Source: its `threads_heartbeat.c`.
extension Timers.Ping {
  /// The milliseconds between two rounds of libknet's heartbeat thread.
  private static let resolution: Int64 = 200

  /// The milliseconds that really pass between two pings: the interval, rounded up to whole rounds.
  var period: Int64 {
    let roundsPerPing = (Int64(interval.rawValue) + Self.resolution - 1) / Self.resolution
    return max(1, roundsPerPing) * Self.resolution
  }

  /// The milliseconds after which a link is up if its first ping is lost, as at a cold start.
  ///
  /// libknet counts pongs in 8 bits.
  var timeToComeUp: Int64 { period * Int64(pongCount % 256 + 1) }

  /// True if the last pong is too old by the time of the next ping.
  var timesOutBetweenPings: Bool { timeout.rawValue <= period }
}
