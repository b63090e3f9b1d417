import CorosyncConf

/// Links that have their address on one interface, and their route to a silent node on another.
///
/// The packets then end in a VPN that has taken the route, or the answers arrive on a NIC where
/// `rp_filter` drops them. Both look like a firewall or a cut cable.
struct RouteDetours {
  /// A node's end of a link, and a peer that does not answer it.
  struct SilentPath {
    /// The label of the node.
    let node: String
    let endpoint: LinkEndpoint
    let peer: UInt32

    fileprivate var detour: [String] { endpoint.routes[peer]?.detour ?? [] }

    fileprivate var entersTunnel: Bool { endpoint.routes[peer]?.tunnels?.isEmpty == false }

    fileprivate var text: String {
      "\(endpoint.addressText), but is routed through \(list(detour.map { escaped($0) }))"
    }
  }

  private let paths: [SilentPath]
  private let example: SilentPath

  /// Returns nil if all paths are routed through the interfaces that have their addresses.
  init?(among silent: [SilentPath]) {
    paths = silent.filter { !$0.detour.isEmpty }
    guard let first = paths.first else { return nil }
    example = first
  }

  /// The cause as one clause, with the nodes that have it.
  var text: String {
    paths.map(\.text).uniqued().map { detour in
      let nodes = paths.filter { $0.text == detour }.map { escaped($0.node) }
      return "on \(list(nodes.uniqued())), \(detour)"
    }.joined(separator: "; ")
  }

  var advice: String {
    let holders = list(example.endpoint.interfaces.map { escaped($0) })
    let exits = list(example.detour.map { escaped($0) })
    let goal = "so that packets from \(escaped(example.endpoint.address)) leave through \(holders)"
    if example.entersTunnel {
      return "exclude the cluster's network from the routes of the VPN, or add a routing rule, "
        + "\(goal); if they should use \(exits), check that tunnel and the firewalls"
    }
    return "add a route or a routing rule, \(goal); if they should use \(exits), check rp_filter "
      + "and the firewalls"
  }

  /// Returns the cause with its advice, followed by what to do if the detour is intended.
  func advice(otherwise alternative: String) -> String {
    "\(text): \(advice); if that is not the cause, \(alternative)"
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
  /// The interfaces with the link's address, as one clause.
  var addressText: String {
    "link \(link) has its address on \(list(interfaces.map { escaped($0) }))"
  }
}
