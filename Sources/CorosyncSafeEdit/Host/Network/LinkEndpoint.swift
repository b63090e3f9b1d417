import CorosyncConf

/// One node's end of a link: what lies below its address, and where the address comes from.
struct LinkEndpoint: Codable, Hashable, Sendable {
  /// The addresses that a node and the others have on a link.
  struct Request: Codable, Hashable, Sendable {
    let link: UInt8
    let address: String

    /// The addresses of the other nodes, by nodeid.
    var peers: [UInt32: String] = [:]
  }

  /// The way of the packets to another node.
  struct Route: Codable, Hashable, Sendable {
    /// The NICs below the route, sorted; empty if they are unknown.
    let nics: [String]

    /// The bond that has all of the ``nics``; nil if there is none.
    let bond: Bond?

    /// True if the interface with the address has other NICs, which the packets don't use.
    let bypassesInterface: Bool

    /// The MTU of the interface through which the packets leave, in bytes.
    let mtu: Int

    /// The tunnels through which the packets leave, whose NICs are unknown; nil means none.
    var tunnels: [String]?

    /// Nil means none.
    var degradedBonds: [DegradedBond]?

    /// Nil unless the peer is in the subnet of another interface, through which the packets leave.
    var otherSubnet: OtherSubnet?

    /// The interfaces through which the packets leave, if none of them has the link's address.
    ///
    /// Nil otherwise, and for an address on an interface such as `lo`.
    var otherInterfaces: [String]?

    /// The interfaces that the packets take in place of the link's own; empty if they take that.
    var detour: [String] { otherInterfaces ?? (bypassesInterface ? nics : []) }
  }

  /// An address of this machine in a peer's subnet, which is not the subnet of the link's address.
  struct OtherSubnet: Codable, Hashable, Sendable {
    let address: String
    let interface: String
  }

  let link: UInt8
  let address: String
  let prefixLength: Int

  /// The interfaces that have the address; a full mesh has it on several.
  let interfaces: [String]

  /// The routes to the other nodes, by nodeid; a node without a route is missing.
  let routes: [UInt32: Route]
  let origin: AddressOrigin

  /// The reason why nobody can tell if the address will last, as one escaped clause.
  ///
  /// Nil if the ``origin`` is known, or is a VPN, SLAAC or DHCP, which need no file.
  var doubt: String?

  var network: IPNetwork? {
    IPAddress(address).flatMap { IPNetwork(containing: $0, prefixLength: prefixLength) }
  }
}

extension LinkEndpoint.Request {
  /// Returns a request for each link on which a node has an address.
  static func all(for node: NodeID, in table: AddressTable) -> [Self] {
    (table[node] ?? [:]).sorted { $0.key < $1.key }.map { link, address in
      var request = Self(link: link.rawValue, address: "\(address)")
      for (peer, addresses) in table where peer != node {
        request.peers[peer.rawValue] = addresses[link]?.description
      }
      return request
    }
  }
}
