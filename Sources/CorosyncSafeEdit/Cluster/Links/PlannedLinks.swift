import CorosyncConf

/// A link as corosync runs it, or will at some step of a change.
struct PlannedLink: Hashable {
  let number: LinkNumber
  let port: UInt16

  /// False for SCTP, and for the transports besides knet, which use their ports differently.
  let isKnetOverUDP: Bool

  /// The addresses of the nodes, without those of host names that don't resolve.
  let addresses: [NodeID: IPAddress]
}

/// The links before, during and after a change that adds or moves some.
struct PlannedLinks {
  /// A path between two members that knet will use, and does not use now.
  struct Path: Hashable {
    let link: PlannedLink
    let addresses: NewPath
    let udp: UDPPath

    /// True if no running link connects the two addresses, on whichever port.
    let hasNewAddresses: Bool

    var from: NodeID { addresses.from }
    var to: NodeID { addresses.to }
    var pair: FaultyPairs.Pair { addresses.pair }
  }

  /// The members that stay in the file during all steps, sorted.
  let members: [NodeID]

  /// The links before the change, and after it.
  let running: [PlannedLink]
  let final: [PlannedLink]

  /// The links that some step sets up, in the order of their numbers; at least one.
  let started: [PlannedLink]

  /// `contents` are the files of the steps of a change; returns nil if none of them sets up a link.
  init?(
    from live: Configuration, through contents: [Configuration], in state: ClusterState,
    resolver: Resolver?
  ) {
    let members = state.joinedIDs.filter { id in contents.allSatisfy { $0.nodeIDs.contains(id) } }
    let touched = Set(contents.flatMap(\.links)).filter { link in
      contents.contains { !$0.hasSame(link, as: live, for: members) }
    }
    // Most changes touch no link, and should not wait for the name lookups below.
    if touched.isEmpty { return nil }

    func links(in file: Configuration, isLive: Bool) -> [PlannedLink] {
      file.links.map { link in
        // A link that stays as it is keeps the addresses in use, even if its names resolve to
        // others.
        let keepsAddresses = isLive || !touched.contains(link)
        var addresses: [NodeID: IPAddress] = [:]
        for (node, text) in file.addresses(on: link) {
          let inUse = keepsAddresses ? state.address(of: node, on: link) : nil
          addresses[node] = (inUse ?? file.address(of: text, resolver))?.unmapped
        }
        return PlannedLink(
          number: link, port: UInt16(clamping: file.port(of: link)),
          isKnetOverUDP: file.totem.transport == .knet && !file.usesSCTP(on: link),
          addresses: addresses)
      }
    }
    let running = links(in: live, isLive: true)
    let planned = contents.map { links(in: $0, isLive: false) }
    self.members = members.sorted()
    self.running = running
    final = planned.last ?? []
    started = Self.newLinks(in: planned, besides: running, between: members)
    if started.isEmpty { return nil }
  }

  /// Returns the links of all steps that don't run between the members yet, by number.
  private static func newLinks(
    in steps: [[PlannedLink]], besides running: [PlannedLink], between members: Set<NodeID>
  ) -> [PlannedLink] {
    // If links differ only in nodes that are not members, that of the last step stands for all.
    let distinct = steps.reversed().joined().uniqued { $0.among(members) }
    let runningBetweenMembers = running.map { $0.among(members) }
    let new = distinct.filter { !runningBetweenMembers.contains($0.among(members)) }
    return new.sorted { $0.number < $1.number }
  }

  /// The addresses on all links after the change.
  var finalAddresses: AddressTable { AddressTable(of: final) }

  /// The new paths in both directions.
  var paths: [Path] {
    let inUse = AddressTable(of: running)
    let members = Set(members)
    return started.flatMap { link in
      NewPath.all(on: link.number, between: link.among(members).addresses).compactMap {
        path(between: $0, on: link, besides: inUse)
      }
    }
  }

  /// Returns true if corosync has bound the first end of a path.
  func isLocalEndInUse(of path: Path) -> Bool {
    running.contains { link in
      link.hasSamePort(as: path.link) && link.addresses[path.from] == path.link.addresses[path.from]
    }
  }

  /// Returns `link 1` or `temporary link 1`.
  func name(of link: PlannedLink) -> String {
    final.contains(link) ? "link \(link.number)" : "temporary link \(link.number)"
  }

  /// Returns the path between two ends; nil if a running link has the same addresses and port.
  private func path(between ends: NewPath, on link: PlannedLink, besides inUse: AddressTable)
    -> Path?
  {
    let parallel = inUse.links(from: ends.from, at: ends.local, to: ends.to, at: ends.remote)
    if running.contains(where: { parallel.contains($0.number) && $0.hasSamePort(as: link) }) {
      return nil
    }
    let udp = UDPPath(local: "\(ends.local)", remote: "\(ends.remote)", port: link.port)
    return Path(link: link, addresses: ends, udp: udp, hasNewAddresses: parallel.isEmpty)
  }
}

extension AddressTable {
  fileprivate init(of links: [PlannedLink]) {
    self.init()
    for link in links {
      for (node, address) in link.addresses { self[node, default: [:]][link.number] = address }
    }
  }
}

extension PlannedLink {
  fileprivate func hasSamePort(as other: PlannedLink) -> Bool {
    port == other.port && isKnetOverUDP == other.isKnetOverUDP
  }

  /// Returns the link with only the addresses of these nodes.
  fileprivate func among(_ nodes: Set<NodeID>) -> PlannedLink {
    PlannedLink(
      number: number, port: port, isKnetOverUDP: isKnetOverUDP,
      addresses: addresses.filter { nodes.contains($0.key) })
  }
}

extension Configuration {
  /// True if both files give a link the same port and protocol, and these nodes the same addresses.
  fileprivate func hasSame(_ link: LinkNumber, as other: Configuration, for nodes: Set<NodeID>)
    -> Bool
  {
    let own = addresses(on: link)
    let others = other.addresses(on: link)
    return port(of: link) == other.port(of: link) && usesSCTP(on: link) == other.usesSCTP(on: link)
      && nodes.allSatisfy { own[$0] == others[$0] }
  }
}
