import CorosyncConf

/// The judgment of the probes that the members have sent to each other's new addresses.
///
/// A firewall may drop everything but corosync's packets. So silence alone counts only if other
/// pairs of nodes answer on the same link.
struct NewNetworkVerdict {
  typealias Probe = (path: NewPath, result: PathProbe.Result)

  let probes: [Probe]
  let configuration: Configuration

  /// One objection for each node or group of nodes that is cut off, by link.
  var objections: [Objection] {
    let tested = probes.filter { $0.result != .untested }
    return tested.map(\.path.link).uniqued().sorted().flatMap { link in
      objections(to: tested.filter { $0.path.link == link })
    }
  }

  private func objections(to probes: [Probe]) -> [Objection] {
    // An answer has passed in both directions.
    let working = Set(probes.filter { $0.result == .answered }.map(\.path.pair))
    let failed = probes.filter { probe in
      if working.contains(probe.path.pair) { return false }
      return probe.result != .unanswered || !working.isEmpty
    }
    let faults = FaultyPairs.explaining(
      Set(failed.map(\.path.pair)), among: Set(probes.map(\.path.pair)))
    return faults.compactMap { fault in
      let own = failed.filter { fault.pairs.contains($0.path.pair) }
      let clearest = own.min { rank(of: $0, in: fault) < rank(of: $1, in: fault) }
      return clearest.map { objection(to: fault, shownBy: $0) }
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

  private func objection(to fault: FaultyPairs, shownBy probe: Probe) -> Objection {
    let path = probe.path
    let cause: String
    let advice: String
    switch probe.result {
    case .noRoute:
      cause = "no route from \(path.local) to \(path.remote)"
      advice = "check the state, the netmask and the routes of the interface with \(path.local)"
    case .unresolved:
      let request = if case .v4 = path.remote { "ARP" } else { "neighbor discovery" }
      cause = "\(path.remote) does not answer \(request)"
      advice = "check the VLAN, the switch ports and the cables"
    case .unanswered, .answered, .untested:
      cause = "\(path.remote) does not answer pings, although other nodes do"
      advice = "check the firewalls, the netmasks and the routes"
    }
    var objection = Objection(
      forcedBy: Preflight.Check.links,
      "the new network of link \(path.link) does not work \(fault.place(in: configuration)): "
        + cause,
      advice: advice)
    objection.risk = "the change fails after the reload if the link does not connect"
    return objection
  }
}

extension NewPath {
  fileprivate var pair: FaultyPairs.Pair { [from.rawValue, to.rawValue] }
}
