import CorosyncConf

/// The judgment of the rehearsal of new links.
struct RehearsalVerdict {
  private typealias Path = PlannedLinks.Path

  let links: PlannedLinks
  let results: RehearsalResults
  let quality: LinkQuality
  let configuration: Configuration

  /// The members' ends of the links after the change.
  let endpoints: [NodeID: [LinkEndpoint]]

  /// The objections to ports that are occupied or closed, and to routes that explain a silence.
  var portObjections: [Objection] {
    (occupiedPorts + pathsByLink.flatMap(silence)).uniqued(on: \.description).map { objection in
      var objection = objection
      objection.risk = NewNetworkVerdict.risk
      return objection
    }
  }

  /// The objections to new networks that lose packets or are slow.
  var qualityObjections: [Objection] {
    newNetworks.flatMap { paths in
      let ofLoss = objection(
        to: paths, fault: heavyLoss,
        advice: "check the NICs, cables and switch ports of that network")
      let ofSize = objection(
        to: paths, fault: lossOfLargePackets,
        advice: "set the same MTU on the interfaces and the switch ports of that network")
      let ofLatency = objection(
        to: paths, fault: slowness, advice: "use a faster or less busy network")
      return [ofLoss, ofSize, ofLatency].compactMap(\.self)
    }
  }

  /// The warnings about paths that were not rehearsed, and about a latency that was accepted.
  var warnings: [String] { untestedPorts + newNetworks.compactMap(acceptedLatency) }

  /// The answered paths between new addresses, by link.
  private var newNetworks: [[Path]] {
    // A temporary link often has the addresses of a final one, which then stands for both.
    let judged = links.paths.filter { $0.hasNewAddresses && results.latency(of: $0.udp) != nil }
    // `uniqued` keeps the first of equal paths, so those of final links are put in front.
    let finalFirst = judged.filter { links.final.contains($0.link) } + judged
    let distinct = finalFirst.uniqued(on: \.addresses.ends)
    return links.started.map { link in distinct.filter { $0.link == link } }
  }

  /// One warning for each link with paths that were not rehearsed, for another reason than a port
  /// that has its own objection.
  private var untestedPorts: [String] {
    pathsByLink.compactMap { link, paths in
      let untested = paths.filter { results.paths[$0.udp] == nil && !hasOccupiedEnd($0) }
      if untested.isEmpty { return nil }
      return "port \(link.port) of \(links.name(of: link)) could not be tested in advance "
        + "\(place(of: untested)): \(obstacle(to: untested, on: link))"
    }
  }

  private var pathsByLink: [(PlannedLink, [Path])] {
    let paths = links.paths
    return links.started.map { link in (link, paths.filter { $0.link == link }) }
  }

  /// Returns why paths were not rehearsed, to follow "could not be tested in advance".
  private func obstacle(to paths: [Path], on link: PlannedLink) -> String {
    guard link.isKnetOverUDP else { return "only knet over UDP can be" }
    if paths.contains(where: links.isLocalEndInUse) { return "corosync is using it" }
    if paths.contains(where: { results.bindings[$0.udp.localEnd] == .unavailable }) {
      return "it could not be opened"
    }
    return "a node was busy"
  }

  // MARK: Ports

  private func hasOccupiedEnd(_ path: Path) -> Bool {
    [path.udp, path.udp.reversed].contains { udp in
      if case .occupied = results.bindings[udp.localEnd] { true } else { false }
    }
  }

  private var occupiedPorts: [Objection] {
    links.paths.uniqued(on: \.udp.localEnd).compactMap { path in
      guard case .occupied(let holder) = results.bindings[path.udp.localEnd] else { return nil }
      let program = holder.program.map { escaped($0) } ?? "another program"
      let process = holder.process.map { " (process \($0))" } ?? ""
      return Objection(
        forcedBy: Preflight.Check.links,
        "\(links.name(of: path.link)) needs UDP port \(path.udp.port) on \(path.udp.local), but "
          + "\(program)\(process) is using it",
        advice: "stop that program, or give it another port"
      ).on(configuration.node(path.from)?.label ?? "")
    }
  }

  /// Returns the objections to the silent paths of a link: a wrong route, or else a closed port.
  private func silence(of link: PlannedLink, _ paths: [Path]) -> [Objection] {
    let silent = paths.filter { results.isSilent($0.udp) }
    if silent.isEmpty { return [] }
    let working = results.workingEnds
    let detoured = paths.filter { $0.hasNewAddresses && detours(on: [$0]) != nil }
    // If a detour works for one path of a node, the detours of that node count as intended.
    let intended = Set(detoured.filter { working.contains($0.addresses.ends) }.map(\.from))
    let misrouted = detoured.filter { results.isSilent($0.udp) && !intended.contains($0.from) }
    let explained = Set(misrouted.map(\.pair))
    let ofPort = closedPort(of: link, on: silent.filter { !explained.contains($0.pair) })
    guard let detours = detours(on: misrouted) else { return ofPort }
    let ofRoutes = Objection(
      forcedBy: Preflight.Check.links,
      "the new network does not work \(place(of: misrouted)): \(detours.text)",
      advice: detours.advice)
    return [ofRoutes] + ofPort
  }

  private func detours(on paths: [Path]) -> RouteDetours? {
    RouteDetours(on: paths.map(\.addresses), endpoints, in: configuration)
  }

  private func closedPort(of link: PlannedLink, on silent: [Path]) -> [Objection] {
    guard let example = silent.first else { return [] }
    let addresses = silent.compactMap { link.addresses[$0.from] }
    let networks = links.members.flatMap { endpoints[$0] ?? [] }.compactMap(\.network)
    let network = networks.first { addresses.allSatisfy($0.contains) }
    let location =
      network.map { "in \($0)" } ?? "from \(example.udp.local) to \(example.udp.remote)"
    return [
      Objection(
        forcedBy: Preflight.Check.links,
        "\(links.name(of: link)) would not connect: no answer on UDP port "
          + "\(link.port) \(location), \(place(of: silent))",
        advice: "open UDP port \(link.port) in the firewalls on and between these nodes")
    ]
  }

  // MARK: Quality

  private func heavyLoss(on path: Path) -> String? {
    guard let loss = results.loss(on: path.udp), loss.isHeavy else { return nil }
    return "loses packets: \(loss.lost) of \(loss.sent) got no answer"
  }

  private func lossOfLargePackets(on path: Path) -> String? {
    guard let result = results.paths[path.udp], let size = result.lostSize else { return nil }
    return LinkQuality.fault(losing: size, passing: result.passedSize)
  }

  private func slowness(of path: Path) -> String? {
    quality.fault(
      ofLatency: results.latency(of: path.udp), running: results.runningLatencies[path.pair])
  }

  /// Returns a warning if paths are too slow for `doctor`, but not slower than the running links.
  private func acceptedLatency(on paths: [Path]) -> String? {
    let slow = paths.filter { path in
      let latency = results.latency(of: path.udp) ?? 0
      return latency > quality.latencyLimit && slowness(of: path) == nil
    }
    guard let latency = slow.compactMap({ results.latency(of: $0.udp) }).max() else { return nil }
    return "the new network \(place(of: slow)) has a latency of \(millisecondsText(latency)), "
      + "similar to the running links; doctor warns above \(millisecondsText(quality.latencyLimit))"
  }

  /// Returns one objection for all paths for which `fault` returns a text; nil if there are none.
  private func objection(to paths: [Path], fault: (Path) -> String?, advice: String) -> Objection? {
    let faulty = paths.filter { fault($0) != nil }
    guard let example = faulty.first, let text = fault(example) else { return nil }
    var objection = Objection(
      id: NewLinkTrial.checkName,
      message: "the new network \(place(of: faulty)) \(text)"
        + " (\(example.udp.local) to \(example.udp.remote))",
      advice: advice, isForcible: true)
    objection.risk = "nodes can drop out while this link carries the traffic"
    return objection
  }

  /// Returns the words that say between which nodes these paths are.
  private func place(of paths: [Path]) -> String {
    let ids = links.members.map(\.rawValue)
    var allPairs: Set<FaultyPairs.Pair> = []
    for near in ids {
      for far in ids where far > near { allPairs.insert([near, far]) }
    }
    return FaultyPairs.place(of: Set(paths.map(\.pair)), among: allPairs, in: configuration)
  }
}
