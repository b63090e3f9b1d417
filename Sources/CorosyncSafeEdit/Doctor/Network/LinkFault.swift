import CorosyncConf

/// A fault of the network, with the nodes and links that it hits.
struct LinkFault {
  /// The kinds of faults; if the paths of one node show several, the first one is named.
  enum Kind: Comparable {
    case full, loss, flapping

    /// No packets pass, or only none of corosync.
    case cut, blocked
    case bigFrames, slow

    /// Equal for the kinds that one fault can have on different paths.
    fileprivate var group: Kind {
      switch self {
      case .full, .loss, .flapping: .loss
      case .cut, .blocked, .bigFrames, .slow: self
      }
    }
  }

  private struct FaultyPair {
    let pair: NetworkMeasurements.NodePairSamples
    let kind: Kind
  }

  let kind: Kind
  let scope: LinkFaultScope
  var links: [UInt8]

  /// The pairs of nodes with the fault.
  var pairs: [NetworkMeasurements.NodePairSamples]

  /// Returns the faults of all links; a fault that several links have is returned once.
  static func all(in network: NetworkMeasurements) -> [LinkFault] {
    var all: [LinkFault] = []
    for fault in network.links.flatMap({ faults(on: $0, in: network) }) {
      if let same = all.firstIndex(where: fault.isAlike) {
        all[same].links += fault.links
        all[same].pairs += fault.pairs
      } else {
        all.append(fault)
      }
    }
    return all
  }

  private func isAlike(_ other: LinkFault) -> Bool {
    kind == other.kind && scope == other.scope
  }

  private static func faults(on link: UInt8, in network: NetworkMeasurements) -> [LinkFault] {
    let pairs = network.pairs(on: link)
    // One lost ping in the whole cluster is no fault.
    let countsLostPings = pairs.flatMap(\.samples).map(\.pingsLost).reduce(0, +) >= 2
    var bad = pairs.compactMap { pair in
      kindOfFault(of: pair, on: link, in: network, countsLostPings: countsLostPings)
        .map { FaultyPair(pair: pair, kind: $0) }
    }
    // Without knet, one fault also keeps nodes apart that reach each other. Their pairs only look
    // blocked, so they are dropped if there is another fault.
    if !network.isKnet, bad.contains(where: { $0.kind != .blocked }) {
      bad.removeAll { $0.kind == .blocked }
    }
    let groups = Dictionary(grouping: bad, by: \.kind.group)
    return groups.sorted { $0.key < $1.key }.flatMap { _, group in
      faults(explaining: group, among: pairs, on: link)
    }
  }

  /// Returns the faults that together explain some similar pairs; each pair belongs to one.
  private static func faults(
    explaining group: [FaultyPair], among pairs: [NetworkMeasurements.NodePairSamples],
    on link: UInt8
  ) -> [LinkFault] {
    let scopes = LinkFaultScope.explaining(Set(group.map(\.pair.ids)), among: Set(pairs.map(\.ids)))
    var unexplained = group
    var faults: [LinkFault] = []
    for scope in scopes {
      let hit = unexplained.filter { scope.contains($0.pair.ids) }
      unexplained.removeAll { scope.contains($0.pair.ids) }
      guard let kind = hit.map(\.kind).min() else { continue }
      faults.append(LinkFault(kind: kind, scope: scope, links: [link], pairs: hit.map(\.pair)))
    }
    return faults
  }

  /// Returns the fault between two nodes; nil if there is none.
  ///
  /// `countsLostPings` is true if the link has lost enough of corosync's pings for that to be a
  /// fault.
  private static func kindOfFault(
    of pair: NetworkMeasurements.NodePairSamples, on link: UInt8, in network: NetworkMeasurements,
    countsLostPings: Bool
  ) -> Kind? {
    let samples = pair.samples
    let isSlow = samples.contains { ($0.latency ?? 0) > network.latencyLimit }
    let isBusy = samples.contains { $0.traffic >= busyTraffic }
    if isSlow, isBusy { return .full }
    let flaps = network.flaps(between: pair.ids, on: link)
    if let kind = intermittentFault(of: pair, flaps: flaps) { return kind }
    if let kind = outage(in: samples) {
      // The firewall of Proxmox VE drops pings too, so only its rules tell it from a cut.
      let isPortDropped = [pair.first, pair.second].contains { node in
        network.ports[link].map(node.packetFilter.closes) ?? false
      }
      let isOneDeviceUp = samples.allSatisfy { $0.remoteDevices.count == 1 }
      return isPortDropped && isOneDeviceUp ? .blocked : kind
    }
    if samples.contains(where: { $0.echo?.lostSize != nil }) { return .bigFrames }
    if isSlow { return .slow }
    if countsLostPings, samples.contains(where: { $0.pingsLost > 0 }) { return .loss }
    return nil
  }

  /// Returns the fault if packets pass only some of the time.
  private static func intermittentFault(of pair: NetworkMeasurements.NodePairSamples, flaps: Int)
    -> Kind?
  {
    let limitsPings = [pair.first, pair.second].contains(where: \.packetFilter.limitsPings)
    // If a firewall limits the rate of pings, their loss says nothing about the network.
    let trusted = limitsPings ? [] : pair.samples
    let scattered = trusted.filter { $0.scatteredLoss != nil }
    let hasManyGaps = scattered.contains { ($0.echo?.gaps ?? 0) >= 5 }
    if hasManyGaps { return .loss }
    if flaps >= 2 {
      // A link also goes down if only corosync's own packets get lost now and then.
      let passesPings = pair.samples.allSatisfy { $0.echo?.lost == 0 }
      let losesOwnPackets = pair.samples.contains { $0.pongsReceived < $0.pingsSent }
      return passesPings && losesOwnPackets ? .loss : .flapping
    }
    if !scattered.isEmpty { return .loss }
    return trusted.contains(where: \.wasInterrupted) ? .flapping : nil
  }

  /// Returns the fault if none of corosync's packets pass.
  private static func outage(in samples: [PathSample]) -> Kind? {
    let down = samples.filter { !$0.works }
    let isDead = down.contains { $0.pongsReceived == 0 || !$0.isToldByDaemon }
    guard isDead else { return nil }
    // If several devices have the address, the wrong one may be what answers.
    let isBlocked = down.allSatisfy { $0.passesOtherPackets && $0.remoteDevices.count < 2 }
    return isBlocked ? .blocked : .cut
  }

  /// The traffic in megabits a second from which on it may be the reason for slow answers.
  private static let busyTraffic = 0.5
}

extension PathSample {
  fileprivate var passesOtherPackets: Bool {
    if answersTCP { return true }
    guard let echo else { return false }
    // Some answers are not enough, because a path that has died during the watch has those too.
    let hasLostUnderOneTenth = echo.lost * 10 < echo.sent
    return hasLostUnderOneTenth
  }
}

extension NetworkMeasurements {
  /// Returns how often a link between two nodes went down in the last ten minutes without a reason
  /// on the nodes; 0 if the last time was over a minute ago.
  ///
  /// The losses are counted for each end, without the incidents that began at another node. The
  /// result is the count of `suspect`, or else the higher one.
  func flaps(between pair: Set<UInt32>, on link: UInt8, blaming suspect: UInt32? = nil) -> Int {
    let ends = suspect.map { Set([$0]) } ?? pair
    let counts = ends.map { end in
      let times = recentLosses(between: pair, on: link, blaming: end)
      return times.contains { now - $0 < 60 } ? times.count : 0
    }
    return counts.max() ?? 0
  }

  /// Returns the times in the last ten minutes at which the network cut a link between two nodes.
  ///
  /// With a `suspect`, the outages that began at another node are left out.
  func recentLosses(between pair: Set<UInt32>, on link: UInt8, blaming suspect: UInt32? = nil)
    -> [Double]
  {
    let own = incidents.filter { incident in
      guard let suspect, let culprit = incident.nodeID else { return true }
      return culprit == suspect
    }
    return own.filter(\.isOfNetwork).flatMap { $0.timesDown(between: pair, on: link) }
      .filter { now - $0 < 600 }
  }
}
