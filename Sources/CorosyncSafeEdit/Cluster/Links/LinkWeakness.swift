import CorosyncConf

/// A reason why links that work now may not survive a cut cable or a reboot.
///
/// It is inferred, and people can have reasons for it, so it is only a warning. ``LinkRisks`` has
/// the cases that refuse a change.
struct LinkWeakness: Hashable {
  enum Kind: CaseIterable {
    case halfMoved
    case sharedNIC
    case discouragedBond
    case degradedBond
    case transientAddress
  }

  let kind: Kind

  /// The names of the nodes that have the weakness.
  let nodes: [String]

  /// The weakness as one clause, without the nodes.
  let text: String

  /// The address in the file that causes the weakness; nil if no single one does.
  var range: Range<Int>?

  var message: String { "\(list(nodes.map { escaped($0) })): \(text)" }

  /// Returns the weaknesses of the links of a file; nodes with the same one share an entry.
  ///
  /// `addressesOn` has the links whose addresses are judged.
  static func all(
    of endpoints: [NodeID: [LinkEndpoint]], in file: Configuration, isOfProxmox: Bool,
    addressesOn links: [LinkNumber]
  ) -> [LinkWeakness] {
    let machines = file.nodes(in: Set(endpoints.keys)).map { node in
      (label: node.label, endpoints: node.id.flatMap { endpoints[$0.value] } ?? [])
    }
    let strays = links.compactMap { HalfMovedLink($0, of: endpoints, in: file) }.flatMap(\.strays)
    return Kind.allCases.flatMap { kind in
      let observations = machines.flatMap { label, own -> [Observation] in
        let routes = RoutesOfNode(own, in: file)
        let texts: [String]
        switch kind {
        case .halfMoved:
          return strays.filter { $0.label == label }
            .map { Observation(node: label, text: $0.text, range: $0.range) }
        case .sharedNIC: texts = routes.sharedNICs
        case .discouragedBond: texts = isOfProxmox ? routes.discouragedBonds : []
        case .degradedBond: texts = routes.degradedBonds
        case .transientAddress:
          let judged = own.filter { links.contains(LinkNumber(rawValue: $0.link)) }
          return judged.compactMap { Observation(node: label, transienceOf: $0) }
        }
        return texts.map { Observation(node: label, text: $0) }
      }
      return merging(observations, of: kind)
    }
  }

  /// Returns one weakness for each different text, with all nodes that have it.
  private static func merging(_ observations: [Observation], of kind: Kind) -> [LinkWeakness] {
    let byText = Dictionary(grouping: observations, by: \.text)
    return observations.uniqued(on: \.text).map { first in
      let nodes = byText[first.text, default: []].map(\.node)
      let specific = nodes.count == 1 ? first.textForOneNode : nil
      return LinkWeakness(
        kind: kind, nodes: nodes, text: specific ?? first.text, range: first.range)
    }
  }
}

/// A weakness of one node.
private struct Observation {
  let node: String

  /// The words that fit all nodes with the same weakness.
  let text: String

  /// The words with the node's own address; nil if they would be the same.
  var textForOneNode: String?

  /// The node's address in the file, if the text is about it.
  var range: Range<Int>?
}

extension Observation {
  fileprivate init?(node: String, transienceOf endpoint: LinkEndpoint) {
    guard let transience = endpoint.origin.transience else { return nil }
    self.init(
      node: node, text: "the address of link \(endpoint.link) \(transience)",
      textForOneNode: "\(escaped(endpoint.address)) \(transience)")
  }
}

extension AddressOrigin {
  /// The reason why an address may not last, to follow the address; nil if none is known.
  var transience: String? {
    switch self {
    case .configured, .unknown: nil
    case .leased: "is leased from DHCP, so it may change"
    case .temporary: "is a temporary IPv6 address, which will expire"
    case .notConfigured(_, let obstacle?): "may not come back after a reboot: \(obstacle.text)"
    case .notConfigured(let place, nil): "is not in \(escaped(place)), so a reboot may remove it"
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
    guard hasAllLinks, let first = endpoints.first else {
      peers = []
      return
    }
    peers = first.routes.keys.sorted().filter { peer in
      endpoints.allSatisfy { $0.routes[peer] != nil }
    }
  }

  private func routes(to peer: UInt32) -> [LinkEndpoint.Route] {
    endpoints.compactMap { $0.routes[peer] }
  }

  /// One clause for each set of NICs that all links use; it names the peers unless it concerns all.
  var sharedNICs: [String] {
    guard endpoints.count > 1 else { return [] }
    let clauseOfEachPeer = peers.map(sharing)
    return clauseOfEachPeer.compactMap(\.self).uniqued().map { clause in
      let affected = zip(peers, clauseOfEachPeer).filter { _, ofPeer in ofPeer == clause }
        .map { peer, _ in file.label(of: NodeID(rawValue: peer)) }
      let scope = affected.count == peers.count ? "" : " to \(list(affected))"
      return "\(text(of: file.links))\(scope) \(clause)"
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
    return "\(sharing); \(bypassed.addressText), but is not routed there"
  }

  /// One clause for each bond that has members without carrier.
  var degradedBonds: [String] {
    var links: [DegradedBond: Set<LinkNumber>] = [:]
    for endpoint in endpoints {
      for bond in endpoint.routes.values.flatMap({ $0.degradedBonds ?? [] }) {
        links[bond, default: []].insert(LinkNumber(rawValue: endpoint.link))
      }
    }
    return links.map { bond, links in
      let members = list(bond.membersWithoutCarrier.map { escaped($0) })
      return "\(escaped(bond.name)), below \(text(of: links)), has no carrier on \(members)"
    }.sorted()
  }

  /// One clause for each bond that Proxmox VE advises against, if all links to a peer use such
  /// bonds.
  var discouragedBonds: [String] {
    let bonds = peers.flatMap { peer -> [Bond] in
      let discouraged = routes(to: peer).compactMap(\.bond).filter(\.isDiscouragedByProxmox)
      let isOnEveryLink = discouraged.count == endpoints.count
      return isOnEveryLink ? discouraged : []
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
