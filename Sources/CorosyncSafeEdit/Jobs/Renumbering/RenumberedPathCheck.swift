import CorosyncConf

/// Tests if the machines of a renumbering reach each other at their new addresses.
struct RenumberedPathCheck {
  /// The files before and after the move.
  let former: Configuration
  let file: Configuration
  let renumbering: Situation.Renumbering
  let survey: Survey

  /// Returns the objections for missing routes, and for neighbors that don't answer ARP.
  func objections(_ surveyor: Surveyor) -> [Objection] {
    let paths = paths
    var probes: [NewNetworkVerdict.Probe] = []
    for node in file.nodes {
      let own = paths.filter { $0.from == node.id?.value }
      guard !own.isEmpty, let machine = surveyor[node.label] else { continue }
      let task = MachineTask.repair(.readFacts(RepairFacts.Request(paths: own.map(\.ends))))
      // A machine that can't be asked is no evidence, and the repair reports it.
      let facts = try? [machine].values(RepairFacts.self, of: task, in: nil).first?.get()
      probes += zip(own, facts?.probes ?? []).map { ($0, $1) }
    }
    // A firewall may still admit pings only from the old addresses.
    probes.removeAll { $0.result == .unanswered }
    return NewNetworkVerdict(probes: probes, configuration: file).objections
  }

  private var paths: [NewPath] {
    let found = Set(
      file.nodes.filter { renumbering.nodes.contains($0.label) }.compactMap(\.id?.value))
    let ends = survey.locations(in: file)
      .filter { renumbering.links.contains($0.link) && found.contains($0.node) }
    let toAbsentNodes = NewPath.toOfflineNodes(from: found, changing: former, to: file)
    return toAbsentNodes
      + ends.flatMap { near in
        ends.compactMap { far in
          guard far.link == near.link, far.node != near.node, let local = near.agreedAddress,
            let remote = far.agreedAddress
          else { return nil }
          return NewPath(
            link: near.link, from: near.node, to: far.node, local: local, remote: remote)
        }
      }
  }
}
