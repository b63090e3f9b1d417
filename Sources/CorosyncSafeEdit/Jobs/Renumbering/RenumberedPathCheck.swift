import CorosyncConf

/// Tests if the machines of a renumbering reach each other at their new addresses.
struct RenumberedPathCheck {
  /// The files before and after the move.
  let former: Configuration
  let file: Configuration
  let renumbering: Situation.Renumbering
  let survey: Survey

  /// Returns the objections for missing or wrong routes, and for neighbors that don't answer ARP.
  func objections(_ surveyor: Surveyor) -> [Objection] {
    let paths = paths
    var probes: [NewNetworkVerdict.Probe] = []
    for node in file.nodes {
      let own = paths.filter { $0.from == node.id?.value }
      guard !own.isEmpty, let machine = surveyor[node.label] else { continue }
      // A machine that can't be asked is no evidence, and the repair reports it.
      let results = try? machine.ask(ProbePaths(paths: own.map(\.ends)))
      probes += zip(own, results ?? []).map { ($0, $1) }
    }
    let isAnySilent = probes.contains { $0.result == .unresolved || $0.result == .unanswered }
    return NewNetworkVerdict(
      probes: probes, endpoints: isAnySilent ? endpoints(surveyor) : [:], configuration: file,
      silenceCounts: .onDetour
    ).objections
  }

  /// Describes the moved links as the machines see them, with warnings of their weaknesses.
  func findings(_ surveyor: Surveyor, isOfProxmox: Bool) -> LinkPreflight.Findings {
    let addresses = AddressTable(survey.locations(in: file))
    let endpoints = endpoints(surveyor)
    let links = renumbering.links.map { link in
      let onLink = addresses.compactMapValues { $0[link] }
      return LinkReport(
        number: link, port: file.port(of: link),
        ends: file.nodes.compactMap { LinkReport.End(of: $0, on: link, at: onLink, endpoints) })
    }
    let weaknesses = LinkWeakness.all(
      of: endpoints, in: file, isOfProxmox: isOfProxmox, addressesOn: renumbering.links)
    return LinkPreflight.Findings(links: links, ofTests: untestedPorts, weaknesses: weaknesses)
  }

  /// Only members take part in a rehearsal.
  private var untestedPorts: [String] {
    let names = renumbering.outsiders.map { escaped($0) }
    if names.isEmpty { return [] }
    return renumbering.links.map { link in
      "port \(file.port(of: link)) of link \(link) could not be tested in advance on \(list(names))"
    }
  }

  private var paths: [NewPath] {
    let found = Set(
      file.nodes.filter { renumbering.nodes.contains($0.label) }.compactMap(\.id?.value))
    let addresses = AddressTable(survey.locations(in: file)).filter { found.contains($0.key) }
    // A node has also moved if its host name stays, and resolves to another address.
    let running = survey.pinningOutdatedNames(in: former)
    let toAbsentNodes = NewPath.toOfflineNodes(from: found, changing: running, to: file) {
      survey.locations(in: file)
    }
    return toAbsentNodes
      + renumbering.links.flatMap { link in
        NewPath.all(on: link, between: addresses.compactMapValues { $0[link] })
      }
  }

  private func endpoints(_ surveyor: Surveyor) -> [NodeID: [LinkEndpoint]] {
    let addresses = AddressTable(survey.locations(in: file))
    var endpoints: [NodeID: [LinkEndpoint]] = [:]
    for node in file.nodes where renumbering.nodes.contains(node.label) {
      guard let id = node.id?.value else { continue }
      endpoints[id] = surveyor[node.label]?.endpoints(of: id, at: addresses)
    }
    return endpoints
  }
}
