import CorosyncConf

/// A link whose addresses are in two subnets, although its nodes are attached to both.
///
/// That is what remains if a move forgets a node. The link connects, but packets go one way through
/// one network and return through the other, so it fails with either. Routed sites and meshes look
/// different: not all of their nodes have an address in both subnets.
struct HalfMovedLink {
  /// A node in the subnet that fewer nodes use.
  struct Stray: Sendable {
    let label: String

    /// The finding as one clause, without the node.
    let text: String

    /// The node's address in the file.
    let range: Range<Int>?
  }

  private typealias End = (node: NodeID, endpoint: LinkEndpoint)

  /// The nodes by their nodeids; at least one.
  let strays: [Stray]

  /// Returns nil unless the nodes' ends of a link show that it is half moved.
  init?(_ link: LinkNumber, of endpoints: [NodeID: [LinkEndpoint]], in file: Configuration) {
    let ends = endpoints.keys.sorted().compactMap { node -> End? in
      endpoints[node]?.first { $0.link == link.rawValue }.map { (node, $0) }
    }
    let subnets = ends.map(\.endpoint.network).uniqued()
    guard subnets.count == 2, let first = subnets[0], let second = subnets[1] else { return nil }
    let inFirst = ends.filter { $0.endpoint.network == first }
    let inSecond = ends.filter { $0.endpoint.network == second }
    guard Self.areAttached(inFirst, toSubnetOf: inSecond),
      Self.areAttached(inSecond, toSubnetOf: inFirst)
    else { return nil }

    let isFirstUsual = inFirst.count >= inSecond.count
    let (usual, odd) = isFirstUsual ? (inFirst, inSecond) : (inSecond, inFirst)
    let subnet = isFirstUsual ? first : second
    let others = usual.count == 1 ? file.label(of: usual[0].node) : "\(usual.count) other nodes"
    strays = odd.compactMap { node, endpoint in
      guard let near = endpoint.routes[usual[0].node.rawValue]?.otherSubnet else { return nil }
      let interfaces = list((endpoint.interfaces + [near.interface]).map { escaped($0) })
      return Stray(
        label: file.node(node)?.label ?? "\(node)",
        text:
          "\(escaped(endpoint.address)) is in another subnet than link \(link) of \(others), so "
          + "the link needs both \(interfaces); its address in \(subnet) is \(escaped(near.address))",
        range: file.node(node)?.addresses[link]?.range)
    }
  }

  private static func areAttached(_ ends: [End], toSubnetOf peers: [End]) -> Bool {
    ends.allSatisfy { end in
      peers.allSatisfy { peer in end.endpoint.routes[peer.node.rawValue]?.otherSubnet != nil }
    }
  }
}
