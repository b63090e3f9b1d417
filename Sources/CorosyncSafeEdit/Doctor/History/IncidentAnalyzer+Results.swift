import CorosyncConf

/// What followed the origin of an incident.
extension IncidentAnalyzer {
  /// Returns the events that the origin does not state, in the order of time.
  func results(of beginning: Beginning) -> [Incident.Result] {
    var results = lostLinks + departures + [lossOfQuorum, voteOfDevice].compactMap(\.self)
    results += fencings + restarts(after: beginning) + comebacks(after: beginning)
    if let recoveryOfLink { results.append(recoveryOfLink) }
    if let returnOfQuorum { results.append(returnOfQuorum) }
    if let changeOfVotes {
      results.insert(.init(time: changeOfVotes.time, text: changeOfVotes.message), at: 0)
    } else if let recentChange, ![.change, .stop, .shutdown].contains(beginning.origin) {
      results.append(.init(time: recentChange.time, text: "earlier, \(recentChange.message)"))
    }
    return results.filter { $0.text != beginning.message }.uniqued().sorted { $0.time < $1.time }
  }

  /// What was lost, without a cause: members and quorum, or else daemons, or else links.
  var losses: [String] {
    let outages = departures + [lossOfQuorum].compactMap(\.self) + fencings
    if !outages.isEmpty { return outages.map(\.text).uniqued() }
    if uncleanRestarts.isEmpty { return lostLinks.map(\.text) }
    return ["corosync on \(names(Set(uncleanRestarts.map(\.node)))) restarted without a shutdown"]
  }

  private var fencings: [Incident.Result] {
    signs.compactMap { entry in
      text(ofFencing: entry).map { Incident.Result(time: entry.time, text: $0) }
    }.uniqued(on: \.text)
  }

  private var departures: [Incident.Result] {
    var results: [Incident.Result] = []
    var inPartitions: Set<UInt32> = []
    if membership.isEvenSplit, let departure {
      let sides = membership.sides.map { names($0) }
      let text = "the cluster split into partitions: \(sides.joined(separator: "; "))"
      results.append(.init(time: departure.time, text: text))
      inPartitions = Set(membership.sides.joined())
    }
    for departure in membership.departures {
      let nodes = Set(departure.event.nodes).subtracting(inPartitions)
      if nodes.isEmpty { continue }
      results.append(.init(time: departure.time, text: "\(names(nodes)) left the cluster"))
    }
    return results
  }

  /// The unclean restarts, and the crashes that followed the origin.
  private func restarts(after beginning: Beginning) -> [Incident.Result] {
    // The origin has already said of these nodes that they ended without a shutdown.
    let told = [.crash, .reset].contains(beginning.origin) ? nodesWithUnloggedEnd : []
    let restarts = uncleanRestarts.map { restart in
      let verb = told.contains(restart.node) ? "started again" : "restarted without a shutdown"
      return Incident.Result(time: restart.time, text: "corosync on \(name(restart.node)) \(verb)")
    }
    let crashes = signs.filter { $0.kind == .crash }.uniqued(on: \.node)
      .filter { crash in
        let isOrigin = beginning.origin == .crash && crash.node == beginning.node
        return !isOrigin
      }
    return restarts + crashes.map { .init(time: $0.time, text: text(ofCrash: $0, among: [])) }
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
      let peersInEveryLoss = peers.filter { node in losses.allSatisfy { $0.pair.contains(node) } }
      let place =
        if peersInEveryLoss.count == 1 {
          "to \(names(peersInEveryLoss))"
        } else if reporters.isDisjoint(with: peers) {
          "to \(names(peers))"
        } else {
          "between \(names(reporters.union(peers)))"
        }
      return .init(time: first.time, text: "link \(first.event.link ?? 0) \(place) went down")
    }
  }

  var lossOfQuorum: Incident.Result? {
    let losses = signs.filter { $0.kind == .quorumLost }
    guard let first = losses.first else { return nil }
    return .init(time: first.time, text: "\(names(Set(losses.map(\.node)))) lost quorum")
  }

  /// The return of quorum, if no member has brought it back by rejoining.
  private var returnOfQuorum: Incident.Result? {
    let lastLosses = signs.filter { $0.kind == .quorumLost }.reversed().uniqued(on: \.node)
    let returns = lastLosses.compactMap { loss -> Entry? in
      // Whole seconds don't tell the order, which the events of one node have kept.
      let own = events.filter { $0.node == loss.node }
      guard let index = own.lastIndex(where: { $0.event == loss.event }) else { return nil }
      let next = own[index...].first { [.quorumGained, .membersJoined, .start].contains($0.kind) }
      return next?.kind == .quorumGained ? next : nil
    }
    guard let time = returns.map(\.time).max() else { return nil }
    return .init(time: time, text: "\(names(Set(returns.map(\.node)))) regained quorum")
  }

  /// The decision of the quorum device between two sides.
  ///
  /// corosync-qdevice logs its vote only for debugging. But corosync logs that it waits for the vote,
  /// and a side without a majority of its own keeps quorum only if it gets the vote.
  private var voteOfDevice: Incident.Result? {
    let losers = Set(signs.filter { $0.kind == .quorumLost }.map(\.node))
    guard haveEqualVotes, let departure, let lossOfQuorum else { return nil }
    let haveLosersLeft = losers.isSubset(of: departure.event.nodes)
    let sideOfWitness = membership.sides.first { $0.contains(departure.node) }
    guard haveLosersLeft, let winners = sideOfWitness else { return nil }
    let departedCount = departure.event.nodes.count
    let remainingCount = names.count - departedCount
    let hasOwnMajority = remainingCount > departedCount
    let hasAskedDevice = events.contains { entry in
      let isAtDeparture = abs(entry.time - departure.time) <= 1
      return entry.kind == .devicePoll && entry.node == departure.node && isAtDeparture
    }
    guard hasAskedDevice, !hasOwnMajority else { return nil }
    return .init(
      time: lossOfQuorum.time,
      text: "the quorum device gave its vote to \(names(winners)), not to \(names(losers))")
  }

  /// The first return of a lost link after the last loss, for an incident that cost only links.
  private var recoveryOfLink: Incident.Result? {
    guard !signs.showOutage, let lastLoss = linkLosses.last else { return nil }
    let recovery = events.first { entry in
      guard entry.kind == .linkUp, entry.time >= lastLoss.time else { return false }
      return linkLosses.contains { $0.pair == entry.pair && $0.event.link == entry.event.link }
    }
    guard let recovery else { return nil }
    let text = "link \(recovery.event.link ?? 0) came back up"
    // Another incident can have happened while the link was down.
    let meanwhile = events.filter { $0.time >= start && $0.time <= recovery.time }
    return .init(
      time: recovery.time, text: meanwhile.showOutage ? text : "\(text), and no member had left")
  }

  /// The boots and rejoins of the nodes that have left or restarted.
  private func comebacks(after beginning: Beginning) -> [Incident.Result] {
    // A node that exits as soon as it has joined arrives in the same second, which is no return.
    let isUnwantedExit = [.outdatedFile, .silence].contains(beginning.origin)
    if isUnwantedExit, let node = signs.first?.stoppedNode, let departure {
      return comeback(of: node, since: departure.time + 0.5)
    }
    guard let departure else {
      return uncleanRestarts.flatMap { comeback(of: $0.node, since: $0.time) }
    }
    var results: [Incident.Result] = []
    // In an even split, the side that has logged the departure was away for the others, too.
    if membership.isEvenSplit { results += comeback(of: departure.node, since: departure.time) }
    for departure in membership.departures {
      for node in departure.event.nodes { results += comeback(of: node, since: departure.time) }
    }
    return results
  }

  /// Returns the first arrival of a node that another node has logged from a time on.
  func rejoin(of node: UInt32, since time: Double) -> Entry? {
    // If a node leaves and joins in one step, corosync logs the arrival first.
    events.first { $0.reports(.membersJoined, of: node) && $0.time >= time - 0.1 }
  }

  private func comeback(of node: UInt32, since time: Double) -> [Incident.Result] {
    let join = rejoin(of: node, since: time)
    let endOfAbsence = join?.time ?? .infinity
    let boot = events.first { entry in
      let isDuringAbsence = entry.time >= start && entry.time <= endOfAbsence
      return entry.kind == .boot && entry.node == node && isDuringAbsence
    }
    var results: [Incident.Result] = []
    if let boot { results.append(.init(time: boot.time, text: "\(name(node)) booted")) }
    if let join {
      results.append(.init(time: max(join.time, time), text: "\(name(node)) rejoined"))
    }
    return results
  }
}
