import CorosyncConf

/// Links whose addresses are on a tunnel, where a missing peer looks like a cut cable.
struct LinkTunnels {
  /// The ends of bad paths, each with the label of its node.
  private let ends: [(node: String, endpoint: LinkEndpoint, tunnels: [String])]

  /// Returns nil unless one of the paths of some nodes begins on a tunnel.
  init?(on paths: [(node: NetworkMeasurements.Node, path: PathSample)]) {
    ends = paths.compactMap { node, path in
      guard let endpoint = node.endpoints.first(where: { $0.link == path.link }) else { return nil }
      let tunnels = (endpoint.routes[path.peer]?.tunnels ?? []).filter(endpoint.interfaces.contains)
      return tunnels.isEmpty ? nil : (node.label, endpoint, tunnels)
    }
    if ends.isEmpty { return nil }
  }

  init?(below fault: LinkFault) {
    self.init(
      on: fault.pairs.flatMap { pair in
        [pair.first, pair.second].compactMap { node in pair.sample(of: node.id).map { (node, $0) } }
      })
  }

  init?(to peer: UInt32, in network: NetworkMeasurements) {
    self.init(
      on: network.nodes.flatMap { node in
        (node.watch?.paths ?? []).filter { $0.peer == peer }.map { (node, $0) }
      })
  }

  /// The tunnels and what to check, as one clause.
  var advice: String {
    let links = Set(ends.map { LinkNumber(rawValue: $0.endpoint.link) })
    let names = ends.flatMap(\.tunnels).uniqued().map { escaped($0) }
    let nodes = list(ends.map { escaped($0.node) }.uniqued())
    let verb = links.count == 1 ? "runs" : "run"
    return "on \(nodes), \(text(of: links)) \(verb) over the tunnel\(names.count == 1 ? "" : "s") "
      + "\(list(names)): check the tunnel's peers and its daemon at both ends, and then the "
      + "network below it"
  }
}
