import CorosyncConf

/// The judgment of the probes that the members have sent to each other's new addresses.
///
/// A firewall may drop everything but corosync's packets. So silence counts only with other evidence.
struct NewNetworkVerdict {
  typealias Probe = (path: NewPath, result: PathProbe.Result)

  /// What makes an unanswered ping a fault.
  enum Evidence {
    /// The silent machine answers another node on the same link.
    case ifOthersAreAnswered
    /// The ping left through the wrong interface, as it does if only the default route takes it.
    ///
    /// This suits a renumbering, after which a firewall may admit only those who kept their address.
    case onDetour
  }

  static let risk = "the change fails after the reload if the link does not connect"

  private let probes: [Probe]
  private let rehearsed: Set<NewPath>
  private let endpoints: [NodeID: [LinkEndpoint]]
  private let configuration: Configuration
  private let evidence: Evidence

  /// Keeps the probes that count.
  ///
  /// The `rehearsed` paths were tested with UDP too, which says more than a ping. Their probes count
  /// only if they explain a silence: no route, or no neighbor.
  init(
    probes: [Probe], rehearsed: Set<NewPath> = [], endpoints: [NodeID: [LinkEndpoint]] = [:],
    configuration: Configuration, silenceCounts evidence: Evidence = .ifOthersAreAnswered
  ) {
    self.probes = probes.filter { path, result in
      // An offline node is expected to be silent, so only a missing route to it counts.
      if path.leadsToOfflineNode { return result == .noRoute }
      return !rehearsed.contains(path) || result == .noRoute || result == .unresolved
    }
    self.rehearsed = rehearsed
    self.endpoints = endpoints
    self.configuration = configuration
    self.evidence = evidence
  }

  /// One objection for each node or group of nodes that is cut off, by link.
  var objections: [Objection] {
    probesByLink.flatMap { probes in
      let failed = failures(among: probes)
      let tested = pairs(of: probes.filter { $0.result != .untested }).union(rehearsed.map(\.pair))
      let faults = FaultyPairs.explaining(pairs(of: failed), among: tested)
      return faults.compactMap { fault -> Objection? in
        let ofFault = failed.filter { fault.pairs.contains($0.path.pair) }
        let clearest = ofFault.min { rank(of: $0, in: fault) < rank(of: $1, in: fault) }
        return clearest.map { objection(to: fault, shownBy: $0, detours: detours(of: ofFault)) }
      }
    }
  }

  /// One warning for each link with paths that the probes have shown neither to work nor to fail.
  var warnings: [String] {
    probesByLink.compactMap { probes in
      let decided = workingPairs(among: probes).union(pairs(of: failures(among: probes)))
      let undecided = probes.filter { !decided.contains($0.path.pair) }
      guard let link = undecided.first?.path.link else { return nil }
      let place = FaultyPairs.place(
        of: pairs(of: undecided), among: pairs(of: probes).union(rehearsed.map(\.pair)),
        in: configuration)
      let reason =
        if let detours = detours(of: undecided) {
          "no ping is answered, and \(detours.text)"
        } else if undecided.contains(where: { $0.result == .unanswered }) {
          "no ping is answered, probably because of a firewall"
        } else {
          "no ping could be sent"
        }
      return "the new network of link \(link) could not be tested in advance \(place): \(reason)"
    }
  }

  private var probesByLink: [[Probe]] {
    let links = probes.map(\.path.link).uniqued().sorted()
    return links.map { link in probes.filter { $0.path.link == link } }
  }

  private func pairs(of probes: [Probe]) -> Set<FaultyPairs.Pair> { Set(probes.map(\.path.pair)) }

  /// Returns the unexpected routes that may explain why probes got no answer; nil if there are
  /// none.
  private func detours(of probes: [Probe]) -> RouteDetours? {
    let silent = probes.filter { $0.result == .unanswered || $0.result == .unresolved }
    return RouteDetours(on: silent.map(\.path), endpoints, in: configuration)
  }

  /// Returns the pairs with an answered probe, which has passed in both directions.
  private func workingPairs(among probes: [Probe]) -> Set<FaultyPairs.Pair> {
    pairs(of: probes.filter { $0.result == .answered })
  }

  /// Returns the probes of one link that are evidence of a fault.
  private func failures(among probes: [Probe]) -> [Probe] {
    let working = workingPairs(among: probes)
    let answering = Set(probes.filter { $0.result == .answered }.map(\.path.to))
    return probes.filter { probe in
      if working.contains(probe.path.pair) { return false }
      return switch probe.result {
      case .noRoute, .unresolved: true
      case .unanswered where evidence == .onDetour: detours(of: [probe]) != nil
      case .unanswered: answering.contains(probe.path.to)
      case .answered, .untested: false
      }
    }
  }

  /// Returns a lower number for a probe that says more about the cause.
  private func rank(of probe: Probe, in fault: FaultyPairs) -> Int {
    let leadsToFault = probe.path.to == fault.commonNode
    return switch probe.result {
    case .noRoute: 0
    case .unresolved: leadsToFault ? 1 : 2
    case .unanswered, .answered, .untested: leadsToFault ? 3 : 4
    }
  }

  /// True if a node was asked to probe a link, and could not use its own address for that.
  private func cannotSend(from node: NodeID, on link: LinkNumber) -> Bool {
    let own = probes.filter { $0.path.from == node && $0.path.link == link }
    return !own.isEmpty && own.allSatisfy { $0.result == .untested }
  }

  private func objection(to fault: FaultyPairs, shownBy probe: Probe, detours: RouteDetours?)
    -> Objection
  {
    let path = probe.path
    let cause: String
    let advice: String
    switch (probe.result, detours) {
    case (.noRoute, _):
      cause = "no route from \(path.local) to \(path.remote)"
      advice = "check the state, the netmask and the routes of the interface with \(path.local)"
    case (.unresolved, _) where cannotSend(from: path.to, on: path.link):
      let name = configuration.node(path.to)?.nameOrID ?? "\(path.to)"
      cause = "\(configuration.label(of: path.to)) no longer has \(path.remote)"
      advice = "give its new address too: \(command: "--addr \(name + "=ADDRESS")")"
    case (_, let detours?):
      cause = detours.text
      advice = detours.advice
    case (.unresolved, nil):
      let request = if case .v4 = path.remote { "ARP" } else { "neighbor discovery" }
      cause = "\(path.remote) does not answer \(request)"
      advice = "check the VLAN, the switch ports and the cables"
    case (.unanswered, nil), (.answered, nil), (.untested, nil):
      cause = "\(path.remote) answers the pings of other nodes, but not those from \(path.local)"
      advice = "check the firewalls, the netmasks and the routes"
    }
    var objection = Objection(
      forcedBy: Preflight.Check.links,
      "the new network of link \(path.link) does not work \(fault.place(in: configuration)): "
        + cause,
      advice: advice)
    objection.risk = Self.risk
    return objection
  }
}
