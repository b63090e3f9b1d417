import CorosyncConf

/// A fault of the network, with the nodes and links that it hits.
struct LinkFault {
  /// The kinds of faults; if the paths of one node show several, the first one is named.
  enum Kind: Comparable {
    case full, loss, flapping

    /// No packets pass, or only none of corosync.
    case cut, blocked
    case bigFrames, slow

    /// True if the same fault can look like another such one on the next path.
    var isUnsteady: Bool { self <= .flapping }
  }

  let nature: Kind
  let scope: LinkFaultScope
  var links: [UInt8]

  /// The pairs of nodes with the fault.
  var pairs: [NetworkMeasurements.NodePairSamples]

  /// Returns the faults of all links; a fault that several links have is returned once.
  static func all(in picture: NetworkMeasurements) -> [LinkFault] {
    var all: [LinkFault] = []
    for fault in picture.links.flatMap({ faults(on: $0, in: picture) }) {
      if let same = all.firstIndex(where: { ($0.nature, $0.scope) == (fault.nature, fault.scope) })
      {
        all[same].links += fault.links
        all[same].pairs += fault.pairs
      } else {
        all.append(fault)
      }
    }
    return all
  }

  private static func faults(on link: UInt8, in picture: NetworkMeasurements) -> [LinkFault] {
    let pairs = picture.pairs(on: link)
    // One lost ping in the whole cluster is no fault.
    let countsLostPings = pairs.flatMap(\.samples).map(\.pingsLost).reduce(0, +) >= 2
    var bad = pairs.compactMap { pair in
      nature(of: pair, on: link, in: picture, countsLostPings).map { (pair: pair, nature: $0) }
    }
    // Without knet, one cut also keeps nodes apart that reach each other.
    if !picture.isKnet, bad.contains(where: { $0.nature != .blocked }) {
      bad.removeAll { $0.nature == .blocked }
    }
    let groups = Dictionary(grouping: bad) { $0.nature.isUnsteady ? Kind.loss : $0.nature }
    return groups.sorted { $0.key < $1.key }.flatMap { _, group in
      var rest = group
      return LinkFaultScope.explaining(Set(group.map(\.pair.ids)), among: Set(pairs.map(\.ids)))
        .compactMap { scope -> LinkFault? in
          let hit = rest.filter { scope.contains($0.pair.ids) }
          rest.removeAll { scope.contains($0.pair.ids) }
          return hit.map(\.nature).min().map {
            LinkFault(nature: $0, scope: scope, links: [link], pairs: hit.map(\.pair))
          }
        }
    }
  }

  /// Returns the fault between two nodes; nil if there is none.
  private static func nature(
    of pair: NetworkMeasurements.NodePairSamples, on link: UInt8, in picture: NetworkMeasurements,
    _ countsLostPings: Bool
  ) -> Kind? {
    let samples = pair.samples
    let trustsPings = ![pair.first, pair.second].contains(where: \.packetFilter.limitsPings)
    let isSlow = samples.contains { ($0.latency ?? 0) > picture.latencyLimit }
    if isSlow, samples.contains(where: { $0.traffic >= busyTraffic }) { return .full }
    let scattered = samples.filter { trustsPings && $0.scatteredLoss != nil }
    if scattered.contains(where: { ($0.echo?.gaps ?? 0) >= 5 }) { return .loss }
    if picture.flaps(between: pair.ids, on: link) >= 2 {
      // A link also goes down if only corosync's own packets get lost now and then.
      let isSteady = samples.allSatisfy { $0.echo?.lost == 0 }
      return isSteady && samples.contains { $0.pongsReceived < $0.pingsSent } ? .loss : .flapping
    }
    if !scattered.isEmpty { return .loss }
    if trustsPings, samples.contains(where: \.wasInterrupted) { return .flapping }
    let down = samples.filter { !$0.works }
    if down.contains(where: { $0.pongsReceived == 0 || !$0.isToldByDaemon }) {
      // A path that has died during the watch has answered some of the pings.
      let isOpen = down.allSatisfy {
        $0.answersTCP || $0.echo.map { $0.lost * 10 < $0.sent } == true
      }
      return isOpen ? .blocked : .cut
    }
    if samples.contains(where: { $0.echo?.lostSize != nil }) { return .bigFrames }
    if isSlow { return .slow }
    return countsLostPings && samples.contains { $0.pingsLost > 0 } ? .loss : nil
  }

  /// The traffic in megabits a second from which on it may be the reason for slow answers.
  private static let busyTraffic = 0.5
}

extension NetworkMeasurements {
  /// Returns how often a link between two nodes went down in the last ten minutes without a reason
  /// on the nodes; 0 if the last time was over a minute ago.
  func flaps(between pair: Set<UInt32>, on link: UInt8) -> Int {
    let times = incidents.filter(\.isOfNetwork).flatMap { $0.timesDown(between: pair, on: link) }
      .filter { now - $0 < 600 }
    return times.contains { now - $0 < 60 } ? times.count : 0
  }
}
