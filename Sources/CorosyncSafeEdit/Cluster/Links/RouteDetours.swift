import CorosyncConf

/// Links that have their address on one NIC, and their route to a silent node on another.
///
/// The answers then arrive on a NIC where `rp_filter` drops them, which looks like a firewall or a
/// cut cable.
struct RouteDetours {
  /// A node's end of a link, and a peer that does not answer it.
  struct SilentPath {
    /// The label of the node.
    let node: String
    let endpoint: LinkEndpoint
    let peer: UInt32

    fileprivate var isDetour: Bool { endpoint.routes[peer]?.bypassesInterface == true }
  }

  private let paths: [SilentPath]
  private let example: SilentPath

  /// Returns nil if all paths are routed through the NICs that have their addresses.
  init?(among silent: [SilentPath]) {
    paths = silent.filter(\.isDetour)
    guard let first = paths.first else { return nil }
    example = first
  }

  /// The cause as one clause, with the nodes that have it.
  var text: String {
    paths.map(\.endpoint.detourText).uniqued().map { detour in
      let nodes = paths.filter { $0.endpoint.detourText == detour }.map { escaped($0.node) }
      return "on \(list(nodes.uniqued())), \(detour)"
    }.joined(separator: "; ")
  }

  var advice: String {
    let holders = list(example.endpoint.interfaces.map { escaped($0) })
    let exits = list(example.endpoint.routes[example.peer]?.nics.map { escaped($0) } ?? [])
    return
      "add a route or a routing rule, so that packets from \(escaped(example.endpoint.address)) "
      + "leave through \(holders); if they should use \(exits), check rp_filter and the firewalls"
  }
}

extension RouteDetours {
  init?(on silent: [NewPath], _ endpoints: [NodeID: [LinkEndpoint]], in file: Configuration) {
    self.init(
      among: silent.compactMap { path in
        let endpoint = endpoints[path.from]?.first { $0.address == path.ends.local }
        return endpoint.map {
          SilentPath(node: file.node(path.from)?.label ?? "", endpoint: $0, peer: path.to.rawValue)
        }
      })
  }
}

extension LinkEndpoint {
  var detourText: String {
    let holders = list(interfaces.map { escaped($0) })
    return "link \(link) has its address on \(holders), but is not routed there"
  }
}
