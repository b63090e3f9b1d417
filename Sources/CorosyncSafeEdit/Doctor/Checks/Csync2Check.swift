import CorosyncConf

/// The check that csync2 copies corosync's files to all nodes, and to no other host.
enum Csync2Check: MachineCheck {
  static let subject = "csync2 hosts"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    var hostNames = Dictionary(keepingFirst: machine.others.map { ($0.label, $0.state.hostName) })
    if let node = machine.node { hostNames[node.label] = machine.state.hostName }
    guard let groups = machine.state.csync2, let file = machine.configuration, !machine.runsExample,
      let nodes = NodeHosts(of: file, hostNames: hostNames)
    else { return .skipped }
    return .found(groups.flatMap { causes(in: $0, nodes) })
  }

  private static func causes(in group: Csync2Group, _ nodes: NodeHosts) -> [Cause] {
    var causes: [Cause] = []
    let strangers = nodes.strangers(among: group.hosts)
    if !strangers.isEmpty {
      causes.append(
        Cause(
          kind: .csync2HostNotNode, message: group.problem(withStrangers: strangers),
          advice: group.advice(toRemove: strangers)))
    }
    let missing = nodes.missing(from: group.hosts)
    if !missing.isEmpty {
      let names = list(missing.map { escaped($0) })
      causes.append(
        Cause(
          kind: .csync2HostMissing,
          message: "csync2 does not copy corosync's files to \(names), so crmsh's changes miss "
            + (missing.count == 1 ? "that node" : "those nodes"),
          advice: group.advice(toAdd: missing)))
    }
    return causes
  }
}
