import CorosyncConf

/// The path from this node to another one on one link, as it was during a few seconds.
struct PathSample: Codable, Sendable, Hashable {
  let peer: UInt32
  let link: UInt8

  /// The addresses that corosync uses for the two ends; nil if they are not known.
  var localAddress: String?
  var remoteAddress: String?

  /// True if the link is connected at the end; without knet, if the other node is a member.
  var isConnected = true

  /// False if corosync gave no answer, so that only this program's packets show the state.
  var isToldByDaemon = true

  /// The numbers of corosync's own pings in the last seconds; 0 without knet.
  var pingsSent = 0
  var pongsReceived = 0
  var pingsReceived = 0

  /// The number of corosync's pings that got no answer while the link was connected.
  var pingsLost = 0

  /// The average time until corosync's pings are answered, in milliseconds.
  var averageLatency: Double?

  /// The same for only the last seconds; nil unless the average is high.
  var recentLatency: Double?

  /// The results of this program's pings; nil if it can't send any.
  var echo: ICMPPingStatistics?

  /// True if the other address answers TCP; only tried if nothing else gets an answer.
  var answersTCP = false

  /// The number of times that the other node asked with ARP for this node's address.
  var arpQuestions = 0

  /// The hardware addresses of the devices that answer for the address of the other end, and of
  /// those that answer for the address of this end.
  var remoteDevices: Set<String> = []
  var localDevices: Set<String> = []

  /// The traffic of this node's interface in its busier direction, in megabits a second.
  var traffic = 0.0
}

extension PathSample {
  var local: IPAddress? { localAddress.flatMap { IPAddress($0) } }
  var remote: IPAddress? { remoteAddress.flatMap { IPAddress($0) } }

  /// True if corosync's packets pass in both directions.
  var works: Bool {
    guard isToldByDaemon else { return isAnswered }
    // The pong for a single ping may still be on its way.
    let lacksPongs = pingsSent >= 2 && pongsReceived <= 0
    return isConnected && !lacksPongs
  }

  /// The milliseconds above which a latency counts that only corosync has measured.
  static let highDaemonLatency = 50.0

  /// The time for an answer in the last seconds, in milliseconds; nil if it is not known.
  ///
  /// corosync sends only a few pings in that time, so their latency counts only if it is very high.
  var latency: Double? {
    if let measured = echo?.latency { return measured }
    guard let recentLatency, recentLatency > Self.highDaemonLatency else { return nil }
    return recentLatency
  }

  /// True if the other machine answers packets that are not corosync's.
  var isAnswered: Bool { answersTCP || (echo?.answered ?? 0) > 0 }

  /// True if a device has the other address; firewalls that drop pings and ssh let ARP through.
  var answersARP: Bool { !remoteDevices.isEmpty }

  /// True if neither corosync nor this program gets an answer.
  var isSilent: Bool { !works && !isAnswered }

  /// True if packets of the other node arrive here.
  ///
  /// A node that gets no answer from this one soon stops sending, and keeps asking for its address.
  var isHeard: Bool {
    let keepsAsking = !isAnswered && arpQuestions >= 3
    return works || pingsReceived > 0 || keepsAsking
  }

  /// The share of this program's pings that got lost here and there, in percent; nil for no loss.
  ///
  /// Many firewalls limit the rate of pings. So a high loss counts only if corosync has one too.
  var scatteredLoss: Int? {
    guard let echo else { return nil }
    // A gap is a run of pings without an answer, after which answers came again.
    let hasTwoLongGaps = echo.gaps == 2 && echo.hasLostMany
    let isScattered = echo.gaps >= 3 || hasTwoLongGaps
    let isCredible = echo.hasLostAtMostHalf || pingsLost > 0 || !works
    guard isScattered, isCredible else { return nil }
    return max(1, echo.lost * 100 / max(1, echo.sent))
  }

  /// True if the path was dead for a moment, and works again.
  var wasInterrupted: Bool {
    guard let echo else { return false }
    let hasLongGap = (1...2).contains(echo.gaps) && echo.lost >= 10
    guard hasLongGap else { return false }
    let daemonLostPings = pingsLost > 0 || pongsReceived < pingsSent
    // A higher loss may be a firewall's rate limit, so it counts only if corosync has lost pings
    // too.
    return echo.hasLostAtMostHalf || daemonLostPings
  }
}

extension ICMPPingStatistics {
  var hasLostAtMostHalf: Bool { lost * 2 <= sent }
}

extension Configuration {
  /// The highest time for an answer over a link that counts as good, in milliseconds.
  ///
  /// Proxmox VE asks for less than 5 ms. Other clusters may be spread on purpose, and then have a
  /// longer token timeout than the default of 3000 ms; their limit is 1/200 of that timeout.
  func latencyLimit(isOfProxmox: Bool) -> Double {
    let token = projection["totem.token"]?.value.unsigned ?? 0
    let mayBeSpread = !isOfProxmox && token > 3000
    return mayBeSpread ? Double(token) / 200 : 5
  }
}

/// Returns a time such as `0.3 ms` or `41 ms`.
package func millisecondsText(_ time: Double) -> String {
  // The bounds keep the conversion from trapping. From 10 ms on, the tenths are left out.
  let tenths = Int(min(max(time, 0), 1e9) * 10 + 0.5)
  return tenths < 100 ? "\(tenths / 10).\(tenths % 10) ms" : "\(tenths / 10) ms"
}
