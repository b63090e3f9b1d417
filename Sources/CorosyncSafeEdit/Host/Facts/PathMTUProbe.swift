import CorosyncConf
import CorosyncStore

/// A test of whether packets of a size reach other machines without being fragmented.
///
/// If a firewall drops all pings, only the MTU of the route is known.
struct PathMTUProbe {
  private static let rounds = 10
  private static let interval = Duration.milliseconds(100)

  /// The size in bytes, with the IP header.
  private let size: Int

  /// The pings in the order of the paths; nil for those that can't be tested.
  private let pings: [ICMPPingProbe?]

  init(_ paths: [PathProbe.Ends], size: Int) {
    self.size = min(size, ICMPPingProbe.largestSize)
    pings = paths.map { ends in
      guard let local = IPAddress(ends.local), let remote = IPAddress(ends.remote),
        let ping = ICMPPingProbe(from: local, to: remote), ping.result.refusal == nil
      else { return nil }
      return ping
    }
  }

  /// Returns the MTU of each path that is too narrow for the size, and nil for each other one.
  func run() -> [Int?] {
    for _ in 0..<Self.rounds where !undecided.isEmpty {
      for ping in undecided {
        ping.send()
        ping.sendBig(upTo: size)
      }
      _ = SystemClock().poll(every: .milliseconds(5), within: Self.interval) { () -> Bool? in
        for ping in undecided { ping.collect() }
        return undecided.isEmpty ? true : nil
      }
    }
    return pings.map { $0.flatMap(lowerMTU) }
  }

  private var undecided: [ICMPPingProbe] {
    pings.compactMap(\.self).filter { $0.routeMTU >= size && $0.result.passedSize < size }
  }

  private func lowerMTU(of ping: ICMPPingProbe) -> Int? {
    if ping.routeMTU < size { return ping.routeMTU }
    let result = ping.result
    let answersSmallPings = result.answered * 2 > result.sent
    return answersSmallPings && result.passedSize < size ? result.passedSize : nil
  }
}
