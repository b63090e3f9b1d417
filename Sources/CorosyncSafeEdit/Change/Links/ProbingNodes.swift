import CorosyncConf

/// The nodes that examine the network before a change; each sends the probes of its own paths.
enum ProbingNodes {
  /// All members, at the same time.
  case members([NodeConnection])
  /// Only this node, for a change that starts no agents.
  case thisNode(NodeID, any MachineEnvironment)

  /// True if one of these nodes is at an end of each path.
  func cover(_ paths: [NewPath]) -> Bool {
    guard case .thisNode(let node, _) = self else { return true }
    return paths.allSatisfy { $0.from == node || $0.to == node }
  }

  /// Returns what is below the nodes' addresses; `addresses` is nil if the links stay as they are.
  func endpoints(at addresses: AddressTable?) throws(SafeEditError) -> [NodeID: [LinkEndpoint]] {
    func requests(to node: NodeID) -> [LinkEndpoint.Request] {
      LinkEndpoint.Request.all(for: node, in: addresses ?? [:])
    }
    switch self {
    case .thisNode(let node, let machine):
      return [node: machine.network.endpoints(for: requests(to: node))]
    case .members(let group):
      if addresses == nil { return [:] }
      return try group.values([LinkEndpoint].self) { .machine(.readEndpoints(requests(to: $0))) }
    }
  }

  /// Tests whether the far ends of paths answer.
  func probe(_ paths: [NewPath]) throws(SafeEditError) -> [NewNetworkVerdict.Probe] {
    try results(
      on: paths, here: { machine, ends in machine.probe(ends) }, task: { .probe($0) },
      read: { if case .probed(let results) = $0 { results } else { nil } })
  }

  /// Tests whether paths carry packets of a size.
  func probeMTU(_ paths: [NewPath], size: Int) throws(SafeEditError) -> [KnetMTUCheck.Measurement] {
    try results(
      on: paths, here: { machine, ends in machine.probeMTU(ends, size: size) },
      task: { .probeMTU($0, size: size) },
      read: { if case .probedMTU(let results) = $0 { results } else { nil } })
  }

  /// Runs a probe on each node; paths that start at none of them are left out.
  ///
  /// This node runs the probe with `here`. A member gets a `task`, and `read` finds the results in
  /// its answer.
  private func results<Result>(
    on paths: [NewPath], here: (any MachineEnvironment, [PathProbe.Ends]) -> [Result],
    task: ([PathProbe.Ends]) -> NodeTask, read: (NodeAnswer) -> [Result]?
  ) throws(SafeEditError) -> [(path: NewPath, result: Result)] {
    let pathsByNode = Dictionary(grouping: paths, by: \.from)
    func ends(of node: NodeID) -> [PathProbe.Ends] { pathsByNode[node, default: []].map(\.ends) }
    func paired(_ results: [Result], of node: NodeID) -> [(path: NewPath, result: Result)] {
      zip(pathsByNode[node, default: []], results).map { ($0, $1) }
    }
    switch self {
    case .thisNode(let node, let machine):
      return paired(here(machine, ends(of: node)), of: node)
    case .members(let group):
      let results = try group.values(of: { task(ends(of: $0)) }, read: read)
      return group.flatMap { paired(results[$0.node, default: []], of: $0.node) }
    }
  }
}
