import CorosyncConf

/// The judgment of the rehearsal of new links.
struct RehearsalVerdict {
  private typealias Path = PlannedLinks.Path

  let links: PlannedLinks
  let results: RehearsalResults
  let quality: LinkQuality
  let configuration: Configuration

  /// The networks in which the members have their addresses.
  let networks: [IPNetwork]

  /// The objections to ports that are occupied or closed.
  var portObjections: [Objection] {
    (occupiedPorts + pathsByLink.flatMap(closedPorts)).map { objection in
      var objection = objection
      objection.risk = NewNetworkVerdict.risk
      return objection
    }
  }

  /// The objections to new networks that lose large packets or are slow.
  var qualityObjections: [Objection] {
    // A temporary link often has the addresses of a final one, which then stands for both.
    let judged = links.paths.filter { $0.hasNewAddresses && results.latency(of: $0.udp) != nil }
    let finalFirst = judged.filter { links.final.contains($0.link) } + judged
    let distinct = finalFirst.uniqued { [$0.udp.local, $0.udp.remote] }
    return links.started.flatMap { link in
      let paths = distinct.filter { $0.link == link }
      let ofSize = objection(
        to: paths, fault: lossOfLargePackets,
        advice: "set the same MTU on the interfaces and the switch ports of that network")
      let ofLatency = objection(
        to: paths, fault: slowness, advice: "use a faster or less busy network")
      return [ofSize, ofLatency].compactMap(\.self)
    }
  }

  /// One warning for each link with paths that were not rehearsed.
  var warnings: [String] {
    pathsByLink.compactMap { link, paths in
      let untested = paths.filter { results.paths[$0.udp] == nil }
      if untested.isEmpty { return nil }
      return "port \(link.port) of \(links.name(of: link)) could not be tested in advance "
        + "\(place(of: untested)): \(obstacle(to: untested, on: link))"
    }
  }

  private var pathsByLink: [(PlannedLink, [Path])] {
    let paths = links.paths
    return links.started.map { link in (link, paths.filter { $0.link == link }) }
  }

  private func obstacle(to paths: [Path], on link: PlannedLink) -> String {
    guard link.isKnetOverUDP else { return "only knet over UDP can be" }
    if paths.contains(where: links.isLocalEndInUse) { return "corosync is using it" }
    if paths.contains(where: { results.bindings[$0.udp.localEnd] == .unavailable }) {
      return "it could not be opened"
    }
    return "a node was busy"
  }

  // MARK: Ports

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

  private func closedPorts(of link: PlannedLink, _ paths: [Path]) -> [Objection] {
    let silent = paths.filter { results.isSilent($0.udp) }
    guard let example = silent.first else { return [] }
    let addresses = silent.compactMap { link.addresses[$0.from] }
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

  private func lossOfLargePackets(on path: Path) -> String? {
    guard let result = results.paths[path.udp], let size = result.lostSize else { return nil }
    return LinkQuality.fault(losing: size, passing: result.passedSize)
  }

  private func slowness(of path: Path) -> String? {
    quality.fault(
      ofLatency: results.latency(of: path.udp), running: results.runningLatencies[path.pair])
  }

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

  private func place(of paths: [Path]) -> String {
    let ids = links.members.map(\.rawValue)
    let all = ids.flatMap { near in ids.filter { $0 > near }.map { far in Set([near, far]) } }
    return FaultyPairs.place(of: Set(paths.map(\.pair)), among: Set(all), in: configuration)
  }
}
