/// Derives the nodeid of a node that has none from its IPv4 address, as corosync does with udp and
/// udpu.
///
/// Source: the daemon's `generate_nodeid`.
struct NodeIDDerivation {
  private let resolver: Resolver?
  private let clearsHighBit: Bool

  init(_ projection: Projection, resolver: Resolver?) {
    self.resolver = resolver
    clearsHighBit = projection["totem.clear_node_high_bit"].text?.value == "yes"
  }

  /// Returns the nodeid for a node's addresses; nil if no IPv4 address on link 0 is known.
  func id(for addresses: [NodeAddress]) -> Sourced<NodeID>? {
    guard let address = addresses.first, address.link == 0,
      case .v4(let number) = address.meaning.address([.v4], resolver), number != .max
    else { return nil }
    let id = NodeID(rawValue: clearsHighBit ? number & 0x7FFF_FFFF : number)
    return Sourced(id, range: address.range)
  }
}
