import CorosyncConf

/// A reason why links that work now may not survive a cut cable or a reboot.
///
/// It is inferred, and people can have reasons for it, so it never refuses a change.
struct LinkWeakness: Hashable {
  enum Kind: CaseIterable {
    case sharedNIC
    case discouragedBond
    case transientAddress
  }

  let kind: Kind

  /// The names of the nodes that have the weakness.
  let nodes: [String]

  /// The weakness as one clause, without the nodes.
  let text: String

  var message: String { "\(list(nodes.map { escaped($0) })): \(text)" }

  /// Returns the weaknesses of the links of a file; nodes with the same one share an entry.
  ///
  /// `addressesOn` has the links whose addresses are judged.
  static func all(
    of endpoints: [NodeID: [LinkEndpoint]], in file: Configuration, isProxmox: Bool,
    addressesOn links: [LinkNumber]
  ) -> [LinkWeakness] {
    let nodes = file.nodes(in: Set(endpoints.keys))
    return Kind.allCases.flatMap { kind in
      let texts = nodes.map { node -> [String] in
        let own = node.id.flatMap { endpoints[$0.value] } ?? []
        let routes = RoutesOfNode(own, in: file)
        switch kind {
        case .sharedNIC: return routes.sharedNICs
        case .discouragedBond: return isProxmox ? routes.discouragedBonds : []
        case .transientAddress:
          return own.filter { links.contains(LinkNumber(rawValue: $0.link)) }
            .compactMap(\.transience)
        }
      }
      return texts.joined().uniqued().map { text in
        let affected = zip(nodes, texts).filter { _, own in own.contains(text) }
        return LinkWeakness(kind: kind, nodes: affected.map { node, _ in node.label }, text: text)
      }
    }
  }
}

extension LinkEndpoint {
  /// The reason why the address may not last, as one clause; nil if none is known.
  var transience: String? {
    let address = escaped(address)
    return switch origin {
    case .configured, .unknown: nil
    case .leased: "\(address) is leased from DHCP, so it may change"
    case .temporary: "\(address) is a temporary IPv6 address, which will expire"
    case .notConfigured(let file):
      "\(address) is not in \(escaped(file)), so a reboot may remove it"
    }
  }
}

/// The routes of all links from one node to each of the others.
private struct RoutesOfNode {
  private let endpoints: [LinkEndpoint]
  private let file: Configuration

  /// The nodes to which the route of every link is known.
  private let peers: [UInt32]

  init(_ endpoints: [LinkEndpoint], in file: Configuration) {
    self.endpoints = endpoints
    self.file = file
    let hasAllLinks = Set(endpoints.map(\.link)) == Set(file.links.map(\.rawValue))
    let reached = hasAllLinks ? endpoints.first?.routes.keys.sorted() ?? [] : []
    peers = reached.filter { peer in endpoints.allSatisfy { $0.routes[peer] != nil } }
  }

  private func routes(to peer: UInt32) -> [LinkEndpoint.Route] {
    endpoints.compactMap { $0.routes[peer] }
  }

  var sharedNICs: [String] {
    guard endpoints.count > 1 else { return [] }
    let texts = peers.map(sharing)
    return texts.compactMap(\.self).uniqued().map { sharing in
      let affected = zip(peers, texts).filter { _, own in own == sharing }
        .map { peer, _ in file.label(of: NodeID(rawValue: peer)) }
      let scope = affected.count == peers.count ? "" : " to \(list(affected))"
      return "\(text(of: file.links))\(scope) \(sharing)"
    }
  }

  /// Returns what the links to a node have in common; nil unless they end at the same NICs.
  private func sharing(to peer: UInt32) -> String? {
    let routes = routes(to: peer)
    guard let first = routes.first, !first.nics.isEmpty,
      routes.allSatisfy({ $0.nics == first.nics })
    else { return nil }
    let use = routes.count == 2 ? "both use" : "all use"
    let nics = list(first.nics.map { escaped($0) })
    let sharing =
      if first.nics.count == 1 {
        "\(use) \(nics), so they fail together"
      } else if let bond = first.bond {
        "\(use) \(escaped(bond.name)) on \(nics), so they depend on its failover"
      } else {
        "\(use) \(nics), so they may fail together"
      }
    guard let bypassed = endpoints.first(where: { $0.routes[peer]?.bypassesInterface == true })
    else { return sharing }
    let holders = list(bypassed.interfaces.map { escaped($0) })
    return
      "\(sharing); link \(bypassed.link) has its address on \(holders), but is not routed there"
  }

  var discouragedBonds: [String] {
    let bonds = peers.flatMap { peer -> [Bond] in
      let bonds = routes(to: peer).compactMap(\.bond).filter(\.isDiscouragedByProxmox)
      return bonds.count == endpoints.count ? bonds : []
    }
    return bonds.uniqued().map { bond in
      let fault =
        if bond.isSlowLACP {
          "LACP at the slow rate, which fails over only after HA has fenced the node; set the fast "
            + "rate on the node and on the switch"
        } else {
          "\(bond.mode.rawValue), which Proxmox VE advises against for corosync"
        }
      return "every link depends on a bond, and \(escaped(bond.name)) uses \(fault)"
    }
  }
}
