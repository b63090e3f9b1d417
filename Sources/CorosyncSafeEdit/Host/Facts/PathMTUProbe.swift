import CorosyncConf

/// A test of whether packets of a size reach other machines without being fragmented.
///
/// If a firewall drops all pings, only the MTU of the route is known.
struct PathMTUProbe {
  /// The names of the cases are part of the protocol between the nodes.
  enum Result: Codable, Hashable, Sendable {
    /// A ping of the size was answered.
    case fits
    /// The route or the answered pings allow only this many bytes.
    case tooNarrow(mtu: Int)
    /// The route allows the size, but even small pings are not answered, or can't be sent.
    case unmeasured
  }

  private static let rounds = 10

  /// The size in bytes, with the IP header.
  private let size: Int

  /// The pings in the order of the paths; nil for those that can't be tested.
  private let pings: [ICMPPingProbe?]

  init(_ paths: [PathProbe.Ends], size: Int) {
    self.size = min(size, PacketSize.largest)
    pings = paths.map { ends in
      guard let local = IPAddress(ends.local), let remote = IPAddress(ends.remote),
        let ping = ICMPPingProbe(from: local, to: remote), ping.result.refusal == nil
      else { return nil }
      return ping
    }
  }

  /// Tests all paths at the same time; returns the results in their order.
  func run() -> [Result] {
    for _ in 0..<Self.rounds where !undecided.isEmpty {
      let pinged = undecided
      for ping in pinged {
        ping.send()
        ping.sendBig(upTo: size)
      }
      pinged.awaitAnswers { undecided.isEmpty }
    }
    return pings.map { $0.map(result) ?? .unmeasured }
  }

  private var undecided: [ICMPPingProbe] {
    pings.compactMap(\.self).filter { $0.routeMTU >= size && $0.result.passedSize < size }
  }

  private func result(of ping: ICMPPingProbe) -> Result {
    if ping.routeMTU < size { return .tooNarrow(mtu: ping.routeMTU) }
    let pings = ping.result
    if pings.passedSize >= size { return .fits }
    let answersSmallPings = pings.answered * 2 > pings.sent
    return answersSmallPings ? .tooNarrow(mtu: pings.passedSize) : .unmeasured
  }
}
