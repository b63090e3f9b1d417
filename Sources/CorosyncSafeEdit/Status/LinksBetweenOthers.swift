import CorosyncConf
import CorosyncStore

/// The links between the other members, which this node's corosync does not see.
struct LinksBetweenOthers {
  /// The links that are down, and that no other part of a ``VerifyReport`` has.
  private(set) var problems: [VerifyReport.Problem] = []

  /// The members between which the links are unknown; empty if one end of every link has answered.
  private(set) var unchecked: [String] = []

  /// `answered` are the members that have verified their own links.
  ///
  /// `ask` returns what the corosync of each of some other members reports; nil for no answer.
  init(
    in file: Configuration, _ state: ClusterState, answered: Set<NodeID>,
    ask: ([Node]) -> [MachineState.CurrentCluster?]
  ) {
    let others = state.joinedIDs.subtracting([state.localNode])
    let open = file.nodes(in: others.subtracting(answered))
    // Nodes with a single link would not be members without it.
    guard file.totem.transport == .knet, file.links.count > 1, open.count > 1 else { return }
    var silent: [String] = []
    for (node, cluster) in zip(open, ask(open)) {
      guard let cluster, cluster.node == node.id?.value.rawValue else {
        silent.append(node.label)
        continue
      }
      problems += Self.faults(of: cluster, towards: others, in: file).map { fault in
        VerifyReport.Problem(
          kind: .linkBetweenOthers, node: node.label,
          description: "\(escaped(node.label)): \(fault)")
      }
    }
    if silent.count > 1 { unchecked = silent }
  }

  private static func faults(
    of cluster: MachineState.CurrentCluster, towards peers: Set<NodeID>, in file: Configuration
  ) -> [String] {
    cluster.downLinks.filter { peers.contains($0.peer) && file.links.contains($0.number) }.map {
      Verification.Failure.linkDown($0.number, to: $0.peer).message(in: file, version: file.version)
    }
  }
}

extension SafeEditor {
  /// Completes the links of a report; on Proxmox VE, no member has verified its own.
  func linksBetweenOthers(in report: VerifyReport) -> LinksBetweenOthers {
    let answered = Set(report.others.filter { $0.comparison != nil }.map(\.id))
    let unreachable = Set(report.notAsked.map(\.label))
    let running = report.running
    return LinksBetweenOthers(in: running.configuration, running.state, answered: answered) {
      nodes in
      // A second login on an unreachable node would only double the wait.
      let reachable = nodes.filter { !unreachable.contains($0.label) }
      var clusters: [String: MachineState.CurrentCluster] = [:]
      for case (let node, .success(let machine)) in zip(reachable, reportsOnProxmox(of: reachable))
      {
        clusters[node.label] = machine.cluster
      }
      return nodes.map { clusters[$0.label] }
    }
  }

  private func reportsOnProxmox(of nodes: [Node]) -> [Result<MachineState, UnreachableNode>] {
    guard store.backend.distributes, let reach = options.reach, !nodes.isEmpty else { return [] }
    return context.copies().reader.reports?(nodes, reach) ?? []
  }
}
