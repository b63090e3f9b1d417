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
      return try group.replies { ReadEndpoints(requests: requests(to: $0)) }
    }
  }

  /// Tests whether the far ends of paths answer.
  func probe(_ paths: [NewPath]) throws(SafeEditError) -> [NewNetworkVerdict.Probe] {
    try results(
      on: paths, here: { machine, ends in machine.probe(ends) }, request: { ProbePaths(paths: $0) })
  }

  /// Tests whether paths carry packets of a size.
  func probeMTU(_ paths: [NewPath], size: Int) throws(SafeEditError) -> [KnetMTUCheck.Measurement] {
    try results(
      on: paths, here: { machine, ends in machine.probeMTU(ends, size: size) },
      request: { ProbeMTU(paths: $0, size: size) })
  }

  /// Runs a probe on each node; paths that start at none of them are left out.
  ///
  /// This node runs the probe with `here`. A member gets a `request`.
  private func results<Result, Request: NodeRequest>(
    on paths: [NewPath], here: (any MachineEnvironment, [PathProbe.Ends]) -> [Result],
    request: ([PathProbe.Ends]) -> Request
  ) throws(SafeEditError) -> [(path: NewPath, result: Result)] where Request.Reply == [Result] {
    let pathsByNode = Dictionary(grouping: paths, by: \.from)
    func ends(of node: NodeID) -> [PathProbe.Ends] { pathsByNode[node, default: []].map(\.ends) }
    func paired(_ results: [Result], of node: NodeID) -> [(path: NewPath, result: Result)] {
      zip(pathsByNode[node, default: []], results).map { ($0, $1) }
    }
    switch self {
    case .thisNode(let node, let machine):
      return paired(here(machine, ends(of: node)), of: node)
    case .members(let group):
      let results = try group.replies { request(ends(of: $0)) }
      return group.flatMap { paired(results[$0.node, default: []], of: $0.node) }
    }
  }
}
