import CorosyncConf

/// What followed the origin of an incident.
extension IncidentAnalyzer {
  /// The later events, each kind once, in the order of time.
  var results: [Incident.Result] {
    var results = signs.compactMap { entry in
      text(ofFencing: entry).map { Incident.Result(time: entry.time, text: $0) }
    }
    results += lostLinks
    if let lossOfQuorum { results.append(lossOfQuorum) }
    if let departure {
      let nodes = departure.event.nodes
      results.append(.init(time: departure.time, text: "\(names(nodes)) left the cluster"))
      results += nodes.flatMap { comeback(of: $0, after: departure) }
    } else if let recoveryOfLink {
      results.append(recoveryOfLink)
    }
    return results.sorted { $0.time < $1.time }.uniqued(on: \.text)
  }

  /// Returns nil unless the entry says that Pacemaker or a watchdog has fenced a node.
  func text(ofFencing entry: Entry) -> String? {
    switch entry.kind {
    case .fenced: "Pacemaker fenced \(escaped(entry.event.name ?? ""))"
    case .watchdog: "the watchdog reset \(name(entry.node))"
    default: nil
    }
  }

  /// The first loss of each link, with the nodes that it has hit.
  private var lostLinks: [Incident.Result] {
    linkLosses.uniqued(on: \.event.link).map { first in
      let losses = linkLosses.filter { $0.event.link == first.event.link }
      let reporters = Set(losses.map(\.node))
      let peers = Set(losses.flatMap(\.event.nodes))
      let common = peers.filter { node in losses.allSatisfy { $0.pair.contains(node) } }
      let place =
        if common.count == 1 {
          "to \(names(common))"
        } else if reporters.isDisjoint(with: peers) {
          "to \(names(peers))"
        } else {
          "between \(names(reporters.union(peers)))"
        }
      return .init(time: first.time, text: "link \(first.event.link ?? 0) \(place) went down")
    }
  }

  private var lossOfQuorum: Incident.Result? {
    // Every node begins without quorum.
    let losses = signs.filter { $0.kind == .quorumLost && !followsStart($0) }
    guard let first = losses.first else { return nil }
    let nodes = Set(losses.map(\.node))
    return .init(time: first.time, text: "\(names(nodes)) lost quorum")
  }

  private func followsStart(_ sign: Entry) -> Bool {
    events.contains { entry in
      entry.node == sign.node && entry.kind == .start && (0..<5).contains(sign.time - entry.time)
    }
  }

  /// The first return of a lost link after the last loss, for an incident in which no member left.
  private var recoveryOfLink: Incident.Result? {
    guard let lastLoss = linkLosses.last else { return nil }
    let recovery = events.first { entry in
      guard entry.kind == .linkUp, entry.time >= lastLoss.time else { return false }
      return linkLosses.contains { $0.pair == entry.pair && $0.event.link == entry.event.link }
    }
    guard let recovery else { return nil }
    let link = recovery.event.link ?? 0
    return .init(time: recovery.time, text: "link \(link) came back up, and no member had left")
  }

  private func comeback(of node: UInt32, after departure: Entry) -> [Incident.Result] {
    let join = events.first { entry in
      let isSeenByPeer = entry.node != node && entry.event.nodes.contains(node)
      return entry.kind == .membersJoined && isSeenByPeer && entry.time >= departure.time - 0.1
    }
    let endOfAbsence = join?.time ?? .infinity
    let boot = events.first { entry in
      let isDuringAbsence = entry.time >= start && entry.time <= endOfAbsence
      return entry.kind == .boot && entry.node == node && isDuringAbsence
    }
    var results: [Incident.Result] = []
    if let boot { results.append(.init(time: boot.time, text: "\(name(node)) booted")) }
    if let join { results.append(.init(time: join.time, text: "\(name(node)) rejoined")) }
    return results
  }
}
